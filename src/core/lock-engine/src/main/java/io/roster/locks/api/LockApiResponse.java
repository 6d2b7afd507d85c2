package io.roster.locks.api;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A response of the lock API, independent of the web server that sends it.
 */
public sealed interface LockApiResponse {

	/** Returns the HTTP status. */
	int status();

	/**
	 * The response to a call that has succeeded, or whose lease is still waiting.
	 *
	 * @param status the HTTP status
	 * @param body the value that is written as JSON
	 */
	record Success(int status, Object body) implements LockApiResponse {
	}

	/**
	 * An error response, which is written as a problem detail (RFC 9457).
	 *
	 * @param problem the kind of error
	 * @param description a sentence that describes the error
	 * @param members additional members of the JSON body, in order
	 * @param retryAfterSeconds the value of the {@code Retry-After} header, or 0 to omit
	 * the header
	 */
	record Refusal(LockProblem problem, String description, Map<String, Object> members,
			int retryAfterSeconds) implements LockApiResponse {

		@Override
		public int status() {
			return this.problem.status();
		}

		/**
		 * Returns a copy with an additional member in the JSON body.
		 */
		public Refusal with(String member, Object value) {
			Map<String, Object> all = new LinkedHashMap<>(this.members);
			all.put(member, value);
			return new Refusal(this.problem, this.description, all, this.retryAfterSeconds);
		}

		/**
		 * Returns a copy with the given {@code Retry-After} value.
		 * @throws ArithmeticException if the value does not fit into an {@code int}
		 */
		Refusal retryAfter(long seconds) {
			return new Refusal(this.problem, this.description, this.members, Math.toIntExact(seconds));
		}

	}

}
