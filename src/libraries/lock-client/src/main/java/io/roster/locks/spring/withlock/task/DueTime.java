package io.roster.locks.spring.withlock.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The scheduled time of a task occurrence.
 *
 * @param instant the time at which the occurrence is due, which is the same in all
 * instances
 * @param next the time at which the following occurrence is due, or {@code null} if there
 * is none
 * @param rate the fixed rate of the task, or zero for a cron task
 * @param waitUntil the time at which this instance begins the following occurrence. With
 * a fixed rate, that is somewhere in the next period
 */
record DueTime(Instant instant, @Nullable Instant next, Duration rate, Instant waitUntil) {

	/**
	 * The maximum delay with which the lock service expires a lease.
	 */
	private static final Duration EXPIRY_DELAY = Duration.ofSeconds(2);

	/**
	 * Returns {@code keepAtLeast}, shortened if necessary so that it ends
	 * {@link #EXPIRY_DELAY} before the next occurrence, but never below zero. A duration
	 * that is longer than the interval is meant to skip occurrences, and is returned
	 * unchanged. So is any duration if there is no next occurrence.
	 */
	Duration limitKeepAtLeast(Duration keepAtLeast, Instant now) {
		if (this.next == null || this.instant.plus(keepAtLeast).isAfter(this.next)) {
			return keepAtLeast;
		}
		Duration available = Duration.between(now, this.next).minus(EXPIRY_DELAY);
		if (available.isNegative()) {
			return Duration.ZERO;
		}
		return Collections.min(List.of(keepAtLeast, available));
	}

}
