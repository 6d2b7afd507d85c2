package io.roster.registry.console.locks;

/**
 * Thrown when the lock service is not configured or returns no usable response.
 */
final class LockServiceException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final LocksView.FailureKind kind;

	private final boolean gone;

	LockServiceException(LocksView.FailureKind kind, String message) {
		this(kind, message, false);
	}

	LockServiceException(LocksView.FailureKind kind, String message, boolean gone) {
		super(message);
		this.kind = kind;
		this.gone = gone;
	}

	LocksView.FailureKind kind() {
		return this.kind;
	}

	/**
	 * Returns whether a lock service is known to belong to the installation, and nothing
	 * answers at its address.
	 */
	boolean isGone() {
		return this.gone;
	}

}
