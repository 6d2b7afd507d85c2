package io.roster.discovery.balance;

import java.time.Duration;

/**
 * Describes why and for how long an instance is excluded from load balancing.
 *
 * @param cause the cause of the ejection
 * @param reason a human-readable description of the cause, including figures
 * @param pauses the number of pauses for this cause since the instance was last in use,
 * at least 1
 * @param remaining the time until a single request may probe the instance, or zero if a
 * probe is due
 */
public record Ejection(Cause cause, String reason, int pauses, Duration remaining) {

	/**
	 * The cause of an ejection.
	 */
	public enum Cause {

		/**
		 * The instance refused a connection, or dropped it without a response.
		 */
		CONNECTION,

		/**
		 * The instance failed significantly more requests than the other instances.
		 */
		FAILURES

	}

}
