package io.roster.lockservice;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.locks.client.ConnectedCalls;
import io.roster.locks.contract.HttpLocks.Response;

/**
 * How a request travels to a replica.
 */
@FunctionalInterface
interface Transport {

	CompletableFuture<Response> send(URI replica, ApiKey key, String method, String path, String body);

	/** Each request for itself. */
	static Transport http() {
		HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
		return (replica, key, method, path, body) -> {
			HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(replica + path))
				.header("Authorization", key.header())
				.method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
			if (!body.isEmpty()) {
				request.header("Content-Type", "application/json");
			}
			return http.sendAsync(request.build(), BodyHandlers.ofString())
				.thenApply((response) -> new Response(response.statusCode(), response.body()));
		};
	}

	/**
	 * On a connection for each key and replica, but for what a connection does not have.
	 */
	static Transport connections() {
		Transport others = http();
		Map<String, ConnectedCalls> connections = new ConcurrentHashMap<>();
		return (replica, key, method, path, body) -> {
			boolean lease = path.contains("/leases/") || path.contains("/multi-locks");
			if (!lease || method.equals("GET") || path.contains("?") || path.endsWith("/revoke")) {
				return others.send(replica, key, method, path, body);
			}
			return connections.computeIfAbsent(key.text() + replica, (name) -> new ConnectedCalls(replica, key.text()))
				.send(method, path, body, Response::new);
		};
	}

}
