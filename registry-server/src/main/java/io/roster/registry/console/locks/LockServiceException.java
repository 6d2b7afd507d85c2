package io.roster.registry.console.locks;

/**
 * Thrown when the lock service is not configured or returns no usable response.
 */
final class LockServiceException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final LocksView.Trouble trouble;

	LockServiceException(LocksView.Trouble trouble, String message) {
		super(message);
		this.trouble = trouble;
	}

	LocksView.Trouble trouble() {
		return this.trouble;
	}

}
