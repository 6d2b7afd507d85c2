package io.roster.locks.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Computes the delay before another round of attempts across the replicas. The delay
 * starts at 50 ms, doubles with each round up to one second, and is randomly reduced by
 * up to half. A delay requested by the service is added, up to five seconds.
 */
final class Backoff {

	private static final long FIRST_MS = 50;

	private static final int DOUBLINGS = 5;

	private static final long LONGEST_MS = 1_000;

	private static final long LONGEST_ASKED_S = 5;

	private Backoff() {
	}

	/**
	 * Returns the delay after a round in which all replicas have failed.
	 * @param round the zero-based number of the failed round
	 * @param askedSeconds the retry delay requested by the service, or 0 if there is none
	 */
	static Duration afterRound(int round, int askedSeconds) {
		long ms = Math.min(LONGEST_MS, FIRST_MS << Math.min(round, DOUBLINGS));
		long spread = ThreadLocalRandom.current().nextLong(ms / 2, ms + 1);
		return Duration.ofMillis(spread).plusSeconds(Math.min(LONGEST_ASKED_S, askedSeconds));
	}

}
