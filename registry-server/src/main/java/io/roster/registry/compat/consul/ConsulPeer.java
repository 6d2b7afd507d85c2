package io.roster.registry.compat.consul;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

import io.roster.registry.shared.BoundedCall;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpStatus;

/**
 * A blocking HTTP client for a real Consul agent.
 */
final class ConsulPeer {

	private static final Duration BOUND = Duration.ofSeconds(10);

	private final URI address;

	private final @Nullable String token;

	private final HttpClient http = BoundedCall.client(BOUND);

	/**
	 * Creates a client for an agent.
	 * @param url the URL of the agent, whose password is used as the ACL token
	 */
	ConsulPeer(URI url) {
		String user = url.getUserInfo();
		this.token = (user != null) ? user.substring(user.indexOf(':') + 1) : null;
		this.address = URI.create(url.toString().replaceFirst("//[^/@]*@", "//").replaceFirst("/+$", ""));
	}

	/**
	 * Sends a {@code GET} request and returns the JSON body.
	 * @throws IOException if the agent does not respond with 200
	 */
	JsonNode get(String path) throws IOException {
		HttpResponse<byte[]> answer = call(path, "GET", "");
		if (answer.statusCode() != HttpStatus.OK.value()) {
			throw failure(answer, path);
		}
		return JsonMapper.shared().readTree(answer.body());
	}

	/**
	 * Sends a {@code PUT} request.
	 * @return an empty string on success, or the status and message with which the agent
	 * rejected the request
	 * @throws IOException if the agent does not respond, or reports a server error
	 */
	String put(String path, String body) throws IOException {
		HttpResponse<byte[]> answer = call(path, "PUT", body);
		if (answer.statusCode() >= HttpStatus.INTERNAL_SERVER_ERROR.value()) {
			throw failure(answer, path);
		}
		if (answer.statusCode() == HttpStatus.OK.value()) {
			return "";
		}
		String message = new String(answer.body(), StandardCharsets.UTF_8).strip().replaceAll("\\p{Cntrl}", "?");
		return answer.statusCode() + " " + message;
	}

	private static IOException failure(HttpResponse<byte[]> answer, String path) {
		return new IOException("the agent responded with " + answer.statusCode() + " to " + path);
	}

	private HttpResponse<byte[]> call(String path, String method, String body) throws IOException {
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(this.address + path))
			.timeout(BOUND)
			.method(method, BodyPublishers.ofString(body));
		if (this.token != null) {
			request.header("X-Consul-Token", this.token);
		}
		try {
			return BoundedCall.send(this.http, request.build(), BOUND);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException("interrupted", ex);
		}
	}

	/**
	 * Encodes a name for use as a path segment.
	 */
	static String encode(String name) {
		return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
	}

	@Override
	public String toString() {
		return this.address.toString();
	}

}
