package io.roster.demo.consumer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.roster.discovery.InstanceData;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;

/** A small instance of bikesvc that registers as real ones do. */
final class TestBikesvc implements AutoCloseable {

	private final HttpServer server;

	private final Registration registration;

	TestBikesvc(Registrar registrar) throws IOException {
		this(registrar, "bikesvc");
	}

	TestBikesvc(Registrar registrar, String name) throws IOException {
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.server.createContext("/bikes", this::answer);
		this.server.setExecutor(Executors.newCachedThreadPool());
		this.server.start();
		this.registration = registrar.register(name, InstanceData.at("127.0.0.1", this.server.getAddress().getPort()));
		this.registration.registered().join();
	}

	String id() {
		return this.registration.registeredAs().orElseThrow();
	}

	/** Lets the test answer a path. */
	void on(String path, HttpHandler handler) {
		this.server.createContext(path, handler);
	}

	/** Answers all further rides with 500 and this body. */
	void failWith(String body) {
		this.server.removeContext("/bikes");
		on("/bikes", (exchange) -> send(exchange, 500, body));
	}

	/** Answers rides with 503 while the condition holds, as without a database. */
	void refuseWhile(BooleanSupplier condition) {
		this.server.removeContext("/bikes");
		on("/bikes", (exchange) -> {
			if (condition.getAsBoolean()) {
				send(exchange, 503, "{}");
			}
			else {
				answer(exchange);
			}
		});
	}

	private void answer(HttpExchange exchange) throws IOException {
		send(exchange, 200, "{\"servedBy\":\"" + id() + "\",\"price\":\"2.50\",\"bikes\":[]}");
	}

	static void send(HttpExchange exchange, int status, String json) throws IOException {
		byte[] body = json.getBytes(StandardCharsets.UTF_8);
		exchange.getResponseHeaders().set("Content-Type", "application/json");
		exchange.sendResponseHeaders(status, body.length);
		exchange.getResponseBody().write(body);
		exchange.close();
	}

	@Override
	public void close() {
		this.registration.deregister().join();
		this.server.stop(0);
	}

}
