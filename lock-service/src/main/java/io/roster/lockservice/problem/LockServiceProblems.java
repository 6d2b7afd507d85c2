package io.roster.lockservice.problem;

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
	 * or client error if there is none. Never returns {@link LockProblem#NOT_YOUR_LEASE}.
	 */
	@Override
	public ProblemType kindOf(int status) {
		for (LockProblem candidate : LockProblem.values()) {
			// A 403 from Spring MVC or the web server has nothing to do with a lease.
			if (candidate.status() == status && candidate != LockProblem.NOT_YOUR_LEASE) {
				return new LockProblemType(candidate);
			}
		}
		if (status >= HttpStatus.INTERNAL_SERVER_ERROR.value()) {
			return new LockProblemType(LockProblem.INTERNAL_ERROR);
		}
		return new LockProblemType(LockProblem.REFUSED);
	}

	@Override
	public ProblemDetail malformedBody(@Nullable Throwable cause, String fact) {
		if (cause instanceof StreamConstraintsException) {
			return new LockProblemType(LockProblem.BODY_TOO_LARGE)
				.because("The body is larger than a request of this API ever needs to be.");
		}
		return new LockProblemType(LockProblem.MALFORMED_JSON).because(fact);
	}

	@Override
	public String describeExpectedType(@Nullable Class<?> type) {
		if (type != null && Map.class.isAssignableFrom(type)) {
			return ": expected an object with string values";
		}
		return ": expected a string";
	}

}
