package io.roster.discovery.balance;

import java.time.Duration;

import io.roster.discovery.balance.Ejection.Cause;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the failures of an instance since its last successful response, in order to
 * report them as a {@link Symptom}. Unlike an ejection, which lasts until a request ends
 * it, a symptom expires, because an idle caller would never notice the recovery. All
 * times are in nanoseconds.
 */
final class FailureStreak {

	/**
	 * The time after which a symptom expires. Twice the longest pause, so that a symptom
	 * lasts from one probe to the next.
	 */
	private static final long LAPSE = Duration.ofMinutes(1).toNanos();

	/**
	 * The number of consecutive failures that are reported even if the instance is not
	 * ejected.
	 */
	private static final int MANY = 10;

	/**
	 * The minimum time that the failures must span to be reported. A shorter burst may
	 * stem from a single event.
	 */
	private static final long SHORTEST_SPAN = Duration.ofSeconds(1).toNanos();

	private long failures;

	private int status;

	private long since;

	private long lapsesAt;

	private long failedAt;

	/**
	 * The time of the first failure after a minute without failures. Not reset by
	 * successful responses.
	 */
	private @Nullable Long troubledSince;

	/**
	 * Records a failure. Starts a new streak if there is none, or if the previous streak
	 * has expired and the instance is not ejected.
	 * @param answer the HTTP status code, or 0 if there was no response
	 * @param ejected whether the instance is currently ejected
	 * @param now the current time
	 */
	void failed(int answer, boolean ejected, long now) {
		boolean hasExpired = !ejected && !isCurrent(now);
		if (this.failures == 0 || hasExpired) {
			this.failures = 0;
			this.since = now;
		}
		boolean followsQuietPeriod = !ejected && now - this.failedAt >= LAPSE;
		if (this.troubledSince == null || followsQuietPeriod) {
			this.troubledSince = now;
		}
		this.failedAt = now;
		this.failures++;
		this.status = answer;
		this.lapsesAt = now + LAPSE;
	}

	/**
	 * Ends the streak after a successful response.
	 */
	void answered() {
		this.failures = 0;
	}

	/**
	 * Postpones the expiry of an active streak when a request starts, because a probe may
	 * have to wait for a long read timeout.
	 */
	void requestBegun(long now) {
		if (isCurrent(now)) {
			this.lapsesAt = now + 2 * LAPSE;
		}
	}

	/**
	 * Returns whether there is a streak that has not expired.
	 */
	private boolean isCurrent(long now) {
		return this.failures > 0 && this.lapsesAt - now > 0;
	}

	/**
	 * Returns the streak as a symptom, or {@code null} if the streak has ended, has
	 * expired or is too short to report.
	 * @param ejectedFor the cause of the current ejection, or {@code null} if the
	 * instance is in use
	 * @param now the current time
	 */
	@Nullable Symptom describe(@Nullable Cause ejectedFor, long now) {
		if (!isCurrent(now) || !isLasting(ejectedFor)) {
			return null;
		}
		if (ejectedFor != null) {
			return new Symptom(true, ejectedFor, this.status, this.since);
		}
		if (this.failures < MANY) {
			return null;
		}
		return new Symptom(false, Cause.FAILURES, this.status, this.since);
	}

	/**
	 * Returns whether the failures span at least {@link #SHORTEST_SPAN}.
	 */
	private boolean isLasting(@Nullable Cause ejectedFor) {
		// An instance that is ejected for failing some of its requests has successful
		// responses between the failures.
		if (ejectedFor == Cause.FAILURES && this.troubledSince != null) {
			return this.failedAt - this.troubledSince >= SHORTEST_SPAN;
		}
		return this.failedAt - this.since >= SHORTEST_SPAN;
	}

}
