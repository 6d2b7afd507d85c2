package io.roster.registry;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

import io.roster.ensemble.LocalEnsemble;
import io.roster.http.stream.EventReader;
import org.apache.zookeeper.ZooDefs.Perms;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("slow")
class OutageTests {

	private static final String CHANGE = """
			{"area":"INSTANCE","action":"CHANGED","path":"/servers/any0000000000","name":"any","detail":"UP","by":"ann"}""";

	private static final String ELECTION = """
			{"epoch":2,"at":"2026-01-01T12:00:00Z","winner":2,"voters":3,"before":{"epoch":1,"leader":3},\
			"candidates":[],"explained":false,"why":""}""";

	@Test
	void theLastListStaysWhileTheEnsembleIsAway() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1); ConfigurableApplicationContext app = start(ensemble)) {
			ApiClient api = client(app);
			try (Nodes nodes = new Nodes(ensemble.connectString());
					EventReader reader = api.stream("/api/v1/services/kept/stream")) {
				reader.next("snapshot");
				nodes.addPersistent("kept", 9001);
				reader.next("added");
			}
			String etag = api.get("/api/v1/services/kept").headers().firstValue("etag").orElseThrow();
			ensemble.stop(1);
			await().atMost(Duration.ofSeconds(30))
				.until(() -> api.json("/api/v1/services/kept").get("stale").asBoolean());
			JsonNode list = api.json("/api/v1/services/kept");
			assertThat(list.get("instances")).hasSize(1);
			assertThat(api.get("/api/v1/services/kept", "If-None-Match", etag).statusCode()).isEqualTo(200);
			// Members are asked at most twice a second: the answer may be of just before.
			await().atMost(Duration.ofSeconds(30)).until(() -> !api.json("/api/v1/ensemble").get("quorum").asBoolean());
			assertThat(api.json("/api/v1/ensemble").get("members").get(0).get("role").asString())
				.isEqualTo("unreachable");
			assertThat(api.get("/actuator/health/liveness").statusCode()).isEqualTo(200);
			assertThat(api.get("/actuator/health/readiness").statusCode()).isEqualTo(200);
			HttpResponse<String> read = api.get("/api/v1/znodes?path=/servers");
			Problems.assertProblem(read, 503, "ensemble-unreachable");
			assertThat(ApiClient.json(read).get("detail").asString()).doesNotContain("change");
			try (EventReader reader = api.stream("/api/v1/services/kept/stream")) {
				assertThat(reader.nextOfAll().data().get("stale").asBoolean()).isTrue();
				assertThat(reader.next("snapshot").data().get("instances")).hasSize(1);
			}
			ensemble.start(1, false);
			await().atMost(Duration.ofSeconds(30))
				.until(() -> !api.json("/api/v1/services/kept").get("stale").asBoolean());
			assertThat(api.json("/api/v1/services/kept").get("instances")).hasSize(1);
		}
	}

	@Test
	void queriesFailUntilTheDirectoryIsLoaded() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1)) {
			ensemble.stop(1);
			try (ConfigurableApplicationContext app = start(ensemble)) {
				ApiClient api = client(app);
				HttpResponse<String> response = api.get("/api/v1/services/any");
				Problems.assertProblem(response, 503, "not-read-yet");
				assertThat(response.headers().firstValue("retry-after")).isPresent();
				Problems.assertProblem(api.get("/api/v1/services"), 503, "not-read-yet");
				Problems.assertProblem(api.get("/api/v1/services/any?revision=1&wait=5m"), 503, "not-read-yet");
				Problems.assertProblem(api.get("/eureka/apps/"), 503, "not-read-yet");
				Problems.assertProblem(api.get("/eureka/apps/delta"), 503, "not-read-yet");
				// Consul's client in Go repeats a question after 500 alone.
				assertThat(api.get("/v1/health/service/any").statusCode()).isEqualTo(500);
				assertThat(api.get("/v1/catalog/services?index=7&wait=1ms").statusCode()).isEqualTo(500);
				assertThat(api.get("/actuator/health/liveness").statusCode()).isEqualTo(200);
				assertThat(api.get("/actuator/health/readiness").statusCode()).isEqualTo(503);
				try (EventReader reader = api.stream("/api/v1/services/any/stream")) {
					assertThat(reader.nextOfAll().data().get("stale").asBoolean()).isTrue();
					ensemble.start(1, false);
					reader.next("snapshot");
				}
				assertThat(api.get("/actuator/health/readiness").statusCode()).isEqualTo(200);
			}
		}
	}

	@Test
	@Tag("variant")
	void anOpenConsoleStreamReceivesTheStoredDataOnceZooKeeperStarts() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1)) {
			try (Nodes nodes = new Nodes(ensemble.connectString())) {
				nodes.write("/roster/changes/change-0000000000", CHANGE);
				nodes.write("/roster/elections/0000000002", ELECTION);
			}
			ensemble.stop(1);
			try (ConfigurableApplicationContext app = start(ensemble);
					EventReader reader = client(app).stream("/api/v1/console/stream")) {
				awaitEvent(reader, "services", (data) -> !data.get("loaded").asBoolean());
				ensemble.start(1, false);
				awaitEvent(reader, "services",
						(data) -> data.get("loaded").asBoolean() && data.get("services").isEmpty());
				awaitEvent(reader, "changes", (data) -> data.get("changes").size() == 1);
				awaitEvent(reader, "elections", (data) -> data.get("elections").size() == 1);
			}
		}
	}

	@Test
	@Tag("variant")
	void anErrorNamesTheZnodeThatWasRefused() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext app = start(ensemble);
				Nodes nodes = new Nodes(ensemble.connectString())) {
			ApiClient api = client(app);
			String instance = "/api/v1/services/any/instances/" + nodes.add("any", 9001);
			await().atMost(Duration.ofSeconds(30))
				.until(() -> api.send("PATCH", instance, "{\"status\":\"DRAINING\"}").statusCode() == 200);
			assertThat(api.send("POST", "/api/v1/znodes", "{\"path\":\"/any\"}").statusCode()).isEqualTo(201);
			HttpResponse<String> stale = api.send("DELETE", "/api/v1/znodes?recursive=true&path=/any", "", "If-Match",
					"7");
			Problems.assertProblem(stale, 412, "stale-version");
			assertThat(ApiClient.json(stale).get("detail").asString()).startsWith("'/any' ");
			nodes.permit("/roster/changes", Perms.READ);
			for (HttpResponse<String> refused : List.of(api.send("PATCH", instance, "{\"status\":\"UP\"}"),
					api.send("PUT", "/api/v1/config/any/price", "{\"value\":\"2.75\"}"),
					api.send("PUT", "/api/v1/znodes?path=/any", "{\"data\":\"x\"}"),
					api.send("DELETE", "/api/v1/znodes?recursive=true&path=/any"))) {
				Problems.assertProblem(refused, 403, "not-permitted");
				assertThat(ApiClient.json(refused).get("detail").asString()).startsWith("'/roster/changes/");
			}
		}
	}

	@Test
	void shutdownEndsOpenStreamsAndLongPolls() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1); ConfigurableApplicationContext app = start(ensemble)) {
			ApiClient api = client(app);
			String revision = api.json("/api/v1/services/any").get("revision").asString();
			try (EventReader reader = api.stream("/api/v1/services/any/stream")) {
				reader.next("snapshot");
				var waiting = api.getLater("/api/v1/services/any?wait=5m&revision=" + revision);
				await().atMost(Duration.ofSeconds(30))
					.until(() -> api.get("/actuator/prometheus").body().contains("roster_streams_open 1.0"));
				await().atMost(Duration.ofSeconds(30))
					.untilAsserted(() -> assertThat(app.getBean("longPolls")).extracting("openPolls")
						.asInstanceOf(InstanceOfAssertFactories.ITERABLE)
						.hasSize(1));
				long begin = System.nanoTime();
				app.close();
				assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(25));
				reader.awaitEnd();
				assertThat(waiting.get().statusCode()).isEqualTo(200);
			}
		}
	}

	private static ConfigurableApplicationContext start(LocalEnsemble ensemble) {
		return new SpringApplicationBuilder(RegistryServerApplication.class).run("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
				"--roster.stream.heartbeat=200ms",
				// It changes how the answers look, and not what they say.
				"--spring.jackson.serialization.indent-output=true");
	}

	private static void awaitEvent(EventReader reader, String name, Predicate<JsonNode> what) {
		await(name).atMost(Duration.ofSeconds(30))
			.until(() -> reader.unread().anyMatch((event) -> event.name().equals(name) && what.test(event.data())));
	}

	private static ApiClient client(ConfigurableApplicationContext app) {
		return new ApiClient(app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
	}

}
