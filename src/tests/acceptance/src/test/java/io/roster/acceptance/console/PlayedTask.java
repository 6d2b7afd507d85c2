package io.roster.acceptance.console;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import io.roster.acceptance.Http;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Plays an instance of bikesvc over HTTP. The instance has one task with a fixed delay,
 * whose name is also its id and its lock.
 */
public final class PlayedTask {

	public static final String PROCESS = "bikesvc@one:12";

	private final String instance = UUID.randomUUID().toString();

	private final URI service;

	private final String name;

	public PlayedTask(URI service, String name) {
		this.service = service;
		this.name = name;
	}

	/** Reports the task, and returns the requests to run it. */
	public JsonNode poll() {
		Http.Answer answer = Http.post(this.service.resolve("/api/v1/task-polls"), """
				{"instance":"%s","owner":"%s","application":"bikesvc","standingBy":false,
				"tasks":[{"task":"%3$s","name":"%3$s","schedule":"fixedDelay 1m","delayMs":60000}]}"""
			.formatted(this.instance, PROCESS, this.name));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return answer.json().path("requests");
	}

	/** Starts a run that has held its lock for an hour, and returns its lease. */
	public URI hang() {
		JsonMapper json = JsonMapper.shared();
		String announcement = json.writeValueAsString(
				Map.of("task", this.name, "name", this.name, "application", "bikesvc", "run", UUID.randomUUID(),
						"start", Instant.now().minus(Duration.ofHours(1)).toString(), "announced", true));
		URI lease = this.service.resolve("/api/v1/locks/" + this.name + "/leases/" + UUID.randomUUID());
		Http.Answer answer = Http.put(lease, json.writeValueAsString(Map.of("owner", PROCESS + "/" + this.name + "#1",
				"ttl", "1h", "metadata", Map.of("roster.run", announcement))));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return lease;
	}

	/** Waits for a request to run the task, accepts it, and returns it. */
	JsonNode accept() {
		JsonNode request = Awaitility.await().atMost(Chromium.BOUND).until(this::poll, (all) -> !all.isEmpty()).get(0);
		URI acceptance = this.service
			.resolve("/api/v1/task-requests/" + request.path("run").asString() + "/acceptance");
		Http.Answer answer = Http.post(acceptance, """
				{"instance":"%s","owner":"%s","task":"%s"}""".formatted(this.instance, PROCESS, this.name));
		assertThat(answer.status()).as(answer.body()).isEqualTo(204);
		return request;
	}

	/** Reports that a requested run has succeeded. */
	void succeed(JsonNode request) {
		Http.Answer answer = Http.post(this.service.resolve("/api/v1/task-runs"), """
				{"runs":[{"task":"%1$s","name":"%1$s","id":%2$s,"requestedBy":%3$s,"result":"SUCCEEDED",
				"start":"%4$s","durationMs":1,"application":"bikesvc","owner":"%5$s/%1$s#2","service":"bikesvc",
				"endpoint":"127.0.0.1:8081"}]}""".formatted(this.name, request.path("run"), request.path("requestedBy"),
				Instant.now(), PROCESS));
		assertThat(answer.status()).as(answer.body()).isEqualTo(204);
	}

}
