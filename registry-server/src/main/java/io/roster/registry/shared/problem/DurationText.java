package io.roster.registry.shared.problem;

import java.time.Duration;

import io.roster.duration.Durations;
import io.roster.http.problem.InvalidRequestException;

/**
 * Parses the durations in requests.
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

}
