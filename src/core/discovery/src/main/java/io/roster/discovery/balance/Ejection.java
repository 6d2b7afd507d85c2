package io.roster.discovery.balance;

import java.time.Duration;

/**
 * Why an instance gets no requests, and for how long.
 *
 * @param cause what the instance did
 * @param reason the same for people, with figures
 * @param pauses how many pauses the instance has had for this cause since it last took
 * part, 1 or more
 * @param remaining the time until one request may try the instance; zero if it is over.
 */
public record Ejection(Cause cause, String reason, int pauses, Duration remaining) {

	/** What an ejected instance did. */
	public enum Cause {

		/** It refused a connection, or dropped it without an answer. */
		CONNECTION,

		/** It failed clearly more requests than the other instances. */
		FAILURES

	}

}
