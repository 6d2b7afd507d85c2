package io.roster.locks.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * How long to wait before the replicas are asked once more: from 50 ms, doubled up to a
 * second and spread by half, or what the service asks for up to five seconds.
 */
final class Backoff {

	private static final long FIRST_MS = 50;

	private static final int DOUBLINGS = 5;

	private static final long LONGEST_MS = 1_000;

	private static final long LONGEST_ASKED_S = 5;

	private Backoff() {
	}

	/**
	 * How long to wait.
	 * @param round how often all replicas were asked before
	 * @param askedSeconds for how long the service asks; 0 if it does not
	 */
	static Duration afterRound(int round, int askedSeconds) {
		long ms = Math.min(LONGEST_MS, FIRST_MS << Math.min(round, DOUBLINGS));
		long spread = ThreadLocalRandom.current().nextLong(ms / 2, ms + 1);
		return Duration.ofMillis(spread).plusSeconds(Math.min(LONGEST_ASKED_S, askedSeconds));
	}

}
