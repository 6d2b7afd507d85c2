package io.roster.http.problem;

import java.io.IOException;

import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;

/**
 * Replaces Tomcat's HTML error page with a problem response. Applies to requests that
 * Tomcat rejects before they reach a servlet, such as those with a path that cannot be
 * decoded.
 */
final class ProblemValve extends ErrorReportValve {

	private static final Logger log = LoggerFactory.getLogger(ProblemValve.class);

	/** Tomcat identifies this error only by a message. */
	private static final String HEADER_TOO_LARGE = "Request header is too large";

	private final ProblemCatalog catalog;

	private final JsonMapper json;

	ProblemValve(ProblemCatalog catalog, JsonMapper json) {
		this.catalog = catalog;
		this.json = json;
	}

	@Override
	protected void report(Request request, Response response, @Nullable Throwable throwable) {
		int status = response.getStatus();
		if (status < HttpStatus.BAD_REQUEST.value() || response.getContentWritten() > 0
				|| !response.setErrorReported()) {
			return;
		}
		ProblemDetail problem = this.catalog.ofStatus(status);
		if (throwable != null && HEADER_TOO_LARGE.equals(throwable.getMessage())) {
			problem.setDetail("The URL and the headers are too large, for example because a token has many groups. "
					+ "Send less, or raise server.max-http-request-header-size.");
		}
		try {
			response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
			response.getOutputStream().write(this.json.writeValueAsBytes(problem));
			response.finishResponse();
		}
		catch (IOException ex) {
			log.debug("Failed to send the response with status {} to the client", status, ex);
		}
	}

}
