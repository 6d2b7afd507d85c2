package io.roster.registry.console.locks;

/**
 * Thrown when the lock service is not configured or returns no usable response.
 */
final class LockServiceException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final LocksView.FailureKind kind;

	LockServiceException(LocksView.FailureKind kind, String message) {
		super(message);
		this.kind = kind;
	}

	LocksView.FailureKind kind() {
		return this.kind;
	}

}
