package io.roster.locks.client;

/**
 * Thrown if the lock was not free within the requested wait. The request has left the
 * queue.
 */
public final class LockTimeoutException extends LockException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates the exception.
	 * @param message names the lock
	 */
	public LockTimeoutException(String message) {
		super(message, null);
	}

}
