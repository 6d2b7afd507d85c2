package io.roster.registry.console.locks;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import javax.net.ssl.SSLException;

import io.roster.http.client.BundleHttpClient;
import io.roster.registry.shared.HostNameWarning;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;

/**
 * An HTTP client that calls the lock service with the credentials of a console user.
 * Calls block for at most the configured timeout, unless they say otherwise.
 */
@Component
@EnableConfigurationProperties(ConsoleProperties.class)
class LockServiceClient {

	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

	private static final String URL_PROPERTY = "roster.console.lock-service";

	/** How often a read is sent before the lock service counts as gone. */
	private static final int READ_ATTEMPTS = 3;

	/** Gives a load balancer the time to remove a replica that has stopped. */
	private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

	/** The statuses of a load balancer that reaches no replica. */
	private static final Set<Integer> GATEWAY_ERRORS = Set.of(502, 503, 504);

	private final ConsoleProperties properties;

	private final JsonMapper json;

	private final BundleHttpClient http;

	/**
	 * Whether the installation is known to have a lock service: its address is
	 * configured, or it has answered. The default address alone is no evidence.
	 */
	private volatile boolean expected;

	LockServiceClient(ConsoleProperties properties, JsonMapper json, SslBundles bundles, Environment environment) {
		HostNameWarning.check(URL_PROPERTY, properties.lockService());
		this.expected = Binder.get(environment).bind(URL_PROPERTY, String.class).isBound();
		this.properties = properties;
		this.json = json;
		this.http = new BundleHttpClient("roster.console.lock-service-ssl-bundle", properties.lockServiceSslBundle(),
				bundles, CONNECT_TIMEOUT);
	}

	/**
	 * Sends a request and waits for the response. Repeats a {@code GET} that gets no
	 * answer, because one replica may just be restarting.
	 * @param method the HTTP method
	 * @param path the encoded path, relative to {@code /api/v1}
	 * @param body the JSON body, if any
	 * @param authorization the caller's {@code Authorization} header, if any
	 * @return the response, regardless of its status
	 * @throws LockServiceException if no lock service is configured, no complete response
	 * is received in time, or the response is too large
	 */
	HttpResponse<byte[]> call(String method, String path, byte @Nullable [] body, @Nullable String authorization) {
		return call(method, path, body, authorization, this.properties.lockServiceTimeout());
	}

	/**
	 * Sends a {@code POST} request that the lock service may hold for the given time
	 * before it answers. The request is never repeated.
	 */
	HttpResponse<byte[]> postAndWait(String path, @Nullable String authorization, Duration wait) {
		return call("POST", path, null, authorization, this.properties.lockServiceTimeout().plus(wait));
	}

	private HttpResponse<byte[]> call(String method, String path, byte @Nullable [] body,
			@Nullable String authorization, Duration timeout) {
		HttpRequest.Builder request = prepareRequest(path, authorization).timeout(timeout);
		if (body != null) {
			request.header(HttpHeaders.CONTENT_TYPE, "application/json");
			request.method(method, HttpRequest.BodyPublishers.ofByteArray(body));
		}
		else {
			request.method(method, HttpRequest.BodyPublishers.noBody());
		}
		return send(request.build(), method.equals("GET") ? READ_ATTEMPTS : 1, timeout);
	}

	private HttpResponse<byte[]> send(HttpRequest request, int attempts, Duration timeout) {
		long startNanos = System.nanoTime();
		for (int attempt = 1;; attempt++) {
			try {
				return sendOnce(request, timeout, startNanos);
			}
			catch (LockServiceException ex) {
				boolean hasTime = timeout.minus(RETRY_PAUSE).toNanos() > System.nanoTime() - startNanos;
				if (!ex.isGone() || attempt == attempts || !hasTime) {
					throw ex;
				}
				pause();
			}
		}
	}

	private HttpResponse<byte[]> sendOnce(HttpRequest request, Duration timeout, long startNanos) {
		long maxBytes = this.properties.lockServiceMaxAnswer().toBytes();
		HttpResponse.BodyHandler<byte[]> body = HttpResponse.BodyHandlers
			.limiting(HttpResponse.BodyHandlers.ofByteArray(), maxBytes);
		HttpResponse<byte[]> response = await(this.http.get().sendAsync(request, body), timeout, startNanos);
		String type = response.headers().firstValue(HttpHeaders.CONTENT_TYPE).orElse("");
		if (GATEWAY_ERRORS.contains(response.statusCode())
				&& !type.startsWith(MediaType.APPLICATION_PROBLEM_JSON_VALUE)) {
			throw unreachableException("A proxy answers with status %d.".formatted(response.statusCode()), true);
		}
		if (response.statusCode() == 200 && type.startsWith(MediaType.APPLICATION_JSON_VALUE)) {
			this.expected = true;
		}
		return response;
	}

