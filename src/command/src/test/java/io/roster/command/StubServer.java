package io.roster.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * An HTTP server on a free loopback port. It gives prepared answers, records the
 * requests, and stops after the test. A call is written as {@code GET /services}, without
 * {@code /api/v1}.
 */
public final class StubServer implements AfterEachCallback {

	private static final Answer NOT_FOUND = new Answer(404, bytes("{\"detail\":\"no answer is prepared\"}"), Map.of());

	private static final int HANG_UP = 0;

	private static final String WITH_SECRETS = " with secrets";

	static {
		// Otherwise each answer waits 40 ms between its head and its body.
		System.setProperty("sun.net.httpserver.nodelay", "true");
	}

	private final Map<String, Answer> answers = new ConcurrentHashMap<>();

	private final Map<String, Runnable> effects = new ConcurrentHashMap<>();

	private final List<Request> requests = new CopyOnWriteArrayList<>();

	private final Map<String, String> commonHeaders = new ConcurrentHashMap<>();

	private final HttpServer server;

	public StubServer() {
		try {
			this.server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.server.createContext("/", this::serve);
		this.server.start();
	}

	/** Prepares a successful answer. In the JSON, {@code '} stands for {@code "}. */
	public void answer(String call, String json) {
		answer(call, 200, json);
	}

	public void answer(String call, int status, String json) {
		answer(call, status, bytes(json.replace('\'', '"')), Map.of());
	}

	public void answer(String call, int status, byte[] body, Map<String, String> headers) {
		this.answers.put(call, new Answer(status, body, headers));
	}

	/** Prepares another answer for the call if it asks for secrets. */
	public void answerWithSecrets(String call, int status, String json) {
		answer(call + WITH_SECRETS, status, json);
	}

	/** From now on, each answer states this name of the installation. */
	public void name(String installation) {
		this.commonHeaders.put("Roster-Installation", installation);
	}

	/** Takes this call, and closes the connection without an answer. */
	public void hangUp(String call) {
		answer(call, HANG_UP, "");
	}

	/** From now on, closes each connection without an answer. */
	public void hangUp() {
		this.server.removeContext("/");
		this.server.createContext("/", HttpExchange::close);
	}

	/** Runs the command against this server. */
	public Run run(String... args) {
		return Run.of(Stream.concat(Stream.of("--url", url()), Stream.of(args)).toArray(String[]::new));
	}

	public String url() {
		return "http://127.0.0.1:" + this.server.getAddress().getPort();
	}

	public List<String> calls() {
		return this.requests.stream().map(Request::call).toList();
	}

	public Request lastRequest() {
		return this.requests.get(this.requests.size() - 1);
	}

	/** Returns the last request that is not a GET. */
	public Request lastChange() {
		List<Request> changes = this.requests.stream().filter((request) -> !request.call().startsWith("GET ")).toList();
		return changes.get(changes.size() - 1);
	}

	/** Runs the effect when the call arrives, for example to change later answers. */
	public void onCall(String call, Runnable effect) {
		this.effects.put(call, effect);
	}

	private void serve(HttpExchange exchange) throws IOException {
		try (exchange) {
			String call = exchange.getRequestMethod() + " "
					+ exchange.getRequestURI().toString().replaceFirst("^/api/v1/", "/");
			this.requests.add(new Request(call, exchange.getRequestHeaders(),
					new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
			this.effects.getOrDefault(call, () -> {
			}).run();
			Answer answer = exchange.getRequestURI().getPath().startsWith("/api/v1/")
					? this.answers.getOrDefault(call, NOT_FOUND) : NOT_FOUND;
			if (!"mask".equals(exchange.getRequestHeaders().getFirst("Roster-Secrets"))) {
				answer = this.answers.getOrDefault(call + WITH_SECRETS, answer);
			}
			if (answer.status() == HANG_UP) {
				return;
			}
			this.commonHeaders.forEach(exchange.getResponseHeaders()::add);
			answer.headers().forEach(exchange.getResponseHeaders()::add);
			exchange.sendResponseHeaders(answer.status(), (answer.body().length > 0) ? answer.body().length : -1);
			exchange.getResponseBody().write(answer.body());
		}
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	@Override
	public void afterEach(ExtensionContext context) {
		this.server.stop(0);
	}

	public record Request(String call, Headers headers, String body) {

		public JsonObject json() throws JsonParserException {
			return JsonParser.object().from(this.body);
		}

		public List<String> header(String name) {
			return Objects.requireNonNullElse(this.headers.get(name), List.of());
		}

	}

	private record Answer(int status, byte[] body, Map<String, String> headers) {
	}

}
