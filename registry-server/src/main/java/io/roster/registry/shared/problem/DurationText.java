package io.roster.registry.shared.problem;

import java.time.Duration;

import io.roster.duration.Durations;
import io.roster.http.problem.InvalidRequestException;

/**
 * Durations as requests and answers write them.
 */
public final class DurationText {

	private DurationText() {
	}

	/**
	 * Reads a duration such as {@code 30s}, {@code 1h30m} or {@code PT30S}.
	 * @param field the parameter or field that it is
	 * @param text what was sent
	 * @return the duration
	 * @throws InvalidRequestException if it is none
	 */
	public static Duration parse(String field, String text) {
		return Durations.parse(text)
			.orElseThrow(
					() -> new InvalidRequestException(field, "'" + text + "' is no duration such as 30s or PT30S."));
	}

	/**
	 * Writes a duration.
	 * @param duration a duration
	 * @return {@code 30s}, or {@code 1500ms} where it is no whole number of seconds
	 */
	public static String of(Duration duration) {
		long millis = duration.toMillis();
		return (millis % 1000 == 0) ? (millis / 1000) + "s" : millis + "ms";
	}

}
