package io.roster.lockservice;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.http.access.TestKey;
import io.roster.lockservice.Replica.Answer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static io.roster.lockservice.SharedReplicas.BILLING;
import static io.roster.lockservice.SharedReplicas.OPERATOR;
import static io.roster.lockservice.SharedReplicas.ORDERS;
import static io.roster.lockservice.SharedReplicas.VIEWER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The HTTP API with which operators act on tasks, and instances report them. */
@ExtendWith(SharedReplicas.Resolver.class)
class TaskActionCallsTests {

	private static final JsonMapper JSON = JsonMapper.shared();

	private static Replica replica;

	private final String id = "Orders.close-" + UUID.randomUUID();

	private final String path = "/api/v1/tasks/" + this.id;

	private final UUID instance = UUID.randomUUID();

	@BeforeAll
	static void start(SharedReplicas shared) {
		replica = shared.withCredentials();
	}

	@Test
	void aReportedTaskRunsOnRequest() {
		poll(ORDERS, "orders", false);
		await().until(() -> task().path("reported").asBoolean(false));
		String list = "/api/v1/tasks?name=" + this.id;
		assertThat(send(VIEWER, "GET", list, null).json().path("tasks")).isEmpty();
		assertThat(send(VIEWER, "GET", list + "&reported=true", null).json().path("tasks")).hasSize(1);

		CompletableFuture<Answer> requested = replica
			.sendLater(request(ORDERS, "POST", this.path + "/runs?reason=fixed", null));
		JsonNode offer = await().until(() -> poll(ORDERS, "orders", false).json().at("/requests/0"),
				JsonNode::isObject);
		assertThat(offer.path("requestedBy").asString()).isEqualTo("orders");
		assertThat(poll(ORDERS, "orders", true).json().path("requests")).isEmpty();
		String run = offer.path("run").asString();
		assertThat(accept(ORDERS, run, this.instance).status()).isEqualTo(204);
		assertThat(accept(ORDERS, run, UUID.randomUUID()).field("type")).endsWith(":task-request-gone");
		assertThat(requested.join()).returns(202, Answer::status).returns(run, (answer) -> answer.field("run"));
		assertThat(audit()).singleElement()
			.satisfies(
					(record) -> assertThat(JSON.convertValue(record, Map.class).toString()).contains("change=TASK_RUN",
							"by=orders", "reason=fixed", "application=orders", "task=" + this.id, "run=" + run));
	}

	@Test
	void aTaskThatNobodyHasReportedIsRefusedImmediately() {
		assertThat(send(OPERATOR, "POST", this.path + "/runs", null).status()).isEqualTo(404);
		report("orders", "ENDED");
		assertThat(send(OPERATOR, "POST", this.path + "/runs", null).field("detail")).contains("ShedLock");
	}

	@Test
	void aPauseRefusesOnlyNewScheduledRuns() {
		UUID running = UUID.randomUUID();
		acquire("running", running, Map.of());
		assertThat(send(ORDERS, "PUT", this.path + "/pause", Map.of("reason", " ")).field("field")).isEqualTo("reason");
		assertThat(pause(ORDERS).json().at("/pause/by").asString()).isEqualTo("orders");

		assertThat(acquire("running", running, Map.of()).status()).isEqualTo(200);
		assertThat(acquire("next", UUID.randomUUID(), Map.of()).field("type")).endsWith(":task-paused");
		Map<String, Object> several = Map.of("lease", UUID.randomUUID(), "locks", List.of(this.id + "a", this.id + "b"),
				"metadata", announce(UUID.randomUUID(), Map.of()));
		assertThat(send(ORDERS, "POST", "/api/v1/multi-locks", several).field("type")).endsWith(":task-paused");
		assertThat(acquire("requested", UUID.randomUUID(), Map.of("requestedBy", "ann")).status()).isEqualTo(200);
		assertThat(acquire("invalid", UUID.randomUUID(), Map.of("task", "//")).status()).isEqualTo(200);

		assertThat(send(ORDERS, "DELETE", this.path + "/pause", null).json().has("pause")).isFalse();
		assertThat(send(ORDERS, "DELETE", this.path + "/pause", null).status()).isEqualTo(200);
		assertThat(acquire("next", UUID.randomUUID(), Map.of()).status()).isEqualTo(200);
		assertThat(audit().findValuesAsString("change")).containsExactly("TASK_PAUSE", "TASK_RESUME");
	}

	@Test
	void aPauseSilencesTheGaugesAndOutlastsForgetting() {
		report("orders", "FAILED");
		await().until(() -> hasGauge("failed", 1) && hasGauge("missed", 0));
		pause(ORDERS);
		await().until(() -> hasGauge("failed", 0));

		assertThat(send(ORDERS, "DELETE", this.path, null).status()).isEqualTo(204);
		assertThat(task().propertyNames()).contains("pause").doesNotContain("lastRun");
		assertThat(audit().findValuesAsString("change")).containsExactly("TASK_PAUSE", "TASK_FORGET");
	}

