package io.roster.locks.spring.withlock.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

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
 * @param nextStart returns the time at which the task is due again, if a run ends at the
 * given time, or {@code null} if it is never due again
 */
record DueTime(Instant instant, @Nullable Instant next, Duration rate, Instant waitUntil,
		Function<Instant, @Nullable Instant> nextStart) {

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
