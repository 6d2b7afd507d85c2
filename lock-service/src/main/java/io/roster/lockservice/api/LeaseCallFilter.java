package io.roster.lockservice.api;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.http.access.AccessCheck;
import io.roster.http.access.Caller;
import io.roster.http.stream.WaitingConnections;
import io.roster.locks.api.LeaseRoute;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import lombok.RequiredArgsConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * Passes the calls that make up nearly all load to {@link LeaseCalls}: acquire, renew and
 * release. It stands before Spring Security's filters and Spring MVC, which take more
 * processor time than the locks, and asks {@link AccessCheck} who may call.
 * <p>
 * Every other request goes on to them: one that is not allowed, and one with parameters,
 * with a body that is large or no JSON, or for an answer that is no JSON.
 */
@Component
// Spring Boot's filter for the headers of a proxy has the same order, and comes first.
@Order(Ordered.HIGHEST_PRECEDENCE)
@RequiredArgsConstructor
class LeaseCallFilter extends HttpFilter {

	private static final long serialVersionUID = 1L;

	private static final Pattern JSON = Pattern.compile("(?i)application/json(; ?charset=utf-8)?");

	private static final Pattern NAME_WITH_SEMICOLON = Pattern.compile("/api/v1/locks/[^/;]*;[^/]*");

	private final transient AccessCheck access;

	private final transient LeaseCalls calls;

	private final transient CallReports reports;

	private final transient WaitingConnections connections;

	private final transient JsonMapper json;

	@Override
	protected void doFilter(HttpServletRequest received, HttpServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		HttpServletRequest request = withEncodedName(received);
		String path = request.getRequestURI();
		LeaseRoute route = LeaseRoute.parse(request.getMethod(), path.substring(request.getContextPath().length()));
		Caller caller = (route != null && isUsual(request)) ? this.access.admit(request) : null;
		if (route == null || caller == null) {
			chain.doFilter(request, response);
			return;
		}
		IntConsumer report = this.reports.begin(route, request.getMethod(), path, caller, request.getRemoteAddr());
		ResponseHeaders.forbidCaching(response);
		this.access.writeHeaders(request, response);
		byte[] body;
		try {
			body = hasBody(request) ? request.getInputStream().readNBytes(request.getContentLength()) : new byte[0];
		}
		catch (IOException ex) {
			// Tomcat answers a body that has not come whole.
			report.accept(response.getStatus());
			return;
		}
		LeaseCalls.Pending pending = this.calls.begin(route,
				() -> (body.length > 0) ? this.json.readValue(body, JsonNode.class) : null, Requester.of(caller));
		new Exchange(request, pending, report).begin();
	}

	/**
	 * nginx decodes %3B if it serves Roster below a path. The access rules and the API
	 * both get the name encoded again.
	 */
	private static HttpServletRequest withEncodedName(HttpServletRequest request) {
		String path = request.getRequestURI();
		Matcher name = NAME_WITH_SEMICOLON.matcher(path).region(request.getContextPath().length(), path.length());
		if (!name.lookingAt()) {
			return request;
		}
		String encoded = request.getContextPath() + name.group().replace(";", "%3B") + path.substring(name.end());
		return new HttpServletRequestWrapper(request) {
			@Override
			public String getRequestURI() {
				return encoded;
			}
		};
	}

	private static boolean isUsual(HttpServletRequest request) {
		String accept = request.getHeader(HttpHeaders.ACCEPT);
		String type = request.getContentType();
		return request.getQueryString() == null && request.getHeader(HttpHeaders.TRANSFER_ENCODING) == null
				&& ((type != null) ? JSON.matcher(type).matches() : !hasBody(request)) && (accept == null
						|| accept.contains(MediaType.APPLICATION_JSON_VALUE) || accept.contains(MediaType.ALL_VALUE))
				// HTTP/2 can send a body without its length.
				&& (request.getContentLength() >= 0 || request.getProtocol().startsWith("HTTP/1"));
	}

	private static boolean hasBody(HttpServletRequest request) {
		return request.getContentLength() > 0 && !request.getMethod().equals("DELETE");
	}

	/** Keeps a request open until its answer is there, or its client has gone. */
	private final class Exchange implements AsyncListener {

		private final AsyncContext open;

		private final HttpServletResponse response;

		private final LeaseCalls.Pending pending;

		private final IntConsumer report;

		private final Runnable forget;

		/** Tomcat gives the response to another request after the end. */
		private boolean ended;

		Exchange(HttpServletRequest request, LeaseCalls.Pending pending, IntConsumer report) {
			this.open = request.startAsync();
			this.response = (HttpServletResponse) this.open.getResponse();
			this.pending = pending;
			this.report = report;
			this.forget = LeaseCallFilter.this.connections.add(request, pending::interrupt);
		}

		void begin() {
			this.open.setTimeout(0);
			this.open.addListener(this);
			CompletableFuture<?> unused = this.pending.response().thenAccept(this::answer);
		}

		/**
		 * The thread may be ZooKeeper's event thread. A small answer stays in the buffer
		 * of the response until Tomcat completes the request on a thread of its own.
		 */
		private synchronized void answer(ResponseEntity<Object> answer) {
			if (this.ended) {
				return;
			}
			byte[] text = LeaseCallFilter.this.json.writeValueAsBytes(answer.getBody());
			this.response.setStatus(answer.getStatusCode().value());
			this.response.setContentType(MediaType.APPLICATION_JSON_VALUE);
			answer.getHeaders().forEach((name, values) -> this.response.setHeader(name, values.get(0)));
			if (text.length < this.response.getBufferSize()) {
				complete(text);
			}
			else {
				this.response.setContentLength(text.length);
				this.open.start(() -> complete(text));
			}
		}

		private void complete(byte[] text) {
			try {
				this.response.getOutputStream().write(text);
				this.open.complete();
			}
			catch (IOException | IllegalStateException ex) {
				// The client has gone, and Tomcat ends the request.
			}
		}

		/** Tomcat may call this twice if the client has reset its connection. */
		@Override
		public void onComplete(AsyncEvent event) {
			synchronized (this) {
				if (this.ended) {
					return;
				}
				this.ended = true;
			}
			this.forget.run();
			this.pending.interrupt();
			CompletableFuture<?> unused = this.pending.response()
				.thenAccept((answer) -> this.report.accept(answer.getStatusCode().value()));
		}

		@Override
		public void onError(AsyncEvent event) {
			onComplete(event);
			this.open.complete();
		}

		@Override
		public void onTimeout(AsyncEvent event) {
		}

		@Override
		public void onStartAsync(AsyncEvent event) {
		}

	}

}
