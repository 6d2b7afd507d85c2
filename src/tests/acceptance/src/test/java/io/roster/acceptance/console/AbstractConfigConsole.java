package io.roster.acceptance.console;

import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Base class for browser tests of the configuration. Each class gets a browser, and a
 * server with the operators ann and bob, the viewer vic, and tom, who may configure
 * {@code team-*}.
 */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractConfigConsole {

	static final String OPERATOR = ApiKeys.random();

	static final String COLLEAGUE = ApiKeys.random();

	static final String VIEWER = ApiKeys.random();

	static final String TEAM = ApiKeys.random();

	private final List<String> scriptErrors = new CopyOnWriteArrayList<>();

	CallScene server;

	Chromium chromium;

	@BeforeAll
	void start(@TempDir Path folder) {
		this.server = new CallScene(folder, Stream
			.of(ApiKeys.properties(0, "ann", "operator", OPERATOR), ApiKeys.properties(1, "bob", "operator", COLLEAGUE),
					ApiKeys.properties(2, "vic", "viewer", VIEWER), ApiKeys.properties(3, "tom", "viewer", TEAM),
					Stream.of("roster.access.api-keys[3].applications=team-*", "roster.installation.name=staging-eu"))
			.flatMap((properties) -> properties)
			.toArray(String[]::new));
		this.chromium = new Chromium();
		this.server.connect();
	}

	@AfterAll
	void stop() {
		try (CallScene first = this.server; Chromium second = this.chromium) {
			// Closes both, even if one of them fails.
		}
	}

	@AfterEach
	void noScriptHasFailed() {
		List<String> errors = List.copyOf(this.scriptErrors);
		this.scriptErrors.clear();
		assertThat(errors).isEmpty();
	}

	ConsolePage open(String address, String key) {
		ConsolePage console = ConsolePage.open(this.chromium.browser(), this.server.uri(""));
		console.page().onPageError(this.scriptErrors::add);
		console.go(address).signIn(key);
		return console;
	}

	static String set(String key, String value) {
		return "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(key, value);
	}

	/** Writes a step as ann, and returns its version. */
	String write(String application, String reason, String... changes) {
		String json = "{\"reason\":\"%s\",\"changes\":[%s]}".formatted(reason, String.join(",", changes));
		return post(application, OPERATOR, json);
	}

	/** Writes a step with the given API key, and returns its version. */
	String post(String application, String key, String json) {
		Http.Answer answer = Http.send(request(application, key).header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(json)));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return answer.json().path("version").asString();
	}

	HttpRequest.Builder request(String application, String key) {
		return HttpRequest.newBuilder(this.server.uri("/api/v1/config/" + application))
			.header("Authorization", "Bearer " + key);
	}

}
