package io.roster.locks.client;

/**
 * Thrown if the lease has ended: it expired, or an operator revoked or removed it.
 * Another process may already hold the lock.
 * <p>
 * Before a commit, this exception rolls the transaction back. At the end of work outside
 * of a transaction, it undoes nothing. The message says which has happened.
 */
public final class LeaseLostException extends LockException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception with the given message.
	 * @param message the detail message, which should name the lock
	 */
	public LeaseLostException(String message) {
		super(message, null);
	}

}
