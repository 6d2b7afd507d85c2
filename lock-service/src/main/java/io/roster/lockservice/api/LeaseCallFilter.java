package io.roster.lockservice.api;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

import io.roster.http.access.Caller;
import io.roster.lockservice.api.LeaseCalls.Answer;
import io.roster.lockservice.direct.DirectCalls;
import io.roster.lockservice.direct.DirectRoute;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.ServerHttpObservationFilter;
import org.springframework.web.util.ServletRequestPathUtils;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * Passes the calls that make up nearly all load to the {@link LeaseController} without
 * Spring MVC, which takes more processor time than the locks: acquire, renew and release.
 * The last filter, so that credentials, roles and limits are checked before. The
 * {@link DirectCalls} serve further calls like this one on the same connection.
 * <p>
 * Spring MVC still serves each request that is unusual, with the same methods of the
 * controller: one with parameters, with a body that is large or no JSON, or for an answer
 * that is no JSON.
 */
@Component
@RequiredArgsConstructor
class LeaseCallFilter extends HttpFilter {

	private static final long serialVersionUID = 1L;

	private static final PathPattern LEASE = PathPatternParser.defaultInstance
		.parse("/api/v1/locks/{lock}/leases/{lease:[0-9a-fA-F-]+}");

	private static final PathPattern RENEW = PathPatternParser.defaultInstance
		.parse(LEASE.getPatternString() + "/renew");

	/** Bytes. Only larger bodies can be refused while they are read. */
	private static final int USUAL_BODY = 8 * 1024;

	private final transient LeaseCalls calls;

	private final transient AsyncAnswers answers;

	private final transient DirectCalls direct;

	@Override
	protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		PathPattern pattern = pattern(request.getMethod());
		PathPattern.PathMatchInfo path = (pattern != null && isUsual(request)) ? pattern.matchAndExtract(path(request))
				: null;
		if (pattern == null || path == null) {
			chain.doFilter(request, response);
			return;
		}
		String method = request.getMethod();
		ServerHttpObservationFilter.findObservationContext(request)
			.ifPresent((observation) -> observation.setPathPattern(LeaseCalls.template(method)));
		ResponseHeaders.forbidCaching(response);
		Map<String, String> names = path.getUriVariables();
		Requester requester = Requester.of(request);
		Object result = this.calls.call(method, names.getOrDefault("lock", ""), names.getOrDefault("lease", ""),
				(request.getContentLengthLong() > 0) ? request.getInputStream() : null, requester,
				this.answers.watch(request));
		if (result instanceof LaterAnswer later) {
			Optional<DirectRoute> route = Caller.of(request)
				.map((caller) -> this.calls.route(method, caller, requester, request.getRemoteAddr()));
			later.whenThere(request, response,
					() -> route.ifPresent((further) -> this.direct.allow(request, response, further)),
					(there, open) -> answerLater(this.calls.toAnswer(there), open, response));
		}
		else {
			answerNow(this.calls.toAnswer(result), response);
		}
	}

	private static @Nullable PathPattern pattern(String method) {
		return switch (method) {
			case "PUT", "DELETE" -> LEASE;
			case "POST" -> RENEW;
			default -> null;
		};
	}

	private static boolean isUsual(HttpServletRequest request) {
		String accept = request.getHeader(HttpHeaders.ACCEPT);
		return request.getQueryString() == null && (request.getMethod().equals("DELETE") || hasUsualBody(request))
				&& (accept == null || accept.equals(MediaType.ALL_VALUE)
						|| accept.equals(MediaType.APPLICATION_JSON_VALUE))
				&& ServletRequestPathUtils.hasParsedRequestPath(request);
	}

	/** Without a length, there may be a body or none. */
	private static boolean hasUsualBody(HttpServletRequest request) {
		long length = request.getContentLengthLong();
		String type = request.getContentType();
		return length >= 0 && length <= USUAL_BODY
				&& (MediaType.APPLICATION_JSON_VALUE.equals(type) || (length == 0 && type == null));
	}

	private static PathContainer path(HttpServletRequest request) {
		return ServletRequestPathUtils.getParsedRequestPath(request).pathWithinApplication();
	}

	/**
	 * The thread may be ZooKeeper's event thread, so nothing is written to the connection
	 * here: the answer stays in its buffer until Tomcat completes the request.
	 */
	private static void answerLater(Answer answer, AsyncContext open, HttpServletResponse response) {
		if (answer.text.length < response.getBufferSize()) {
			complete(answer, open, response);
		}
		else {
			open.start(() -> {
				response.setContentLength(answer.text.length);
				complete(answer, open, response);
			});
		}
	}

	private static void complete(Answer answer, AsyncContext open, HttpServletResponse response) {
		try {
			write(answer, response);
			open.complete();
		}
		catch (IOException | IllegalStateException ex) {
			// The client has gone. The call has ended as it did.
		}
	}

	private static void answerNow(Answer answer, HttpServletResponse response) {
		response.setContentLength(answer.text.length);
		try {
			write(answer, response);
		}
		catch (IOException ex) {
			// The client has gone. The call has ended as it did.
		}
	}

	private static void write(Answer answer, HttpServletResponse response) throws IOException {
		response.setStatus(answer.status);
		answer.headers.forEach((name, values) -> values.forEach((value) -> response.addHeader(name, value)));
		response.getOutputStream().write(answer.text);
	}

}
