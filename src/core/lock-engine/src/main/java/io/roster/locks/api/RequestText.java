package io.roster.locks.api;

import java.time.Duration;

import io.roster.duration.Durations;
import io.roster.locks.InvalidLockRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values in the parameters and the body of a request.
 */
public final class RequestText {

	private RequestText() {
	}

	/**
	 * Reads a number.
	 * @param field the parameter's name
	 * @param text what the request says; {@code null} if nothing
	 * @param absent what that means
	 * @param from the least that is taken
	 * @param to the most that is taken
	 * @return the number
	 * @throws InvalidLockRequestException it is another one, or none
	 */
	public static long number(String field, @Nullable String text, long absent, long from, long to) {
		if (text == null) {
			return absent;
		}
		try {
			long value = Long.parseLong(text);
			if (value >= from && value <= to) {
				return value;
			}
		}
		catch (NumberFormatException ex) {
			// Refused below, like a number out of its range.
		}
		throw new InvalidLockRequestException(field,
				"%s is a number from %d to %d, and not '%s'.".formatted(field, from, to, text));
	}

	public static Duration duration(String field, @Nullable String text, Duration absent) {
		if (text == null) {
			return absent;
		}
		return Durations.parse(text)
			.orElseThrow(() -> new InvalidLockRequestException(field,
					"%s is a duration with a unit, such as 30s, 500ms, 5m or PT30S, and not '%s'.".formatted(field,
							text)));
	}

	/**
	 * Reads a constant of an enum by its exact name.
	 * @param choices the names, for the refusal
	 */
	public static <E extends Enum<E>> E constant(String field, @Nullable String text, E absent, String choices) {
		try {
			return (text != null) ? Enum.valueOf(absent.getDeclaringClass(), text) : absent;
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidLockRequestException(field, "%s is %s, and not '%s'.".formatted(field, choices, text));
		}
	}

}
