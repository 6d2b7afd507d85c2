package io.roster.http.access;

import java.io.IOException;

import io.roster.http.client.IssuerUnreachableException;
import io.roster.http.guard.AccessProblem;
import io.roster.http.guard.PathFirewall;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.ProblemDetail;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.access.AccessDeniedHandler;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.security.web.firewall.RequestRejectedHandler;

/**
 * Writes a problem response for requests that are rejected before they reach the API. The
 * headers follow RFC 6750.
 */
final class AccessProblemHandler implements AuthenticationEntryPoint, AccessDeniedHandler, RequestRejectedHandler {

	private static final Logger log = LoggerFactory.getLogger(AccessProblemHandler.class);

	private final JsonMapper json;

	AccessProblemHandler(JsonMapper json) {
		this.json = json;
	}

	@Override
	public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException cause)
			throws IOException {
		if (cause instanceof IssuerUnreachableException) {
			write(response, AccessProblem.ISSUER_UNREACHABLE.because("The issuer of tokens does not answer."));
			return;
		}
		boolean invalidCredentials = cause instanceof OAuth2AuthenticationException;
		String challenge = invalidCredentials ? "Bearer error=\"invalid_token\"" : "Bearer";
		response.setHeader(HttpHeaders.WWW_AUTHENTICATE, challenge);
		write(response, AccessProblem.UNAUTHENTICATED.because(describeFailure(cause, invalidCredentials)));
	}

	private static String describeFailure(AuthenticationException cause, boolean invalidCredentials) {
		if (cause instanceof InvalidBearerTokenException) {
			return cause.getMessage() + ".";
		}
		return invalidCredentials ? "The header Authorization cannot be read."
				: "The request came without credentials.";
	}

	@Override
	public void handle(HttpServletRequest request, HttpServletResponse response, AccessDeniedException cause)
			throws IOException {
		response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Bearer error=\"insufficient_scope\"");
		write(response, AccessProblem.FORBIDDEN.because(describeFailure(request, cause)));
	}

	private static String describeFailure(HttpServletRequest request, AccessDeniedException cause) {
		String needed = "is not allowed";
		if (cause instanceof AuthorizationDeniedException denied
				&& denied.getAuthorizationResult() instanceof AccessRules.Decision decision) {
			if (decision.application() != null) {
				return Caller.of(request).orElseThrow().grant().explainRefusal(decision.application());
			}
			needed = "needs the role " + decision.required().text();
		}
		String actual = Caller.of(request).map(AccessProblemHandler::describeRole).orElse("there is none");
		return "This call %s; %s.".formatted(needed, actual);
	}

	private static String describeRole(Caller caller) {
		if (caller.role() == null) {
			return "the token of '%s' names no role".formatted(caller.name());
		}
		return "'%s' has the role %s".formatted(caller.name(), caller.role().text());
	}

	@Override
	public void handle(HttpServletRequest request, HttpServletResponse response, RequestRejectedException cause)
			throws IOException {
		log.debug("The firewall rejected a request", cause);
		String reason = "The path, the method or a header contains a value that this API does not allow.";
		if (PathFirewall.hasSemicolon(request)) {
			reason = "A semicolon in a name must be percent-encoded. A proxy may have decoded it.";
		}
		write(response, AccessProblem.INVALID_REQUEST.because(reason, "field", "path"));
	}

	/**
	 * Writes the problem as JSON with its status, adding {@code Retry-After} for 503.
	 * Does nothing if the response is already committed.
	 */
	void write(HttpServletResponse response, ProblemDetail problem) throws IOException {
		AccessProblem.write(response, this.json, problem);
	}

}
