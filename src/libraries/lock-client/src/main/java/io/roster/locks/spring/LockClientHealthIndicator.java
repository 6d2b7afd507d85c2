package io.roster.locks.spring;

import io.roster.locks.client.LockClient;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * The health {@code lockClient}: {@code UP} if the lock service answered the last call,
 * otherwise {@code UNKNOWN}. It is never {@code DOWN}, because an outage of the lock
 * service must not take all its users out of service. Held locks stay held until their
 * deadline. Does not call the lock service.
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
		(reachable ? builder.up() : builder.unknown()).withDetail("reachable", reachable)
			.withDetail("heldLocks", this.client.heldLocks().size());
	}

}
