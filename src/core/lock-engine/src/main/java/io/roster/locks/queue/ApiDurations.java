package io.roster.locks.queue;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Converts durations to the formats of the HTTP API. See
 * {@code src/docs/reference/http-api.md}.
 */
public final class ApiDurations {

	private ApiDurations() {
	}

	/**
	 * Formats a duration in seconds, such as {@code 30s}, or in milliseconds, such as
	 * {@code 1500ms}, if it is not a whole number of seconds.
	 */
	public static String format(Duration duration) {
		long millis = duration.toMillis();
		if (millis % 1000 == 0) {
			return (millis / 1000) + "s";
		}
		return millis + "ms";
	}

	/**
	 * Converts nanoseconds to milliseconds, rounding down. Returns 0 for a negative
	 * value.
	 */
	public static long toNonNegativeMillis(long nanos) {
		return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nanos));
	}

}
