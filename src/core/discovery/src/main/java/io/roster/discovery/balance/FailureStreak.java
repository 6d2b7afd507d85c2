package io.roster.discovery.balance;

import java.time.Duration;

import io.roster.discovery.balance.Ejection.Cause;
import org.jspecify.annotations.Nullable;

/**
 * The failures of one instance since its last good answer. An ejection lasts until a
 * request ends it. Its {@link Symptom} lapses, because an idle caller would never see the
 * cure. All times are nanoseconds.
 */
final class FailureStreak {

	/** Twice the longest pause, so that a symptom lasts from probe to probe. */
	private static final long LAPSE = Duration.ofMinutes(1).toNanos();

	/** So many failures in a row are a symptom without an ejection. */
	private static final int MANY = 10;

	/** Failures within a shorter time may be one event, and are no symptom. */
	private static final long SHORTEST_SPAN = Duration.ofSeconds(1).toNanos();

	private long failures;

	private int status;

	private long since;

	private long lapsesAt;

	private long failedAt;

	/** The first failure after a minute without one. Good answers do not reset it. */
	private @Nullable Long troubledSince;

	void failed(int answer, boolean ejected, long now) {
		if (this.failures == 0 || (!ejected && !isCurrent(now))) {
			this.failures = 0;
			this.since = now;
		}
		if (this.troubledSince == null || (!ejected && now - this.failedAt >= LAPSE)) {
			this.troubledSince = now;
		}
		this.failedAt = now;
		this.failures++;
		this.status = answer;
		this.lapsesAt = now + LAPSE;
	}

	void answered() {
		this.failures = 0;
	}

	/** A probe may wait for a long read timeout. */
	void requestBegun(long now) {
		if (isCurrent(now)) {
			this.lapsesAt = now + 2 * LAPSE;
		}
	}

	private boolean isCurrent(long now) {
		return this.failures > 0 && this.lapsesAt - now > 0;
	}

	@Nullable Symptom describe(@Nullable Cause ejectedFor, long now) {
		if (!isCurrent(now) || !isLasting(ejectedFor)) {
			return null;
		}
		if (ejectedFor != null) {
			return new Symptom(true, ejectedFor, this.status, this.since);
		}
		return (this.failures >= MANY) ? new Symptom(false, Cause.FAILURES, this.status, this.since) : null;
	}

	private boolean isLasting(@Nullable Cause ejectedFor) {
		// An instance that is ejected for a part of its requests has good answers in
		// between.
		if (ejectedFor == Cause.FAILURES && this.troubledSince != null) {
			return this.failedAt - this.troubledSince >= SHORTEST_SPAN;
		}
		return this.failedAt - this.since >= SHORTEST_SPAN;
	}

}
