package io.roster.locks.spring.withlock.task;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and counts the occurrences of scheduled tasks that this instance claimed but did
 * not run.
 */
public final class SkippedOccurrences {

	private static final Logger log = LoggerFactory.getLogger(SkippedOccurrences.class);

	private final Map<Reason, Long> counts = new ConcurrentHashMap<>();

	SkippedOccurrences() {
	}

	/**
	 * Logs the skipped occurrence, with a warning unless the skip is intended, and
	 * increments the count for its reason.
	 */
	void add(String task, @Nullable Instant due, Reason reason, String detail) {
		if (reason == Reason.PAUSED || reason == Reason.KEPT) {
			log.debug("Task {} is skipped: {}", task, detail);
		}
		else if (due == null) {
			log.warn("Task {} skips the requested run: {}", task, detail);
		}
		else {
			log.warn("Task {} skips the occurrence of {}, which this instance has claimed: {}", task, due, detail);
		}
		this.counts.merge(reason, 1L, Long::sum);
	}

	public long count(Reason reason) {
		return this.counts.getOrDefault(reason, 0L);
	}

	/**
	 * The reason why a claimed occurrence did not run.
	 */
	public enum Reason {

		/** The lock was not free. */
		BUSY,

		/** The request for the lock failed. */
		FAILED,

		/** The {@code keepAtLeast} of an earlier run had not passed. */
		KEPT,

		/** A later occurrence fired, or was claimed, before this one could start. */
		LATE,

		/** An operator has paused the task. */
		PAUSED,

		/** The task was cancelled, or the application stopped. */
		STOPPED

	}

}
