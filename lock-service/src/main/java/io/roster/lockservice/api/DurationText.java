package io.roster.lockservice.api;

import java.time.Duration;

import io.roster.duration.Durations;
import io.roster.http.problem.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * The durations in a request.
 */
final class DurationText {

	private DurationText() {
	}

	static Duration parse(String field, @Nullable String text, Duration absent) {
		if (text == null) {
			return absent;
		}
		return Durations.parse(text)
			.orElseThrow(() -> new InvalidRequestException(field,
					"%s is a duration with a unit, such as 30s, 500ms, 5m or PT30S, and not '%s'.".formatted(field,
							text)));
	}

}
