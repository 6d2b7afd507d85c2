package io.roster.discovery.balance;

import java.time.Duration;

import io.roster.discovery.balance.Ejection.Cause;
import org.jspecify.annotations.Nullable;

/**
 * The ejection of one instance. The instance gets no requests for a time, and then a
 * single one, the probe. Finagle calls this failure accrual. All times are nanoseconds.
 */
final class Pause {

	static final long SHORTEST = Duration.ofSeconds(1).toNanos();

	/** The least pause if a probe can fail its request, or delay it for seconds. */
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

	/** Returns the length of the next pause, which doubles while the trouble goes on. */
	long nextLength(long least, long now) {
		if (this.cause == null && !isOnProbation(now)) {
			return least;
		}
		return Math.max(least, Math.min(2 * this.length, LONGEST));
	}

	/** Makes the probe due at once. If it fails, the pauses grow from the start. */
	void expire(long now) {
		this.endsAt = now;
		this.length = 0;
	}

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
	 * Holds further probes back for a second, because the client may never send this one.
	 */
	void requestChosen(long now) {
		this.nextProbeAt = now + SHORTEST;
	}

	void requestBegun(long now) {
		this.nextProbeAt = now + LONGEST;
	}

	void requestEnded(long now) {
		this.nextProbeAt = now;
	}

	long begunAt() {
		return this.begunAt;
	}

	/** Returns whether the instance is ejected, and its pause began after the time. */
	boolean beganAfter(long time) {
		return this.cause != null && this.begunAt - time > 0;
	}

	/** Returns whether the instance is ejected, and no probe is due. */
	boolean lasts(long now) {
		return this.cause != null && remaining(now) > 0;
	}

	@Nullable Ejection describe(long now) {
		if (this.cause == null) {
			return null;
		}
		return new Ejection(this.cause, this.reason, this.pauses, Duration.ofNanos(remaining(now)));
	}

	private long remaining(long now) {
		return Math.max(0, Math.max(this.endsAt - now, this.nextProbeAt - now));
	}

}
