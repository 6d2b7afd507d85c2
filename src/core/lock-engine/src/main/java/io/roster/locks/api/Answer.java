package io.roster.locks.api;

import java.util.LinkedHashMap;
import java.util.Map;

/** An answer of the lock API, which a web server turns into its response. */
public sealed interface Answer {

	/** Returns the HTTP status. */
	int status();

	/**
	 * The answer to a call that has succeeded, or that still waits.
	 *
	 * @param status the HTTP status
	 * @param body the value that is written as JSON
	 */
	record Success(int status, Object body) implements Answer {
	}

	/**
	 * An error, which is written as a problem detail (RFC 9457).
	 *
	 * @param problem the kind of error
	 * @param fact what is wrong, as a sentence
	 * @param members further members of the body, in their order
	 * @param retryAfterSeconds the header {@code Retry-After}, or 0 for no header
	 */
	record Refusal(LockProblem problem, String fact, Map<String, Object> members,
			int retryAfterSeconds) implements Answer {

		@Override
		public int status() {
			return this.problem.status();
		}

		/** Returns a copy with a further member. */
		public Refusal with(String member, Object value) {
			Map<String, Object> all = new LinkedHashMap<>(this.members);
			all.put(member, value);
			return new Refusal(this.problem, this.fact, all, this.retryAfterSeconds);
		}

		Refusal retryAfter(long seconds) {
			return new Refusal(this.problem, this.fact, this.members, Math.toIntExact(seconds));
		}

	}

}
