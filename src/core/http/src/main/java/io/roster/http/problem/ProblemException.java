package io.roster.http.problem;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;

/**
 * Ends a call with an error.
 */
public final class ProblemException extends ErrorResponseException {

	private static final long serialVersionUID = 1L;

	/**
	 * Ends a call.
	 * @param problem the body of the answer
	 */
	public ProblemException(ProblemDetail problem) {
		super(HttpStatusCode.valueOf(problem.getStatus()), problem, null);
	}

	/**
	 * Ends a call that may succeed later.
	 * @param problem the body of the answer
	 * @param retryAfterSeconds when to repeat the call
	 */
	public ProblemException(ProblemDetail problem, int retryAfterSeconds) {
		this(problem);
		getHeaders().set(HttpHeaders.RETRY_AFTER, Integer.toString(retryAfterSeconds));
	}

	/** Nobody reads a stack trace of an answer, and it would cost more than the rest. */
	@Override
	public synchronized Throwable fillInStackTrace() {
		return this;
	}

}
