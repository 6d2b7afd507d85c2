package io.roster.locks.client;

/**
 * Thrown if the lock service rejects a request, for example because of a TTL that is too
 * long. The request changed nothing. The message contains the explanation of the lock
 * service.
 * <p>
 * Do not repeat the same request, except after the status 429: a limit was reached, and
 * the request may succeed later.
 */
public final class LockRefusedException extends LockException {

	private static final long serialVersionUID = 1L;

	private final int status;

	final String problemType;

	LockRefusedException(int status, String message) {
		this(status, "", message);
	}

	LockRefusedException(int status, String problemType, String message) {
		super(message, null);
		this.problemType = problemType;
		this.status = status;
	}

	/**
	 * Returns the HTTP status of the answer.
	 * @return the status, usually from 400 to 499. A server error or another unexpected
	 * status is also possible
	 */
	public int status() {
		return this.status;
	}

}
