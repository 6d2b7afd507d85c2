package io.roster.quickstart;

/**
 * Thrown when the command line is invalid. The message describes the mistake.
 */
final class UsageException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	UsageException(String message) {
		super(message);
	}

}
