package io.roster.locks.queue;

import java.util.concurrent.TimeUnit;

/**
 * Converts elapsed times to the milliseconds of the HTTP API. See
 * {@code src/docs/reference/http-api.md}.
 */
public final class ApiDurations {

	private ApiDurations() {
	}

	/**
	 * Converts nanoseconds to milliseconds, rounding down. Returns 0 for a negative
	 * value.
	 */
	public static long toNonNegativeMillis(long nanos) {
		return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nanos));
	}

}
