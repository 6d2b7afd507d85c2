package io.roster.locks.spring.withlock.task;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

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
	 * Logs a warning about the skipped occurrence, and increments the count for its
	 * reason.
	 */
	void add(String task, Instant due, Reason reason, String detail) {
		log.warn("Task {} skips the occurrence of {}, which this instance has claimed: {}", task, due, detail);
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

		/** The next occurrence was due before the lock service answered. */
		LATE,

		/** The task was cancelled, or the application stopped. */
		STOPPED

	}

}
