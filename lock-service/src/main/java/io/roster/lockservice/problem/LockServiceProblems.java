package io.roster.lockservice.problem;

import java.util.Arrays;
import java.util.Map;

import io.roster.http.problem.ProblemCatalog;
import io.roster.http.problem.ProblemType;
import io.roster.locks.api.LockProblem;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.exc.StreamConstraintsException;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Component;

/**
 * {@link ProblemCatalog} that describes the errors of Spring MVC and the web server with
 * the problem types of the lock API.
 */
@Component
class LockServiceProblems implements ProblemCatalog {

	/**
	 * Returns the first problem type that has the given HTTP status, or a generic server
	 * or client error if there is none.
	 */
	@Override
	public ProblemType kindOf(int status) {
		LockProblem kind = Arrays.stream(LockProblem.values())
			// What else is forbidden has nothing to do with a lease.
			.filter((candidate) -> candidate.status() == status && candidate != LockProblem.NOT_YOUR_LEASE)
			.findFirst()
			.orElse((status >= HttpStatus.INTERNAL_SERVER_ERROR.value()) ? LockProblem.INTERNAL_ERROR
					: LockProblem.REFUSED);
		return new Problem(kind);
	}

	/**
	 * Describes an unreadable body as too large if it exceeds a limit of the parser, and
	 * as malformed JSON otherwise.
	 */
	@Override
	public ProblemDetail malformedBody(@Nullable Throwable cause, String fact) {
		return (cause instanceof StreamConstraintsException)
				? new Problem(LockProblem.BODY_TOO_LARGE)
					.because("The body is larger than a request of this API ever needs to be.")
				: new Problem(LockProblem.MALFORMED_JSON).because(fact);
	}

	/**
	 * Returns the suffix of an error message that names the expected JSON value: an
	 * object for a map, and a string for any other type.
	 */
	@Override
	public String expected(@Nullable Class<?> type) {
		return (type != null && Map.class.isAssignableFrom(type)) ? ": expected an object with string values"
				: ": expected a string";
	}

}