	private void pause() {
		try {
			Thread.sleep(RETRY_PAUSE.toMillis());
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			throw unreachableException("The call was interrupted.", false);
		}
	}

	/**
	 * Sends a {@code GET} request and parses the response.
	 * @param path the encoded path, relative to {@code /api/v1}
	 * @param authorization the caller's {@code Authorization} header, if any
	 * @return the JSON body
	 * @throws LockServiceException if the request fails, the status is not 200, or the
	 * body is not JSON
	 */
	JsonNode read(String path, @Nullable String authorization) {
		return read(path, authorization, this.properties.lockServiceTimeout());
	}

	/**
	 * Reads like {@link #read(String, String)}, and also gives up after the given time.
	 */
	JsonNode read(String path, @Nullable String authorization, Duration timeout) {
		return parse(call("GET", path, null, authorization, timeout));
	}

	/**
	 * Reads like {@link #read(String, String)}, but returns a missing node for a resource
	 * that the lock service does not have.
	 */
	JsonNode readIfPresent(String path, @Nullable String authorization) {
		HttpResponse<byte[]> response = call("GET", path, null, authorization);
		return (response.statusCode() == 404) ? this.json.missingNode() : parse(response);
	}

	private JsonNode parse(HttpResponse<byte[]> response) {
		requireOk(response.statusCode());
		try {
			return this.json.readTree(response.body());
		}
		catch (JacksonException _) {
			throw new LockServiceException(LocksView.FailureKind.FAILED,
					"The response does not come from a lock service.");
		}
	}

	/**
	 * Opens the event stream of all lock queues, without blocking.
	 * @param handler receives the response, regardless of the status
	 * @param authorization the caller's {@code Authorization} header, if any
	 * @return a future that completes when the stream ends, and closes the stream when
	 * cancelled
	 * @throws LockServiceException if no lock service is configured
	 */
	CompletableFuture<HttpResponse<Void>> stream(BodyHandler<Void> handler, @Nullable String authorization) {
		// The parameter selects the lock stream if one process runs both the registry and
		// the lock service.
		HttpRequest request = prepareRequest("/stream?locks", authorization)
			.header(HttpHeaders.ACCEPT, "text/event-stream")
			.build();
		return this.http.get().sendAsync(request, handler);
	}

	private HttpRequest.Builder prepareRequest(String path, @Nullable String authorization) {
		URI api = this.properties.api();
		if (api == null) {
			throw new LockServiceException(LocksView.FailureKind.NONE, "roster.console.lock-service is empty.");
		}
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(api + path))
			.timeout(this.properties.lockServiceTimeout());
		if (authorization != null) {
			request.header(HttpHeaders.AUTHORIZATION, authorization);
		}
		return request;
	}

	private <T> HttpResponse<T> await(CompletableFuture<HttpResponse<T>> response, Duration timeout, long startNanos) {
		try {
			return response.get(timeout.toNanos() - (System.nanoTime() - startNanos), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException _) {
			response.cancel(true);
			Thread.currentThread().interrupt();
			throw unreachableException("The call was interrupted.", false);
		}
		catch (TimeoutException _) {
			response.cancel(true);
			throw unreachableException("The request timed out after %d s.".formatted(timeout.toSeconds()), true);
		}
		catch (ExecutionException ex) {
			// The JDK reports an answer that exceeds the limit only by this message.
			if (String.valueOf(NestedExceptionUtils.getMostSpecificCause(ex).getMessage())
				.startsWith("body exceeds capacity")) {
				throw new LockServiceException(LocksView.FailureKind.FAILED,
						"The answer has more than %d bytes. Raise roster.console.lock-service-max-answer, or ask for less."
							.formatted(this.properties.lockServiceMaxAnswer().toBytes()));
			}
			if (ex.getCause() instanceof IOException cause && cause.getMessage() != null) {
				// A lock service whose certificate is rejected may still serve its
				// clients.
				throw unreachableException(cause.getMessage() + ".", !(cause instanceof SSLException));
			}
			throw unreachableException("It cannot be reached.", true);
		}
	}

	private LockServiceException unreachableException(String detail, boolean isSilent) {
		return new LockServiceException(LocksView.FailureKind.UNREACHABLE,
				"No answer from %s: %s".formatted(this.properties.lockService(), detail), isSilent && this.expected);
	}

	private void requireOk(int status) {
		if (status == 401 || status == 403) {
			throw new LockServiceException(LocksView.FailureKind.REFUSED,
					"%s does not accept these credentials (%d).".formatted(this.properties.lockService(), status));
		}
		if (status != 200) {
			throw new LockServiceException(LocksView.FailureKind.FAILED,
					"%s answers with status %d.".formatted(this.properties.lockService(), status));
		}
	}

}
