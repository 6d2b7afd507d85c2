package io.roster.http.problem;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.ErrorResponseException;

/**
 * Exception that aborts a request with a problem response.
 */
public final class ProblemException extends ErrorResponseException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception for the given problem.
	 * @param problem the response body
	 */
	public ProblemException(ProblemDetail problem) {
		super(HttpStatusCode.valueOf(problem.getStatus()), problem, null);
	}

	/**
	 * Creates an exception for a request that may succeed if it is retried later.
	 * @param problem the response body
	 * @param retryAfterSeconds the value of the {@code Retry-After} header
	 */
	public ProblemException(ProblemDetail problem, int retryAfterSeconds) {
		this(problem);
		getHeaders().set(HttpHeaders.RETRY_AFTER, Integer.toString(retryAfterSeconds));
	}

	/**
	 * Creates an exception for a problem that has no {@link ProblemType} constant. The
	 * problem's {@linkplain ProblemType#uri type URI} is derived from the name.
	 */
	public ProblemException(HttpStatus status, String name, String title, @Nullable String detail) {
		this(ProblemType.describe(status, name, title, detail));
	}

	/** Adds a member to the body, and returns this exception. */
	public ProblemException with(String member, Object value) {
		getBody().setProperty(member, value);
		return this;
	}

	/**
	 * Returns a response with the status, headers and problem of this exception.
	 */
	public ResponseEntity<Object> toResponse() {
		return response(getStatusCode().value(), getHeaders(), getBody());
	}

	/**
	 * Creates a response with the content type {@code application/problem+json}.
	 */
	static ResponseEntity<Object> response(int status, HttpHeaders headers, @Nullable Object body) {
		return ResponseEntity.status(status)
			.headers(headers)
			.contentType(MediaType.APPLICATION_PROBLEM_JSON)
			.body(body);
	}

	/**
	 * Skips capturing the stack trace, which is never read and would cost more than the
	 * rest of the response.
	 */
	@Override
	public synchronized Throwable fillInStackTrace() {
		return this;
	}

}
