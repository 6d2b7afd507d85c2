package io.roster.lockservice.api;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.http.access.AuditLog;
import io.roster.http.access.Caller;
import io.roster.lockservice.direct.DirectRoute;
import io.roster.lockservice.direct.Exchange;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * Passes acquire, renew and release to the {@link LeaseController} without Spring MVC:
 * for the {@link LeaseCallFilter}, and for the direct calls that follow on its
 * connection.
 */
@Component
@RequiredArgsConstructor
class LeaseCalls {

	/** Only names that need no decoding, and that no filter refuses. */
	private static final Pattern PLAIN_PATH = Pattern
		.compile("/api/v1/locks/([\\w:@~-][\\w.:@~-]*)/leases/([0-9a-fA-F-]+)(/renew)?");

	private final LeaseController controller;

	private final ConnectionCalls calls;

	private final JsonMapper json;

	/**
	 * Makes a call.
	 * @param method {@code PUT} acquires, {@code POST} renews, and {@code DELETE}
	 * releases
	 * @param watch watches the client, as {@link AsyncAnswers} needs it
	 * @return the answer, or a {@link LaterAnswer}
	 */
	Object call(String method, String lock, String lease, @Nullable InputStream body, Requester requester,
			UnaryOperator<Runnable> watch) {
		try {
			return switch (method) {
				case "PUT" -> this.controller.acquire(requester, watch, lock, lease, read(body, AcquireBody.class));
				case "POST" -> this.controller.renew(requester, lock, lease, read(body, RenewBody.class));
				default -> this.controller.release(requester, lock, lease);
			};
		}
		catch (RuntimeException ex) {
			return this.calls.refused(ex);
		}
	}

	private <T> @Nullable T read(@Nullable InputStream body, Class<T> type) {
		return (body != null) ? this.json.readValue(body, type) : null;
	}

	/** What is sent for the answer of a call, or for its failure. */
	Answer toAnswer(Object result) {
		ResponseEntity<?> answer = (result instanceof ResponseEntity<?> there) ? there
				: this.calls.refused((Throwable) result);
		HttpHeaders headers = HttpHeaders.copyOf(answer.getHeaders());
		headers.set(HttpHeaders.CONTENT_TYPE, (answer.getBody() instanceof ProblemDetail)
				? MediaType.APPLICATION_PROBLEM_JSON_VALUE : MediaType.APPLICATION_JSON_VALUE);
		return new Answer(answer.getStatusCode().value(), headers, this.json.writeValueAsBytes(answer.getBody()));
	}

	/** The path of the calls with a method, as the API's description has it. */
	static String template(String method) {
		return method.equals("POST") ? ConnectionCall.LEASE + "/renew" : ConnectionCall.LEASE;
	}

	/** The role that a call needs depends on its method, and not on its lock or lease. */
	DirectRoute route(String method, Caller caller, Requester requester, String remote) {
		boolean renewal = method.equals("POST");
		return (path, body, exchange) -> {
			Matcher parts = PLAIN_PATH.matcher(path);
			if (!parts.matches() || renewal != (parts.group(3) != null)
					|| (caller.expiresAt() != null && caller.expiresAt().isBefore(Instant.now()))) {
				return false;
			}
			long began = System.nanoTime();
			Object result = call(method, parts.group(1), parts.group(2),
					(body.length > 0) ? new ByteArrayInputStream(body) : null, requester, exchange::onClientLeft);
			whenThere(result, exchange, (answer) -> {
				exchange.answer(answer.status, answer.headers, answer.text);
				this.calls.report(new AuditLog.Call(method, path, remote, renewal), template(method), caller,
						answer.status, Duration.ofNanos(System.nanoTime() - began));
			});
			return true;
		};
	}

	private void whenThere(Object result, Exchange exchange, Consumer<Answer> writer) {
		if (result instanceof LaterAnswer later) {
			later.whenThere(exchange, (there) -> writer.accept(toAnswer(there)));
		}
		else {
			writer.accept(toAnswer(result));
		}
	}

	/** An answer with its body as JSON. */
	static final class Answer {

		final int status;

		final HttpHeaders headers;

		final byte[] text;

		private Answer(int status, HttpHeaders headers, byte[] text) {
			this.status = status;
			this.headers = headers;
			this.text = text;
		}

	}

}
