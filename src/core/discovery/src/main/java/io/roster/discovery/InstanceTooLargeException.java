package io.roster.discovery;

/**
 * Thrown if the data of an instance is larger than its znode may be. The message contains
 * both sizes.
 */
public final class InstanceTooLargeException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	InstanceTooLargeException(String message) {
		super(message);
	}

}
