package io.roster.locks.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP server that answers as it is told, for what a lock service that works never
 * does: lose an answer, be unavailable on time. The last step stands for all that follow.
 */
public final class ScriptedReplica implements AutoCloseable {

	private final HttpServer server;

	private final String scheme;

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final Queue<Step> script;

	private final List<String> calls = new CopyOnWriteArrayList<>();

	private final List<String> credentials = new CopyOnWriteArrayList<>();

	private final List<String> bodies = new CopyOnWriteArrayList<>();

	private final AtomicInteger handshakes = new AtomicInteger();

	/** An old service, or a proxy that lets no WebSocket through. */
	private volatile Step handshake = answers(404, "");

	private final AtomicInteger probes = new AtomicInteger();

	private volatile Step probe = answers(200, "{}");

	public ScriptedReplica(Step... script) {
		this(null, script);
	}

	/**
	 * One with TLS.
	 * @param tls has its key; {@code null} for none
	 */
	ScriptedReplica(@Nullable SSLContext tls, Step... script) {
		this.script = new ConcurrentLinkedQueue<>(List.of(script));
		this.scheme = (tls != null) ? "https" : "http";
		try {
			InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
			if (tls != null) {
				HttpsServer secure = HttpsServer.create(address, 0);
				secure.setHttpsConfigurator(new HttpsConfigurator(tls));
				this.server = secure;
			}
			else {
				this.server = HttpServer.create(address, 0);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.server.createContext("/", this::handle);
		this.server.createContext("/api/v1/connection", (exchange) -> {
			this.handshakes.incrementAndGet();
			this.handshake.answer(exchange);
		});
		this.server.createContext(ReplicaEndpoint.PROBE.path(), (exchange) -> {
			this.probes.incrementAndGet();
			this.probe.answer(exchange);
		});
		this.server.setExecutor(this.threads);
		this.server.start();
	}

	private void handle(HttpExchange exchange) throws IOException {
		this.calls.add(exchange.getRequestMethod() + " " + exchange.getRequestURI().getRawPath());
		this.credentials.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
		this.bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
		Step step = (this.script.size() > 1) ? this.script.remove() : this.script.element();
		step.answer(exchange);
	}

	/** Answers so, from now on, who wants to open a WebSocket. */
	public void onHandshake(Step step) {
		this.handshake = step;
	}

	public int handshakes() {
		return this.handshakes.get();
	}

	/** Sets the answer to later probes, which do not count as calls. */
	void onProbe(Step step) {
		this.probe = step;
	}

	int probes() {
		return this.probes.get();
	}

	public URI url() {
		return URI.create(this.scheme + "://127.0.0.1:" + this.server.getAddress().getPort());
	}

	public List<String> calls() {
		return this.calls;
	}

	/** What each call has shown, "null" for nothing. */
	public List<String> credentials() {
		return this.credentials;
	}

	public List<String> bodies() {
		return this.bodies;
	}

	public static Step answers(int status, String body) {
		return (exchange) -> {
			byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
			exchange.sendResponseHeaders(status, bytes.length);
			exchange.getResponseBody().write(bytes);
			exchange.close();
		};
	}

	public static Step holds(String token) {
		return answers(200, "{\"state\":\"HELD\",\"fencingToken\":\"" + token + "\",\"expiresInMs\":30000}");
	}

	/** Opens a WebSocket, and passes no message on. */
	public static Step opensInVain() {
		return (exchange) -> {
			exchange.getResponseHeaders().set("Connection", "Upgrade");
			exchange.getResponseHeaders().set("Upgrade", "websocket");
			exchange.getResponseHeaders()
				.set("Sec-WebSocket-Accept", accept(exchange.getRequestHeaders().getFirst("Sec-WebSocket-Key")));
			exchange.sendResponseHeaders(101, -1);
		};
	}

	/** RFC 6455, section 4.2.2. */
	static String accept(String key) {
		try {
			byte[] text = (key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(StandardCharsets.US_ASCII);
			return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1").digest(text));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

	public static Step losesTheAnswer() {
		return HttpExchange::close;
	}

	@Override
	public void close() {
		this.server.stop(0);
		this.threads.shutdownNow();
	}

	@FunctionalInterface
	public interface Step {

		void answer(HttpExchange exchange) throws IOException;

	}

}
