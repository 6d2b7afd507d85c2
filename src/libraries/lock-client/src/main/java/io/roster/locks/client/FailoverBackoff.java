package io.roster.locks.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Computes the delay before another round of attempts across the replicas. The delay
 * starts at 50 ms, doubles with each round up to one second, and is randomly reduced by
 * up to half. A delay requested by the service is added, up to five seconds.
 */
final class FailoverBackoff {

	/**
	 * The longest delay, unless the service requests one.
	 */
	static final Duration MAX_DELAY = Duration.ofSeconds(1);

	private static final long INITIAL_DELAY_MS = 50;

	private static final int MAX_DOUBLINGS = 5;

	private static final long MAX_RETRY_AFTER_SECONDS = 5;

	private FailoverBackoff() {
	}

	/**
	 * Returns the delay after a round in which all replicas have failed.
	 * @param round the zero-based number of the failed round
	 * @param retryAfterSeconds the retry delay requested by the service, or 0 if there is
	 * none
	 */
	static Duration delayAfterRound(int round, int retryAfterSeconds) {
		long ms = Math.min(MAX_DELAY.toMillis(), INITIAL_DELAY_MS << Math.min(round, MAX_DOUBLINGS));
		long jitteredMs = ThreadLocalRandom.current().nextLong(ms / 2, ms + 1);
		return Duration.ofMillis(jitteredMs).plusSeconds(Math.min(MAX_RETRY_AFTER_SECONDS, retryAfterSeconds));
	}

}
