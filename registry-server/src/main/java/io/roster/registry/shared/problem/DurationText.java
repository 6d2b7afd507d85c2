package io.roster.registry.shared.problem;

import java.time.Duration;

import io.roster.duration.Durations;
import io.roster.http.problem.InvalidRequestException;

/**
 * Parses and formats the durations in requests and responses.
 */
public final class DurationText {

	private DurationText() {
	}

	/**
	 * Parses a duration such as {@code 30s}, {@code 1h30m} or {@code PT30S}. Any number
	 * other than 0 requires a unit.
	 * @param field the name of the parameter or field, for the error response
	 * @param text the text to parse
	 * @return the duration, which may be negative
	 * @throws InvalidRequestException if the text is not a duration
	 */
	public static Duration parse(String field, String text) {
		return Durations.parse(text)
			.orElseThrow(
					() -> new InvalidRequestException(field, "'" + text + "' is not a duration such as 30s or PT30S."));
	}

	/**
	 * Formats a duration in seconds, or in milliseconds if it is not a whole number of
	 * seconds.
	 * @param duration the duration to format
	 * @return a text such as {@code 30s} or {@code 1500ms}
	 */
	public static String format(Duration duration) {
		long millis = duration.toMillis();
		if (millis % 1000 == 0) {
			return (millis / 1000) + "s";
		}
		return millis + "ms";
	}

}
