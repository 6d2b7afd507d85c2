package io.roster.locks.queue;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Durations as the HTTP API writes them: see {@code src/docs/reference/http-api.md}.
 */
public final class Durations {

	private Durations() {
	}

	/**
	 * Writes a duration.
	 * @param duration a duration
	 * @return {@code 30s}, or {@code 1500ms} where it is no whole number of seconds
	 */
	public static String text(Duration duration) {
		long millis = duration.toMillis();
		return (millis % 1000 == 0) ? (millis / 1000) + "s" : millis + "ms";
	}

	/**
	 * The rest of a time in whole milliseconds.
	 * @param nanos nanoseconds, perhaps below zero
	 * @return milliseconds, rounded down, 0 at least
	 */
	public static long restMillis(long nanos) {
		return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nanos));
	}

}
