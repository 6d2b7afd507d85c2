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
	private static final long EXPIRY = Duration.ofMinutes(1).toNanos();

	/**
	 * The number of consecutive failures that are reported even if the instance is not
	 * ejected.
	 */
	private static final int MIN_FAILURES = 10;

	/**
	 * The minimum time that the failures must span to be reported. A shorter burst may
	 * stem from a single event.
	 */
	private static final long MIN_SPAN = Duration.ofSeconds(1).toNanos();

	private long failures;

	private int status;

	private long streakStartedAt;

	private long expiresAt;

	private long lastFailureAt;

	/**
	 * The time of the first failure after a minute without failures. Not reset by
	 * successful responses.
	 */
	private @Nullable Long unstableSince;

	/**
	 * Records a failure and its status, and lets the streak expire a minute from now.
	 * Starts a new streak if there is none, or if the previous streak has expired and the
	 * instance is not ejected. Also sets {@link #unstableSince} on the first failure, and
	 * when an instance in use fails after a quiet minute.
	 * @param responseStatus the HTTP status code, or 0 if there was no response
	 * @param ejected whether the instance is currently ejected
	 * @param now the current time
	 */
	void recordFailure(int responseStatus, boolean ejected, long now) {
		boolean hasExpired = !ejected && !isActive(now);
		if (this.failures == 0 || hasExpired) {
			this.failures = 0;
			this.streakStartedAt = now;
		}
		boolean followsQuietPeriod = !ejected && now - this.lastFailureAt >= EXPIRY;
		if (this.unstableSince == null || followsQuietPeriod) {
			this.unstableSince = now;
		}
		this.lastFailureAt = now;
		this.failures++;
		this.status = responseStatus;
		this.expiresAt = now + EXPIRY;
	}

	/**
	 * Ends the streak after a successful response.
	 */
	void recordSuccess() {
		this.failures = 0;
	}

	/**
	 * Postpones the expiry of an active streak to two minutes after a request starts,
	 * because a probe may have to wait for a long read timeout.
	 */
	void onRequestStart(long now) {
		if (isActive(now)) {
			this.expiresAt = now + 2 * EXPIRY;
		}
	}

	private boolean isActive(long now) {
		return this.failures > 0 && this.expiresAt - now > 0;
	}

	/**
	 * Returns the streak as a symptom, or {@code null} if the streak has ended, has
	 * expired or has not lasted long enough. The symptom has the status of the last
	 * failure and the start time of the streak. An ejected instance is reported with the
	 * cause of its ejection. An instance in use is only reported after
	 * {@link #MIN_FAILURES} failures, with the cause {@link Cause#FAILURES}.
	 * @param ejectedFor the cause of the current ejection, or {@code null} if the
	 * instance is in use
	 * @param now the current time
	 */
	@Nullable Symptom toSymptom(@Nullable Cause ejectedFor, long now) {
		if (!isActive(now) || !hasLastedLongEnough(ejectedFor)) {
			return null;
		}
		if (ejectedFor != null) {
			return new Symptom(true, ejectedFor, this.status, this.streakStartedAt);
		}
		if (this.failures < MIN_FAILURES) {
			return null;
		}
		return new Symptom(false, Cause.FAILURES, this.status, this.streakStartedAt);
	}

	private boolean hasLastedLongEnough(@Nullable Cause ejectedFor) {
		// An instance that is ejected for failing some of its requests has successful
		// responses between the failures.
		if (ejectedFor == Cause.FAILURES && this.unstableSince != null) {
			return this.lastFailureAt - this.unstableSince >= MIN_SPAN;
		}
		return this.lastFailureAt - this.streakStartedAt >= MIN_SPAN;
	}

}
