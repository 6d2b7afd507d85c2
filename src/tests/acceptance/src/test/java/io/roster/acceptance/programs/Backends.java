package io.roster.acceptance.programs;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

import com.sun.net.httpserver.HttpServer;

/** HTTP servers on free ports of 127.0.0.1, which answer each path with status 200. */
final class Backends implements AutoCloseable {

	private final List<HttpServer> servers = new ArrayList<>();

	private Backends() {
	}

	/** Starts servers that answer with their port. */
	static Backends start(int count) throws IOException {
		return start(count, String::valueOf);
	}

	/** Starts servers that answer with the given text for their port. */
	static Backends start(int count, IntFunction<String> text) throws IOException {
		Backends backends = new Backends();
		for (int i = 0; i < count; i++) {
			HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
			byte[] body = text.apply(server.getAddress().getPort()).getBytes(StandardCharsets.UTF_8);
			server.createContext("/", (exchange) -> {
				exchange.getResponseHeaders().set("Content-Type", "text/plain");
				exchange.sendResponseHeaders(200, body.length);
				exchange.getResponseBody().write(body);
				exchange.close();
			});
			server.start();
			backends.servers.add(server);
		}
		return backends;
	}

	List<Integer> ports() {
		return this.servers.stream().map((server) -> server.getAddress().getPort()).toList();
	}

	@Override
	public void close() {
		this.servers.forEach((server) -> server.stop(0));
	}

}
