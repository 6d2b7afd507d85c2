package io.roster.locks.spring.withlock;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The time of an occurrence, which is the same in all instances.
 *
 * @param instant when the occurrence is due
 * @param next when the following occurrence is due, if there is one
 * @param rate the fixed rate of the task, or zero for a cron
 */
record DueTime(Instant instant, @Nullable Instant next, Duration rate) {

	/** The lock service ends a lease up to two seconds after its time. */
	private static final Duration EXPIRY_DELAY = Duration.ofSeconds(2);

	/**
	 * Shortens {@code keepAtLeast} so that the lock is free for the next occurrence. A
	 * time that is longer than the interval is meant to skip occurrences, and stays.
	 */
	Duration limit(Duration keepAtLeast, Instant now) {
		if (this.next == null || this.instant.plus(keepAtLeast).isAfter(this.next)) {
			return keepAtLeast;
		}
		Duration available = Duration.between(now, this.next).minus(EXPIRY_DELAY);
		return available.isNegative() ? Duration.ZERO : Collections.min(List.of(keepAtLeast, available));
	}

}
