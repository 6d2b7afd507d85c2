package io.roster.discovery.balance;

import java.time.Duration;

import io.roster.discovery.balance.Ejection.Cause;
import org.jspecify.annotations.Nullable;

/**
 * The ejection state of one instance. An ejected instance receives no requests during a
 * pause, and then a single request as a probe. Finagle calls this failure accrual. All
 * times are in nanoseconds.
 */
final class Pause {

	static final long SHORTEST = Duration.ofSeconds(1).toNanos();

	/**
	 * The minimum pause if a probe can cause its request to fail or delay it for seconds.
	 */
	static final long AFTER_HARM = Duration.ofSeconds(8).toNanos();

	private static final long LONGEST = Duration.ofSeconds(30).toNanos();

	/** The cause of the ejection, or {@code null} while the instance is in use. */
	private @Nullable Cause cause;

	private String reason = "";

	private int pauses;

	private long length;

	private long begunAt;

	private long endsAt;

	private long nextProbeAt;

	private long probationEndsAt;

	Pause(long now) {
		this.probationEndsAt = now;
	}

	@Nullable Cause cause() {
		return this.cause;
	}

	/** Ejects the instance, or begins its next pause. */
	void begin(Cause newCause, String newReason, long newLength, long now) {
		if (this.cause != newCause) {
			this.cause = newCause;
			this.reason = newReason;
			this.pauses = 0;
		}
		this.pauses++;
		this.length = newLength;
		this.begunAt = now;
		this.endsAt = now + newLength;
		this.nextProbeAt = now;
	}

	/**
	 * Returns the length of the next pause, which is at least the given minimum. While
	 * the instance is ejected or on probation, the length doubles with each pause, up to
	 * {@link #LONGEST}.
	 */
	long nextLength(long least, long now) {
		if (this.cause == null && !isOnProbation(now)) {
			return least;
		}
		return Math.max(least, Math.min(2 * this.length, LONGEST));
	}

	/**
	 * Cuts the current pause short so that a probe is due, and resets the backoff in case
	 * the probe fails. The instance remains ejected.
	 */
	void expire(long now) {
		this.endsAt = now;
		this.length = 0;
	}

	/**
	 * Readmits the instance. An instance that was ejected for failed requests is put on
	 * probation.
	 */
	void end(long now) {
		if (this.cause == Cause.FAILURES) {
			this.probationEndsAt = now + LONGEST;
		}
		this.cause = null;
	}

	/** Returns whether the instance has just returned from an ejection for failures. */
	boolean isOnProbation(long now) {
		return this.probationEndsAt - now > 0;
	}

	/**
	 * Delays further probes after the instance has been chosen for a request. The delay
	 * is only a second, because the client may never send that request.
	 */
	void requestChosen(long now) {
		this.nextProbeAt = now + SHORTEST;
	}

	/**
	 * Delays further probes while a request is in flight, for at most {@link #LONGEST}.
	 */
	void requestBegun(long now) {
		this.nextProbeAt = now + LONGEST;
	}

	/**
	 * Removes the delay that a request in flight imposed on further probes.
	 */
	void requestEnded(long now) {
		this.nextProbeAt = now;
	}

	long begunAt() {
		return this.begunAt;
	}

	/**
	 * Returns whether the instance is ejected and its current pause began after the given
	 * time.
	 */
	boolean beganAfter(long time) {
		return this.cause != null && this.begunAt - time > 0;
	}

	/** Returns whether the instance is ejected, and no probe is due. */
	boolean lasts(long now) {
		return this.cause != null && remaining(now) > 0;
	}

	/**
	 * Returns the current ejection, or {@code null} if the instance is not ejected.
	 */
	@Nullable Ejection describe(long now) {
		if (this.cause == null) {
			return null;
		}
		return new Ejection(this.cause, this.reason, this.pauses, Duration.ofNanos(remaining(now)));
	}

	/**
	 * Returns the time until the next probe is allowed, or 0 if a probe is due.
	 */
	private long remaining(long now) {
		return Math.max(0, Math.max(this.endsAt - now, this.nextProbeAt - now));
	}

}
