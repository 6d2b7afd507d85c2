package io.roster.coordination.read;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides when a mirror may try again after failing to read its subtree. Each pause is
 * twice as long as the last, up to a limit that depends on the failure. Guarded by the
 * mirror's lock.
 */
public final class ReadRetry {

	/**
	 * The number of retries without a delay after a lost connection. Beyond this number,
	 * better size estimates are unlikely to help.
	 */
	private static final int QUICK_ATTEMPTS = 20;

	private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

	private static final int MAX_DOUBLINGS = 7;

	/**
	 * The lower backoff limit for denied access, because an operator who has corrected an
	 * ACL waits for the next attempt.
	 */
	private static final int MAX_DOUBLINGS_AFTER_REFUSAL = 4;

	/**
	 * The higher backoff limit for a list of unknown size, because each attempt may break
	 * the connection of the whole process.
	 */
	private static final int MAX_DOUBLINGS_WITHOUT_MEASUREMENT = 10;

	private final LongSupplier ticker;

	private int failures;

	private int pauses;

	/** The earliest time of the next attempt, on the ticker. */
	private long dueAt;

	public ReadRetry(LongSupplier ticker) {
		this.ticker = ticker;
		this.dueAt = ticker.getAsLong();
	}

	/**
	 * Returns whether the pause before the next attempt, if any, has elapsed.
	 */
	public boolean mayTryAgain() {
		return this.ticker.getAsLong() - this.dueAt >= 0;
	}

	/**
	 * Resets the backoff after the subtree has been read.
	 */
	public void recordSuccess() {
		this.failures = 0;
		this.pauses = 0;
		this.dueAt = this.ticker.getAsLong();
	}

	/**
	 * Records that the connection was lost during a read. Up to {@link #QUICK_ATTEMPTS}
	 * failures since the last success, including error responses, this adds no pause,
	 * because smaller reads may solve the problem. A pending pause is never extended.
	 */
	public void recordConnectionLoss() {
		this.failures++;
		if (this.failures > QUICK_ATTEMPTS && mayTryAgain()) {
			pause(MAX_DOUBLINGS);
		}
	}

	/**
	 * Begins a pause after an error response.
	 * @return whether this is the first pause since the last success
	 */
	public boolean recordError() {
		this.failures++;
		pause(MAX_DOUBLINGS);
		return this.pauses == 1;
	}

	/**
	 * Begins a pause after access to the root was denied.
	 */
	public void recordRefusal() {
		this.failures++;
		pause(MAX_DOUBLINGS_AFTER_REFUSAL);
	}

	/**
	 * Begins a pause because a list of children is, or may be, too long to request.
	 */
	void recordSkippedListing() {
		pause(MAX_DOUBLINGS);
	}

	/**
	 * Records that a list of unknown size is about to be requested, and begins a pause in
	 * case this request breaks the connection.
	 */
	void recordUnmeasuredListing() {
		pause(MAX_DOUBLINGS_WITHOUT_MEASUREMENT);
	}

	private void pause(int maxDoublings) {
		long pauseNanos = FIRST_PAUSE.toNanos() << Math.min(this.pauses, maxDoublings);
		this.dueAt = this.ticker.getAsLong() + pauseNanos;
		this.pauses++;
	}

}
