package io.roster.discovery.registration;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Exponential backoff that starts at 100 milliseconds and doubles up to five seconds.
 * Each delay is randomly shortened by up to a quarter, so that clients that failed
 * together do not retry together.
 */
final class RegistrationBackoff {

	private static final long INITIAL_DELAY_MS = 100;

	private static final long MAX_DELAY_MS = 5_000;

	private long nextDelayMs = INITIAL_DELAY_MS;

	/**
	 * Returns the delay before the next attempt, randomly shortened by up to a quarter,
	 * and doubles the following delay up to the maximum.
	 */
	Duration nextDelay() {
		long pause = this.nextDelayMs;
		this.nextDelayMs = Math.min(pause * 2, MAX_DELAY_MS);
		return Duration.ofMillis(pause - ThreadLocalRandom.current().nextLong(pause / 4));
	}

	/**
	 * Returns whether no delay has been requested since the last reset, meaning that no
	 * earlier attempt has failed since the last success.
	 */
	boolean isAtInitialDelay() {
		return this.nextDelayMs == INITIAL_DELAY_MS;
	}

	void reset() {
		this.nextDelayMs = INITIAL_DELAY_MS;
	}

}
