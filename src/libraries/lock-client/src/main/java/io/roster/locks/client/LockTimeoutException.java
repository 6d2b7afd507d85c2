package io.roster.locks.client;

/**
 * Thrown if the lock was not free within the requested wait. The request has left the
 * queue. The message names the first holder, and how long it has held the lock.
 */
public final class LockTimeoutException extends LockException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception with the given message.
	 * @param message the detail message, which should name the lock
	 */
	public LockTimeoutException(String message) {
		super(message, null);
	}

}
