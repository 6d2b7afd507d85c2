package io.roster.locks;

/**
 * Thrown if a request has an invalid value or exceeds a limit. The request has changed
 * nothing.
 */
public final class InvalidLockRequestException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	private final String field;

	/**
	 * Creates an exception for the given field.
	 * @param field the name of the invalid field in the request
	 * @param message a message that states the invalid value and what is expected
	 */
	public InvalidLockRequestException(String field, String message) {
		super(message);
		this.field = field;
	}

	/**
	 * Returns the name of the invalid field in the request.
	 * @return the field name, such as {@code lock}, {@code lease} or {@code ttl}
	 */
	public String field() {
		return this.field;
	}

}
