package io.roster.discovery;

/**
 * Thrown if a service cannot have this name. The message says why.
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
