package io.roster.http.problem;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;

/**
 * Base class for the controller advice of an application without a
 * {@link ProblemCatalog}. Converts a {@link ProblemException}, an
 * {@link InvalidRequestException} and Spring MVC's own exceptions into problem responses,
 * keeping their messages.
 */
public abstract class PlainProblemAdvice extends ResponseEntityExceptionHandler {

	/**
	 * Responds with 400 and a problem that states the reason and the invalid field.
	 */
	@ExceptionHandler
	protected ResponseEntity<Object> onInvalidRequest(InvalidRequestException ex) {
		return new ProblemException(HttpStatus.BAD_REQUEST, "invalid-request", "The request is not valid", ex.reason())
			.with("field", ex.field())
			.toResponse();
	}

	/**
	 * Creates the problem response, deriving a missing type from the status. Spring MVC's
	 * own problems have only a title and a detail.
	 */
	@Override
	protected ResponseEntity<Object> createResponseEntity(@Nullable Object body, HttpHeaders headers,
			HttpStatusCode status, WebRequest request) {
		if (body instanceof ProblemDetail problem && problem.getType() == null) {
			problem.setType(ProblemType.uri(HttpStatus.valueOf(status.value()).name()));
		}
		return ProblemException.response(status.value(), headers, body);
	}

}
