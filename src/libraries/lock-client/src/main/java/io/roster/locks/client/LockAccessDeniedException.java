package io.roster.locks.client;

/**
 * Thrown if the lock service does not accept the credentials of this client (401), or if
 * the credentials do not permit the call (403). The call changed nothing. Do not repeat
 * the call with the same credentials. The message contains the explanation of the lock
 * service.
 *
 * @see LockClientBuilder#bearerToken(java.util.function.Supplier)
 */
public final class LockAccessDeniedException extends LockException {

	private static final long serialVersionUID = 1L;

	private final int status;

	LockAccessDeniedException(int status, String message) {
		super(message, null);
		this.status = status;
	}

	/**
	 * Returns the HTTP status of the answer.
	 * @return 401 or 403
	 */
	public int status() {
		return this.status;
	}

}
