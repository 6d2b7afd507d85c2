package io.roster.discovery;

/**
 * Thrown if the data of an instance exceeds the size limit of its znode. The message
 * contains the actual size and the limit.
 */
public final class InstanceTooLargeException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	InstanceTooLargeException(String message) {
		super(message);
	}

}
