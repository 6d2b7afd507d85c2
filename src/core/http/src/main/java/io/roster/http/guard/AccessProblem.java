package io.roster.http.guard;

import java.io.IOException;

import io.roster.http.problem.ProblemType;
import jakarta.servlet.http.HttpServletResponse;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;

/**
 * The reasons for rejecting a request before it reaches the API. The constant names are
 * part of the API: {@link #UNAUTHENTICATED} has the type
 * {@code urn:roster:problem:unauthenticated}.
 */
public enum AccessProblem implements ProblemType {

	UNAUTHENTICATED(HttpStatus.UNAUTHORIZED, "Credentials are needed",
			"Send an API key or a JSON Web Token in the header Authorization: Bearer <token>."),

	FORBIDDEN(HttpStatus.FORBIDDEN, "The credentials are not enough",
			"Ask an operator for credentials with that role; nothing was changed."),

	CROSS_SITE(HttpStatus.FORBIDDEN, "Another site may not change anything here",
			"Send the request from a program, or configure credentials (roster.access)."),

	FOREIGN_HOST(HttpStatus.FORBIDDEN, "The name is not one of this service",
			"Use localhost or the address of this machine, or add the name to roster.access.allowed-hosts."),

	INVALID_REQUEST(HttpStatus.BAD_REQUEST, "The request is not valid",
			"Correct it and send it again; nothing was changed."),

	BODY_TOO_LARGE(HttpStatus.CONTENT_TOO_LARGE, "The body is too large",
			"Send less; roster.access.max-body-size is the limit, and nothing was changed."),

	TOO_MANY_BODIES(HttpStatus.SERVICE_UNAVAILABLE, "Too many large bodies are being sent",
			"Send the request again after the time in the header Retry-After; nothing was changed."),

	ISSUER_UNREACHABLE(HttpStatus.SERVICE_UNAVAILABLE, "The token cannot be checked now",
			"Send the request again after the time in the header Retry-After.");

	private static final String RETRY_AFTER_SECONDS = "5";

	@SuppressWarnings("ImmutableEnumChecker") // A record of an enum and two strings.
	private final Text text;

	AccessProblem(HttpStatus status, String title, String advice) {
		this.text = new Text(status, title, advice);
	}

	@Override
	public Text text() {
		return this.text;
	}

	/**
	 * Writes a problem as the response, adding a {@code Retry-After} header for status
	 * 503. Does nothing if the response is already committed.
	 */
	public static void write(HttpServletResponse response, JsonMapper json, ProblemDetail problem) throws IOException {
		if (response.isCommitted()) {
			return;
		}
		response.setStatus(problem.getStatus());
		if (problem.getStatus() == HttpStatus.SERVICE_UNAVAILABLE.value()) {
			response.setHeader(HttpHeaders.RETRY_AFTER, RETRY_AFTER_SECONDS);
		}
		response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
		response.getOutputStream().write(json.writeValueAsBytes(problem));
	}

}
