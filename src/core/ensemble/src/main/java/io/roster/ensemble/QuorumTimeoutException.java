package io.roster.ensemble;

/**
 * Thrown when a wait for a quorum times out. The message describes which members are
 * missing and why.
 */
public final class QuorumTimeoutException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	QuorumTimeoutException(String message) {
		super(message);
	}

}
