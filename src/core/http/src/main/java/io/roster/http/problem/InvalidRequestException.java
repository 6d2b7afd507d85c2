package io.roster.http.problem;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A part of the request is outside of what is allowed. Nothing has been changed.
 */
public final class InvalidRequestException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String field;

	/**
	 * Refuses a request.
	 * @param field the offending field, path variable or parameter, as the client wrote
	 * it
	 * @param fact the offending value and what is expected, as a sentence
	 */
	public InvalidRequestException(String field, String fact) {
		super(fact);
		this.field = field;
	}

	/**
	 * Makes something of a part of the request.
	 * @param <T> the type of the result
	 * @param field the part, as the client wrote it
	 * @param made makes it, or says why it cannot be
	 * @return the result
	 * @throws InvalidRequestException in place of an {@link IllegalArgumentException}
	 */
	public static <T> T checked(String field, Supplier<T> made) {
		try {
			return made.get();
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidRequestException(field, "This cannot be: " + ex.getMessage() + ".");
		}
	}

	/**
	 * Requires a number from 1 on.
	 * @param field the part of the request, as the client wrote it
	 * @param number the number, {@code null} if it is missing
	 * @param most the greatest number that is allowed
	 * @return the number
	 */
	public static int checked(String field, @Nullable Integer number, int most) {
		if (number == null || number < 1 || number > most) {
			throw new InvalidRequestException(field,
					field + " is a number from 1 to " + most + ", and not " + number + ".");
		}
		return number;
	}

	/**
	 * The offending part.
	 * @return its name
	 */
	public String field() {
		return this.field;
	}

	/**
	 * What is wrong with it.
	 * @return the offending value and what is expected
	 */
	public String fact() {
		return String.valueOf(getMessage());
	}

}
