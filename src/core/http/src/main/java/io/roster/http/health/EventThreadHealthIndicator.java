package io.roster.http.health;

import io.roster.coordination.Coordination;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * A {@link HealthIndicator} that reports whether ZooKeeper's event thread is responsive.
 * The indicator belongs to the liveness group, because only a restart helps if a listener
 * blocks this thread.
 */
@Component("eventThread")
public class EventThreadHealthIndicator implements HealthIndicator {

	private final Coordination coordination;

	EventThreadHealthIndicator(Coordination coordination) {
		this.coordination = coordination;
	}

	/**
	 * Returns {@code DOWN} if the event thread has been blocked for two minutes, and logs
	 * its stack trace once. Returns {@code UP} otherwise, even without a connection to
	 * ZooKeeper.
	 */
	@Override
	public Health health() {
		if (this.coordination.checkEventThread()) {
			return Health.up().build();
		}
		return Health.down().build();
	}

}
