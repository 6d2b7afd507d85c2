package io.roster.locks.spring;

import io.roster.locks.client.LockClient;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * The {@code lockClient} health indicator. Reports {@code UNKNOWN} from the time a call
 * has failed at all replicas until the next response, and {@code UP} otherwise, also
 * before the first call. The details show the reachability and the number of held locks.
 * The check itself does not call the lock service.
 * <p>
 * The status is never {@code DOWN}, because an outage of the lock service must not take
 * all its clients out of service. Held locks remain valid until their deadline.
 */
final class LockClientHealthIndicator extends AbstractHealthIndicator {

	private final LockClient client;

	LockClientHealthIndicator(LockClient client) {
		super("the lock client could not be read");
		this.client = client;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		boolean reachable = this.client.isReachable();
		if (reachable) {
			builder.up();
		}
		else {
			builder.unknown();
		}
		builder.withDetail("reachable", reachable).withDetail("heldLocks", this.client.heldLocks().size());
	}

}
