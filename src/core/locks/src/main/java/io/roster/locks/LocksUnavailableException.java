package io.roster.locks;

import java.time.Duration;

/**
 * The ensemble cannot be reached, or did not answer in time. The outcome of a write is
 * unknown; every call may be repeated, at any replica, but a lease whose release was sent
 * may only be released again.
 */
public final class LocksUnavailableException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final Duration retryAfter;

	/**
	 * Refuses a call for now.
	 * @param message why, and what to do
	 * @param retryAfter when to ask again, at least a second
	 */
	public LocksUnavailableException(String message, Duration retryAfter) {
		super(message);
		this.retryAfter = retryAfter;
	}

	/**
	 * Refuses a call for a second.
	 * @param why why
	 * @return the exception, whose message says when to ask again
	 */
	public static LocksUnavailableException because(String why) {
		return new LocksUnavailableException(why + "; ask again after 1s", Duration.ofSeconds(1));
	}

	/**
	 * When to ask again.
	 * @return a time to wait, at least a second
	 */
	public Duration retryAfter() {
		return this.retryAfter;
	}

}
