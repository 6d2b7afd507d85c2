package io.roster.registry;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.roster.http.openapi.AnswerValidator;
import io.roster.http.stream.EventReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Calls a registry server as any program would.
 */
public final class ApiClient {

	static final AnswerValidator ANSWERS = new AnswerValidator();

	private static final JsonMapper json = JsonMapper.builder().build();

	private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final String base;

	public ApiClient(int port) {
		this.base = "http://127.0.0.1:" + port;
		ANSWERS.loadOnce(this.http, this.base);
	}

	public HttpResponse<String> get(String path, String... headers) throws IOException, InterruptedException {
		return ANSWERS.validate(this.http.send(request(path, headers).build(), BodyHandlers.ofString()));
	}

	public HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
		return ANSWERS.validate(this.http
			.send(request(path).method(method, HttpRequest.BodyPublishers.noBody()).build(), BodyHandlers.ofString()));
	}

	public HttpResponse<String> send(String method, String path, String body, String... headers)
			throws IOException, InterruptedException {
		HttpRequest.Builder request = request(path, "Content-Type", "application/json");
		for (int i = 0; i < headers.length; i += 2) {
			request.setHeader(headers[i], headers[i + 1]);
		}
		return ANSWERS.validate(this.http
			.send(request.method(method, HttpRequest.BodyPublishers.ofString(body)).build(), BodyHandlers.ofString()));
	}

	public CompletableFuture<HttpResponse<String>> getLater(String path) {
		return this.http.sendAsync(request(path).build(), BodyHandlers.ofString()).thenApply(ANSWERS::validate);
	}

	public JsonNode json(String path) throws IOException, InterruptedException {
		HttpResponse<String> response = get(path);
		assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
		return json(response);
	}

	public EventReader stream(String path, String... headers) {
		return EventReader.open(this.http, request(path, headers)).awaitOpen();
	}

	private HttpRequest.Builder request(String path, String... headers) {
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(this.base + path))
			.timeout(Duration.ofMinutes(3));
		if (headers.length > 0) {
			request.headers(headers);
		}
		return request;
	}

	public static JsonNode json(HttpResponse<String> response) {
		return json.readTree(response.body());
	}

	/** An object of texts, each behind its name. */
	public static String body(String... namesAndTexts) {
		ObjectNode body = json.createObjectNode();
		for (int i = 0; i < namesAndTexts.length; i += 2) {
			body.put(namesAndTexts[i], namesAndTexts[i + 1]);
		}
		return body.toString();
	}

	public static JsonNode parse(String text) {
		return json.readTree(text);
	}

}
