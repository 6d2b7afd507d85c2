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
 * What Spring MVC and the web server refuse, in the words of this API.
 */
@Component
class LockServiceProblems implements ProblemCatalog {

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

	@Override
	public ProblemDetail malformedBody(@Nullable Throwable cause, String fact) {
		return (cause instanceof StreamConstraintsException)
				? new Problem(LockProblem.BODY_TOO_LARGE)
					.because("The body is larger than a request of this API ever needs to be.")
				: new Problem(LockProblem.MALFORMED_JSON).because(fact);
	}

	@Override
	public String expected(@Nullable Class<?> type) {
		return (type != null && Map.class.isAssignableFrom(type)) ? ": expected an object with string values"
				: ": expected a string";
	}

}
