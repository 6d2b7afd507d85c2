package io.roster.discovery.registration;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Exponential backoff that starts at 100 milliseconds and doubles up to five seconds.
 * Each delay is randomly shortened by up to a quarter, so that clients that failed
 * together do not retry together.
 */
final class Backoff {

	private static final long FIRST_MS = 100;

	private static final long LONGEST_MS = 5_000;

	private long next = FIRST_MS;

	/**
	 * Returns the delay before the next attempt, and doubles the following delay.
	 */
	Duration next() {
		long pause = this.next;
		this.next = Math.min(pause * 2, LONGEST_MS);
		return Duration.ofMillis(pause - ThreadLocalRandom.current().nextLong(pause / 4));
	}

	/**
	 * Returns whether no delay has been requested since the last reset, meaning that no
	 * earlier attempt has failed since the last success.
	 */
	boolean fresh() {
		return this.next == FIRST_MS;
	}

	void reset() {
		this.next = FIRST_MS;
	}

}
