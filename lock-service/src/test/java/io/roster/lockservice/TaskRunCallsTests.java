package io.roster.lockservice;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import io.roster.lockservice.Replica.Answer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The HTTP API and the gauges for the runs of scheduled tasks. */
@ExtendWith(SharedReplicas.Resolver.class)
class TaskRunCallsTests {

	private static final JsonMapper JSON = JsonMapper.shared();

	private static Replica replica;

	private final String id = "Billing.close-" + UUID.randomUUID();

	private final String path = "/api/v1/tasks/" + this.id;

	private final Instant start = Instant.now().minusSeconds(60).truncatedTo(ChronoUnit.SECONDS);

	@BeforeAll
	static void start(SharedReplicas shared) {
		replica = shared.replica();
	}

	@Test
	void aFailureStaysUntilTheNextSuccess() {
		Map<String, Object> failed = run("FAILED", 0);
		failed.put("exception", "java.net.ConnectException");
		assertThat(report(List.of(failed, run("SKIPPED", 1))).status()).isEqualTo(204);

		JsonNode task = replica.get(this.path).json();
		assertThat(task.at("/lastRun/result").asString()).isEqualTo("SKIPPED");
		assertThat(task.at("/failure/exception").asString()).isEqualTo("java.net.ConnectException");
		assertThat(task.has("lastSuccess")).isFalse();
		await().untilAsserted(() -> assertThat(gauge("roster_tasks_failed")).containsExactly(1.0));
		assertThat(gauge("roster_tasks_last_success_seconds")).isEmpty();

		report(List.of(run("SUCCEEDED", 2)));

		task = replica.get(this.path).json();
		assertThat(task.has("failure")).isFalse();
		assertThat(task.at("/lastSuccess/start").asString()).isEqualTo(this.start.plusSeconds(2).toString());
		assertThat(task.path("runs").findValuesAsString("result")).containsExactly("SUCCEEDED", "SKIPPED", "FAILED");
		await().untilAsserted(() -> assertThat(gauge("roster_tasks_failed")).containsExactly(0.0));
		assertThat(gauge("roster_tasks_last_success_seconds")).containsExactly(this.start.getEpochSecond() + 2.5);
	}

	@Test
	void aLeaseShowsItsRunAndAForcedReleaseLosesTheRun() {
		String announcement = JSON.writeValueAsString(
				Map.of("task", this.id, "name", "Billing.close", "run", UUID.randomUUID(), "announced", true));
		String lease = Replica.lease(this.id, UUID.randomUUID());
		replica.put(lease, JSON.writeValueAsString(
				Map.of("owner", "billing-1", "ttl", "1h", "metadata", Map.of("roster.run", announcement))));

		JsonNode task = replica.get(this.path).json();
		assertThat(task.at("/lastRun/result").asString()).isEqualTo("RUNNING");
		assertThat(task.path("runningSince")).isEqualTo(task.at("/lastRun/start"));

		replica.send(replica.request(lease + "?force=true&reason=hangs").DELETE());

		await().untilAsserted(() -> assertThat(replica.get(this.path).json().at("/failure/owner").asString(""))
			.isEqualTo("billing-1"));
	}

	@Test
	void theListHasFiltersAndRunsOnlyOnRequest() {
		report(List.of(run("SUCCEEDED", 0)));

		assertThat(list("name=" + this.id)).singleElement().matches((task) -> !task.has("runs"));
		assertThat(list("runs=true&name=" + this.id).at("/0/runs")).hasSize(1);
		assertThat(list("name=Billing.close&application=billing").findValuesAsString("id")).contains(this.id);
		assertThat(list("application=other&name=" + this.id)).isEmpty();
		assertThat(replica.get("/api/v1/tasks?runs=yes").field("field")).isEqualTo("runs");
	}

	@Test
	@Tag("slow")
	void aTaskIsForgottenUnlessItHasRunAgain() {
		Map<String, Object> first = run("FAILED", 0);
		Map<String, Object> second = run("FAILED", 1);
		report(List.of(first, second));

		assertThat(forget("?lastRun=" + first.get("id"))).isEqualTo(412);
		assertThat(replica.get(this.path).json().path("runs")).hasSize(2);
		await().untilAsserted(() -> assertThat(gauge("roster_tasks_failed")).hasSize(1));

		assertThat(forget("?reason=removed&lastRun=" + second.get("id"))).isEqualTo(204);
		assertThat(replica.get(this.path).status()).isEqualTo(404);
		assertThat(forget("")).isEqualTo(404);
		await().untilAsserted(() -> assertThat(gauge("roster_tasks_failed")).isEmpty());
	}

	@ParameterizedTest
	@CsvSource({ "task,a/b", "task,..", "task,", "name,' '", "id,7", "result,RUNNING", "result,", "start,",
			"start,today", "due,+10000-01-01T00:00:00Z", "nextDue,1969-01-01T00:00:00Z", "durationMs,-1",
			"reason,TIRED" })
	void anInvalidRunIsNamedAndNothingIsStored(String field, String value) {
		Map<String, Object> invalid = run("SUCCEEDED", 1);
		invalid.put(field, field.equals("durationMs") ? Long.valueOf(value) : value);

		Answer answer = report(List.of(run("SUCCEEDED", 0), invalid));

		assertThat(answer.status()).isEqualTo(400);
		assertThat(answer.field("field")).isEqualTo("runs[1]." + field);
		assertThat(replica.get(this.path).status()).isEqualTo(404);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "{}", "[]", "null", "{\"runs\":[null]}", "{\"runs\":7}" })
	void aBodyWithoutRunsIsRefused(String body) {
		assertThat(replica.post("/api/v1/task-runs", body).status()).isEqualTo(400);
	}

	@Test
	void aCallHasAtMostAHundredRuns() {
		assertThat(report(Stream.generate(() -> run("ENDED", 0)).limit(101).toList()).field("field")).isEqualTo("runs");
		assertThat(report(Stream.generate(() -> run("ENDED", 0)).limit(100).toList()).status()).isEqualTo(204);
	}

	private Map<String, Object> run(String result, int second) {
		return new HashMap<>(Map.of("task", this.id, "name", "Billing.close", "application", "billing", "id",
				UUID.randomUUID(), "result", result, "start", this.start.plusSeconds(second), "durationMs", 500));
	}

	private static Answer report(List<Map<String, Object>> runs) {
		return replica.post("/api/v1/task-runs", JSON.writeValueAsString(Map.of("runs", runs)));
	}

	private static JsonNode list(String query) {
		return replica.get("/api/v1/tasks?" + query).json().path("tasks");
	}

	private int forget(String query) {
		return replica.send(replica.request(this.path + query).DELETE()).status();
	}

	private List<Double> gauge(String name) {
		String series = "%s{application=\"billing\",id=\"%s\",task=\"Billing.close\"} ".formatted(name, this.id);
		return replica.get("/actuator/prometheus")
			.text()
			.lines()
			.filter((line) -> line.startsWith(series))
			.map((line) -> Double.valueOf(line.substring(series.length())))
			.toList();
	}

}
