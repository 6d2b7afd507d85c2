package io.roster.lockservice;

import io.roster.coordination.Coordination;
import lombok.RequiredArgsConstructor;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Health indicator that reports whether ZooKeeper's event thread is responsive. The
 * indicator belongs to the liveness group, because only a restart helps if a listener
 * blocks that thread.
 */
@Component("eventThread")
@RequiredArgsConstructor
class EventThreadHealthIndicator implements HealthIndicator {

	private final Coordination coordination;

	/** Logs the stack trace of a newly blocked thread. */
	@Override
	public Health health() {
		if (this.coordination.checkEventThread()) {
			return Health.up().build();
		}
		return Health.down().build();
	}

}
