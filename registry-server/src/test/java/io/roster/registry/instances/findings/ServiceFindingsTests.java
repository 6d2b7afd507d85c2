package io.roster.registry.instances.findings;

import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpServer;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import io.roster.registry.instances.history.InstanceHistory;
import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.Findings;
import io.roster.registry.shared.findings.FindingsView;
import io.roster.registry.shared.findings.Level;
import io.roster.registry.shared.findings.PartReport;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.details.JsonInstanceSerializer;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;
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
	void aPartThatCannotBeReadIsAFinding() {
		FindingSource broken = new FindingSource() {

			@Override
			public String question() {
				return "Whether the tide is high";
			}

			@Override
			public void inspect(PartReport report, @Nullable String authorization) {
				throw new IllegalStateException("no gauge");
			}

		};
		Findings findings = app.getBean(Findings.class);
		FindingsView view = findings.merge(List.of(findings.inspect(broken, null).join()));
		assertThat(view.incomplete()).isTrue();
		assertThat(view.findings()).singleElement().satisfies((finding) -> {
			assertThat(finding.level()).isEqualTo(Level.WARNING);
			assertThat(finding.text()).startsWith("Whether the tide is high is unknown: ").endsWith("no gauge");
		});
	}

	@Test
	void recentEventsAreReadAgainAfterAChangeAndWhenTheOldestExpires() throws Exception {
		InstanceHistory history = app.getBean(InstanceHistory.class);
		RecentEvents before = new RecentEvents(history, Instant.now());
		register("recent", "1h");
		await().until(() -> history.recent(100).stream().anyMatch((event) -> event.service().equals("recent")));
		assertThat(before.isCurrent(history, Instant.now())).isFalse();
		await().untilAsserted(() -> {
			Instant now = Instant.now();
			RecentEvents events = new RecentEvents(history, now);
			assertThat(events.isCurrent(history, now.plus(Timeline.LENGTH))).isFalse();
			assertThat(events.isCurrent(history, now.plusSeconds(60))).isTrue();
		});
	}

	@Test
	void failedChecksAreAFindingAndTheirEventsKeepTheReason() throws Exception {
		for (int i = 1; i <= 4; i++) {
			put("/v1/agent/service/register", """
					{"ID":"search-%1$d","Name":"search","Address":"10.0.0.%1$d","Port":80,
					"Check":{"CheckID":"check-%1$d","TTL":"1h","Status":"passing"}}""".formatted(i));
		}
		put("/v1/agent/service/maintenance/search-4?enable=true&reason=upgrade", "");
		for (int i : List.of(1, 2, 4)) {
			put("/v1/agent/check/fail/check-" + i, "");
		}
		await().untilAsserted(() -> {
			assertThat(findingsOf("search")).singleElement()
				.extracting(ServiceFindingsTests::describe)
				.isEqualTo("WARNING: 2 down, 0 died, 1 up, CHECK_FAILED");
			assertThat(api.json("/api/v1/findings").get("findings"))
				.filteredOn((finding) -> finding.get("subject").asString().equals("search"))
				.map((finding) -> finding.get("level").asString() + " " + finding.get("text").asString())
				.satisfiesExactly(
						(text) -> assertThat(text)
							.startsWith("WARNING search: 2 of 4 instances fail their health check"),
						(text) -> assertThat(text).startsWith("PLANNED search 10.0.0.4:80 is OUT_OF_SERVICE since"));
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

	@Test
	@Tag("slow")
	void aDepartureIsADeathOnlyIfTheClientAnnouncesItsStops() throws Exception {
		register("plain", "1h");
		register("starter", "1h");
		try (CuratorFramework client = CuratorFrameworkFactory.newClient(ensemble.connectString(),
				new RetryOneTime(100))) {
			client.start();
			byte[] plain = new JsonInstanceSerializer<>(ZookeeperInstance.class)
				.serialize(ServiceInstance.<ZookeeperInstance>builder()
					.name("plain")
					.address("10.0.1.1")
					.port(80)
					.payload(new ZookeeperInstance("plain", "plain", Map.of()))
					.build());
			client.create()
				.creatingParentsIfNeeded()
				.withMode(CreateMode.EPHEMERAL)
				.forPath("/services/plain/one", plain);
			client.create()
				.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
				.forPath("/servers/starter",
						InstanceFormat.write("starter", "one", Instant.now(), InstanceData.at("10.0.1.2", 80)));
			for (String service : List.of("plain", "starter")) {
				await().until(() -> api.json("/api/v1/events?service=" + service).get("events").size() == 2);
			}
		}
		awaitFinding("plain", "NOTICE: 0 down, 0 died, 1 up, LEFT");
		awaitFinding("starter", "WARNING: 0 down, 1 died, 1 up, DIED");
		assertThat(scrape()).contains("roster_services_degraded{service=\"plain\"} 0.0");
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void aReplacedInstanceCountsOnlyWhileItAnswers() throws Exception {
		register("orders", "1h");
		AtomicInteger status = new AtomicInteger(200);
		HttpServer instance = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		instance.createContext("/health", (exchange) -> {
			exchange.sendResponseHeaders(status.get(), -1);
			exchange.close();
		});
		instance.start();
		try {
			api.send("POST", "/api/v1/services/orders/instances", """
					{"address":"127.0.0.1","port":%d,"check":{"http":"/health","interval":"1s"}}"""
				.formatted(instance.getAddress().getPort()));
			await().until(() -> api.json("/api/v1/events?service=orders")
				.findValuesAsString("status")
				.equals(List.of("UP", "OUT_OF_SERVICE", "UP")));
			status.set(503);
			awaitFinding("orders", "WARNING: 1 down, 0 died, 1 up, CHECK_FAILED");
			api.send("POST", "/api/v1/services/orders/instances",
					"{\"address\":\"10.0.1.3\",\"port\":80,\"ttl\":\"1h\"}");
			awaitFinding("orders", "WARNING: 1 down, 0 died, 2 up, CHECK_FAILED");
		}
		finally {
			instance.stop(0);
		}
		awaitFinding("orders", "NOTICE: 0 down, 0 died, 2 up, REPLACED");
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void aReplicaThatIsCutOffPublishesNoMeters() throws Exception {
		register("tickets", "1h");
		String series = "roster_services_down{service=\"tickets\"}";
		await().untilAsserted(() -> assertThat(scrape()).contains(series));
		int member = ensemble.memberIds().get(0);
		ensemble.stop(member);
		try {
			await().untilAsserted(
					() -> assertThat(scrape()).doesNotContain("roster_services_down{", "roster_services_degraded{"));
		}
		finally {
			ensemble.start(member, false);
		}
		await().untilAsserted(() -> assertThat(scrape()).contains(series));
	}

	private static void awaitFinding(String service, String description) {
		await().untilAsserted(() -> assertThat(findingsOf(service)).extracting(ServiceFindingsTests::describe)
			.containsExactly(description));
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
