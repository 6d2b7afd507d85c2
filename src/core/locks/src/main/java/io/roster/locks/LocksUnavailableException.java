package io.roster.locks;

import java.time.Duration;

/**
 * Thrown if ZooKeeper cannot be reached or did not respond in time. The outcome of a
 * write is unknown in that case. Any call may be retried at any replica, but once a
 * release has been sent, the only call allowed for that lease is another release.
 */
public final class LocksUnavailableException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final Duration retryAfter;

	/**
	 * Creates an exception with the given retry delay.
	 * @param message a message that states the cause and what to do
	 * @param retryAfter the time to wait before a retry. Must be at least one second,
	 * which is not checked
	 */
	public LocksUnavailableException(String message, Duration retryAfter) {
		super(message);
		this.retryAfter = retryAfter;
	}

	/**
	 * Creates an exception with a retry delay of one second.
	 * @param why the cause of the failure
	 * @return the exception, whose message consists of the cause and the retry delay
	 */
	public static LocksUnavailableException because(String why) {
		return new LocksUnavailableException(why + "; ask again after 1s", Duration.ofSeconds(1));
	}

	/**
	 * Returns how long the caller should wait before retrying.
	 * @return the delay, at least one second
	 */
	public Duration retryAfter() {
		return this.retryAfter;
	}

}