	@ParameterizedTest
	@CsvSource({ "true,3600000,409", "false,0,200" })
	void stopRevokesARenewedLeaseAndRemovesThatOfShedLock(boolean announced, long freeWithinMs, int nextRun) {
		UUID run = UUID.randomUUID();
		acquire("lock", run, Map.of("announced", announced));
		assertThat(send(ORDERS, "POST", this.path + "/stop?run=" + UUID.randomUUID(), null).field("type"))
			.endsWith(":task-not-running");

		JsonNode stopped = send(ORDERS, "POST", this.path + "/stop?run=" + run, null).json();
		assertThat(stopped.at("/stopped/0/id").asString()).isEqualTo(run.toString());
		assertThat(stopped.path("freeWithinMs").asLong()).isEqualTo(freeWithinMs);
		assertThat(send(ORDERS, "POST", Replica.lease(this.id + "lock", run) + "/renew", null).status()).isEqualTo(410);
		assertThat(acquire("lock", UUID.randomUUID(), Map.of()).status()).isEqualTo(nextRun);
		assertThat(audit().findValuesAsString("change")).containsExactly("TASK_STOP");
	}

	@ParameterizedTest
	@CsvSource({ "POST,/runs", "PUT,/pause", "DELETE,/pause", "POST,/stop", "DELETE,''" })
	void otherCredentialsCannotAct(String method, String action) {
		report("billing", "FAILED");
		// A report in its own name does not give a key another application's task.
		report("orders", "SUCCEEDED");
		for (TestKey key : List.of(ORDERS, BILLING, VIEWER)) {
			assertThat(send(key, method, this.path + action, method.equals("PUT") ? Map.of("reason", "why") : null)
				.status()).isEqualTo(403);
		}
		assertThat(audit()).isEmpty();
	}

	@Test
	void aKeyForOneApplicationNeitherReportsNorAcceptsTheTasksOfAnother() {
		assertThat(poll(ORDERS, "billing", false).status()).isEqualTo(403);
		poll(BILLING, "billing", false);
		CompletableFuture<Answer> requested = replica.sendLater(request(OPERATOR, "POST", this.path + "/runs", null));
		String run = await().until(() -> poll(BILLING, "billing", false).json().at("/requests/0"), JsonNode::isObject)
			.path("run")
			.asString();

		assertThat(accept(ORDERS, run, this.instance).status()).isEqualTo(403);
		assertThat(accept(BILLING, run, this.instance).status()).isEqualTo(204);
		assertThat(requested.join().status()).isEqualTo(202);
	}

	@ParameterizedTest
	@CsvSource({ "task,a/b", "name,", "schedule,", "missedDue,today", "lastDue,today", "periodMs,-1" })
	void anInvalidPollNamesItsField(String field, String value) {
		Map<String, Object> task = new HashMap<>(
				Map.of("task", this.id, "name", "Orders.close", "schedule", "nightly"));
		task.put(field, field.equals("periodMs") ? Long.valueOf(value) : value);
		assertThat(
				send(BILLING, "POST", "/api/v1/task-polls", Map.of("instance", this.instance, "tasks", List.of(task)))
					.field("field"))
			.isEqualTo("tasks[0]." + field);
	}

	private Answer poll(TestKey key, String application, boolean standingBy) {
		return send(key, "POST", "/api/v1/task-polls",
				Map.of("instance", this.instance, "application", application, "standingBy", standingBy, "tasks",
						List.of(Map.of("task", this.id, "name", this.id, "schedule", "nightly"))));
	}

	private Answer accept(TestKey key, String run, UUID instance) {
		return send(key, "POST", "/api/v1/task-requests/" + run + "/acceptance",
				Map.of("instance", instance, "owner", "orders-1", "task", this.id));
	}

	private Answer pause(TestKey key) {
		return send(key, "PUT", this.path + "/pause", Map.of("reason", "migration"));
	}

	private void report(String application, String result) {
		Map<String, Object> run = Map.of("task", this.id, "name", this.id, "application", application, "id",
				UUID.randomUUID(), "result", result, "start", Instant.now());
		assertThat(send(BILLING, "POST", "/api/v1/task-runs", Map.of("runs", List.of(run))).status()).isEqualTo(204);
	}

	/** The lease has the id of its run. */
	private Answer acquire(String lock, UUID run, Map<String, Object> changes) {
		return send(ORDERS, "PUT", Replica.lease(this.id + lock, run),
				Map.of("ttl", "1h", "metadata", announce(run, changes)));
	}

	private Map<String, String> announce(UUID run, Map<String, Object> changes) {
		Map<String, Object> fields = new HashMap<>(
				Map.of("task", this.id, "name", this.id, "application", "orders", "run", run, "announced", true));
		fields.putAll(changes);
		return Map.of("roster.run", JSON.writeValueAsString(fields));
	}

	private JsonNode task() {
		return send(VIEWER, "GET", this.path, null).json();
	}

	private JsonNode audit() {
		return send(OPERATOR, "GET", "/api/v1/audit?lock=" + this.id, null).json().path("records");
	}

	private boolean hasGauge(String name, int value) {
		String line = "roster_tasks_%s{application=\"orders\",id=\"%s\",task=\"%s\"} %d.0".formatted(name, this.id,
				this.id, value);
		return send(VIEWER, "GET", "/actuator/prometheus", null).text().contains(line);
	}

	private static Answer send(TestKey key, String method, String path, @Nullable Object body) {
		return replica.send(request(key, method, path, body));
	}

	private static HttpRequest.Builder request(TestKey key, String method, String path, @Nullable Object body) {
		return replica.request(path)
			.header("Authorization", "Bearer " + key.value())
			.method(method,
					(body != null) ? BodyPublishers.ofString(JSON.writeValueAsString(body)) : BodyPublishers.noBody());
	}

}
