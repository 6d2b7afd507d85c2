package io.roster.discovery.balance;

import java.time.Duration;

import io.roster.discovery.balance.Ejection.Cause;
import org.jspecify.annotations.Nullable;

/**
 * The ejection of one instance, for any cause. The instance gets no requests for a time,
 * and then a single one: the probe. Each failed probe doubles the time. Finagle and
 * Linkerd call this failure accrual. All times are nanoseconds.
 */
final class Pause {

	/** An instance that restarts in place soon gets requests again. */
	static final long AFTER_REFUSAL = Duration.ofSeconds(1).toNanos();

	/** Longer if a failed probe does harm: the request fails, or loses seconds. */
	static final long AFTER_HARM = Duration.ofSeconds(8).toNanos();

	private static final long LONGEST = Duration.ofSeconds(30).toNanos();

	/** {@code null} while the instance takes part. */
	private @Nullable Cause cause;

	private String reason = "";

	private int pauses;

	private long length;

	private long begunAt;

	private long endsAt;

	private long nextProbeAt;

	/** An instance that fails again before this time continues with longer pauses. */
	private long forgottenAt;

	Pause(long now) {
		this.forgottenAt = now;
	}

	@Nullable Cause cause() {
		return this.cause;
	}

	/**
	 * Ejects the instance, or begins its next pause.
	 * @param first the shortest time
	 */
	void begin(Cause why, String words, long first, long now) {
		boolean again = this.cause == why;
		boolean relapse = why == Cause.FAILURES && this.forgottenAt - now > 0;
		this.length = (again || relapse) ? Math.max(first, Math.min(2 * this.length, LONGEST)) : first;
		this.pauses = again ? this.pauses + 1 : 1;
		this.reason = again ? this.reason : words;
		this.cause = why;
		this.begunAt = now;
		this.endsAt = now + this.length;
		this.nextProbeAt = now;
	}

	/** The instance takes part again. */
	void end(long now) {
		if (this.cause == Cause.FAILURES) {
			this.forgottenAt = now + LONGEST;
		}
		this.cause = null;
	}

	/** Lets a pause of this cause end by the given time. The next one is short. */
	void limit(Cause why, long end) {
		if (this.cause == why) {
			this.length = AFTER_REFUSAL;
			this.endsAt = (this.endsAt - end > 0) ? end : this.endsAt;
		}
	}

	/** The next probe waits for a second, in case nobody reports that this one began. */
	void requestChosen(long now) {
		this.nextProbeAt = now + AFTER_REFUSAL;
	}

	void requestBegun(long now) {
		this.nextProbeAt = now + LONGEST;
	}

	void requestEnded(long now) {
		this.nextProbeAt = now;
	}

	/**
	 * Whether a request is older than the pause, and so says nothing new. A server that
	 * shuts down answers what it has accepted, and refuses the rest.
	 */
	boolean beganAfter(long requestBegunAt) {
		return this.cause != null && requestBegunAt - this.begunAt < 0;
	}

	/** Whether the instance is ejected, and no probe is due. */
	boolean lasts(long now) {
		return this.cause != null && (this.endsAt - now > 0 || this.nextProbeAt - now > 0);
	}

	int pauses() {
		return this.pauses;
	}

	@Nullable Ejection describe(long now) {
		long remaining = Math.max(0, Math.max(this.endsAt - now, this.nextProbeAt - now));
		return (this.cause != null) ? new Ejection(this.cause, this.reason, this.pauses, Duration.ofNanos(remaining))
				: null;
	}

}
