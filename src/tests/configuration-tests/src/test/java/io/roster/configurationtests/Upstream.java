package io.roster.configurationtests;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/**
 * The service that the gateways and Feign call. It echoes requests, and never answers
 * {@code /silent}.
 */
final class Upstream implements AutoCloseable {

	private final HttpServer server;

	Upstream() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		this.server.createContext("/", Upstream::echo);
		this.server.createContext("/silent", (exchange) -> {
		});
		this.server.start();
	}

	private static void echo(HttpExchange exchange) throws IOException {
		String text = exchange.getRequestURI() + " " + exchange.getRequestHeaders().get("X-Tag");
		byte[] body = text.getBytes(StandardCharsets.UTF_8);
		try (exchange) {
			exchange.getResponseHeaders().set("Content-Type", "text/plain");
			exchange.sendResponseHeaders(200, body.length);
			exchange.getResponseBody().write(body);
		}
	}

	String url() {
		return "http://127.0.0.1:" + this.server.getAddress().getPort();
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
