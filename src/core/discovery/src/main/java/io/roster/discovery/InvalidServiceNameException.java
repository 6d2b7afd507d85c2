package io.roster.discovery;

/**
 * Thrown if a service name is invalid. The message contains the reason.
 */
public final class InvalidServiceNameException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	InvalidServiceNameException(String message) {
		super(message);
	}

	InvalidServiceNameException(String message, Throwable cause) {
		super(message, cause);
	}

}
