package io.roster.locks.client;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if no replica of the lock service gave a usable answer in time. Whether the call
 * had an effect is unknown. If an acquire fails with this exception, the client releases
 * its lease in the background. If that fails too, the lease ends by its TTL.
 */
public final class LockUnavailableException extends LockException {

	private static final long serialVersionUID = 1L;

	LockUnavailableException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
