package io.roster.http.problem;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/**
 * Strategy interface that provides an API's problems for requests that Spring MVC or the
 * web server rejects.
 */
public interface ProblemCatalog {

	/**
	 * Returns the problem type that represents an HTTP status.
	 * @param status an HTTP status of 400 or above
	 * @return the problem type, whose own status may differ
	 */
	ProblemType kindOf(int status);

	/**
	 * Creates the problem for an error of which only the status is known, with the title
	 * and advice of the {@linkplain #kindOf type for that status}.
	 * @param status an HTTP status of 400 or above
	 * @return a problem with exactly this status
	 */
	default ProblemDetail ofStatus(int status) {
		ProblemDetail problem = kindOf(status).detail();
		problem.setStatus(status);
		return problem;
	}

	/**
	 * Creates the problem for an invalid part of a request. By default, it has the type
	 * for status 400 and names the part in its {@code field} member.
	 * @param field the name of the path variable, parameter or field
	 * @param reason a sentence that states what is wrong
	 * @return the response body
	 */
	default ProblemDetail invalidRequest(String field, String reason) {
		return kindOf(HttpStatus.BAD_REQUEST.value()).because(reason, "field", field);
	}

	/**
	 * Creates the problem for a request body that cannot be read. By default, an unknown
	 * field, a wrong type or a number out of range is reported as an invalid field, and
	 * anything else as a malformed body.
	 * @param cause the exception thrown by Jackson, if any
	 * @return the response body, which omits Jackson's message because that exposes class
	 * names
	 */
	default ProblemDetail unreadableBody(@Nullable Throwable cause) {
		return UnreadableBody.explain(cause, this);
	}

	/**
	 * Creates the problem for a request body that is not a single JSON object. The
	 * default reports an invalid request for the field {@code body}.
	 * @param cause the exception thrown by Jackson, if any
	 * @param reason a sentence that describes the error and its position
	 * @return the response body
	 */
	default ProblemDetail malformedBody(@Nullable Throwable cause, String reason) {
		return invalidRequest("body", reason);
	}

	/**
	 * Describes the expected type of a field, as text to append to "has the wrong type".
	 * @param type the expected type
	 * @return the rest of the sentence, which is empty by default
	 */
	default String describeExpectedType(@Nullable Class<?> type) {
		return "";
	}

}
