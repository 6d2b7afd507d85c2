package io.roster.registry.instances.findings;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class ServiceFindingsTests {

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private static ConfigurableApplicationContext app;

	private static ApiClient api;

	@BeforeAll
	static void start() {
		app = new SpringApplicationBuilder(RegistryServerApplication.class).run("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + ensemble.connectString());
		api = new ApiClient(app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
		await().until(() -> api.send("GET", "/api/v1/service-findings").statusCode() == 200);
	}

	@AfterAll
	static void stop() {
		app.close();
		ensemble.close();
	}

	@Test
	void failedChecksAreAFindingAndTheirEventsKeepTheReason() throws Exception {
		for (int i = 1; i <= 4; i++) {
			put("/v1/agent/service/register", """
					{"ID":"search-%1$d","Name":"search","Address":"10.0.0.%1$d","Port":80,
					"Check":{"CheckID":"check-%1$d","TTL":"1h","Status":"passing"}}""".formatted(i));
		}
		put("/v1/agent/service/maintenance/search-4?enable=true", "");
		for (int i : List.of(1, 2, 4)) {
			put("/v1/agent/check/fail/check-" + i, "");
		}
		await().untilAsserted(() -> {
			assertThat(findingsOf("search")).singleElement()
				.extracting(ServiceFindingsTests::describe)
				.isEqualTo("WARNING: 2 down, 0 died, 1 up, CHECK_FAILED");
			assertThat(scrape()).contains("roster_services_degraded{service=\"search\"} 0.66",
					"roster_services_down{service=\"search\"} 0.0");
			assertThat(reasonsOfEvents("search")).hasSize(2);
		});

		for (int i : List.of(1, 2)) {
			put("/v1/agent/check/pass/check-" + i, "");
		}
		await().untilAsserted(() -> {
			assertThat(findingsOf("search")).isEmpty();
			assertThat(scrape()).contains("roster_services_degraded{service=\"search\"} 0.0");
		});
		assertThat(reasonsOfEvents("search")).containsExactly("reported by the instance", "reported by the instance");
	}

	@Test
	@Tag("slow")
	void aServiceWhoseInstancesHaveDiedKeepsItsMeterUntilItIsBack() throws Exception {
		register("basket", "1s");
		register("basket@anna", "1s");
		await().untilAsserted(() -> {
			assertThat(findingsOf("basket")).singleElement()
				.extracting(ServiceFindingsTests::describe)
				.isEqualTo("CRITICAL: 0 down, 1 died, 0 up, DIED");
			assertThat(scrape()).contains("roster_services_down{service=\"basket\"} 1.0");
			assertThat(api.json("/api/v1/events?service=basket@anna").get("events")).hasSize(2);
		});
		assertThat(findingsOf("basket@anna")).isEmpty();

		register("basket", "1h");
		await().untilAsserted(() -> {
			assertThat(findingsOf("basket")).isEmpty();
			assertThat(scrape()).contains("roster_services_down{service=\"basket\"} 0.0");
		});
	}

	private static void register(String service, String ttl) throws Exception {
		HttpResponse<String> created = api.send("POST", "/api/v1/services/" + service + "/instances",
				"{\"address\":\"10.0.0.9\",\"port\":80,\"ttl\":\"" + ttl + "\"}");
		assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
	}

	private static void put(String path, String body) throws Exception {
		HttpResponse<String> answer = api.send("PUT", path, body);
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
	}

	private static List<JsonNode> findingsOf(String service) throws Exception {
		return api.json("/api/v1/service-findings")
			.get("findings")
			.valueStream()
			.filter((finding) -> finding.get("service").asString().equals(service))
			.toList();
	}

	private static String describe(JsonNode finding) {
		return "%s: %s down, %s died, %s up, %s".formatted(finding.get("level").asString(), finding.get("down"),
				finding.get("died"), finding.get("up"), finding.at("/reason/cause").asString(""));
	}

	private static List<String> reasonsOfEvents(String service) throws Exception {
		return api.json("/api/v1/events?service=" + service)
			.get("events")
			.valueStream()
			.filter((event) -> event.hasNonNull("reason"))
			.map((event) -> event.at("/reason/detail").asString())
			.toList();
	}

	private static String scrape() throws Exception {
		return api.send("GET", "/actuator/prometheus").body();
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(30));
	}

}
