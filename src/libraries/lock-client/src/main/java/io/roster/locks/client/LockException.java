package io.roster.locks.client;

import org.jspecify.annotations.Nullable;

/**
 * The base class of the exceptions of {@link LockClient}. The {@code tryAcquire} methods
 * do not throw an exception if another process holds the lock: they return empty.
 */
public abstract sealed class LockException extends RuntimeException permits LockUnavailableException,
		LockRefusedException, LockAccessDeniedException, LockTimeoutException, LeaseLostException, DeadlockException {

	private static final long serialVersionUID = 1L;

	LockException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
