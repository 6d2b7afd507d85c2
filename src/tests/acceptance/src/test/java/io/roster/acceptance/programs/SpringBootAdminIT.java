package io.roster.acceptance.programs;

import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs Spring Boot Admin with Eureka's client and the manual's properties. Build it
 * first: {@code ./mvnw -f src/tests/test-clients/admin package}.
 */
@Tag("programs")
@TestInstance(Lifecycle.PER_CLASS)
class SpringBootAdminIT {

	private static final String KEY = ApiKeys.random();

	private static final Duration BOUND = Duration.ofMinutes(3);

	private final List<RunningApplication> running = new ArrayList<>();

	private Path folder;

	private LocalEnsemble ensemble;

	private RunningApplication registry;

	private RunningApplication eurekaServer;

	private RunningApplication admin;

	private RunningApplication shop;

	@BeforeAll
	void start(@TempDir Path temporary) throws Exception {
		this.folder = temporary;
		this.ensemble = LocalEnsemble.start(1);
		this.eurekaServer = launch("src/tests/test-clients/eureka-server",
				Stream.of("eureka.client.service-url.defaultZone=http://localhost:${server.port}/eureka/"));
		this.registry = launch("registry-server", ApiKeys.properties(0, "applications", "client", KEY),
				"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
				"roster.eureka.peers=" + this.eurekaServer.uri("/eureka/"));
		this.shop = withStarter("spring.application.name=shop", "server.servlet.context-path=/shop");
		withStarter("spring.application.name=shop", "roster.lane=anna");
		withStarter("spring.application.name=managed", "server.servlet.context-path=/managed",
				"management.server.port=" + FreePorts.next(), "management.server.address=127.0.0.1",
				"management.server.base-path=/admin", "management.endpoints.web.base-path=/manage",
				"management.endpoints.web.path-mapping.health=ping");
		Example example = Example.of("how-to/move-from-eureka.md", "spring.boot.admin")
			.with("CLIENT-KEY", KEY)
			.with("registry-server:8760", "127.0.0.1:" + this.registry.port());
		this.registry.awaitReady();
		// The default interval would add up to 30 seconds to each test.
		this.admin = launch("src/tests/test-clients/admin", example.text().lines(), "spring.application.name=admin",
				"server.address=127.0.0.1", "eureka.instance.hostname=127.0.0.1",
				"eureka.client.registry-fetch-interval-seconds=2")
			.awaitReady();
		this.eurekaServer.awaitReady();
	}

	@AfterAll
	void stop() {
		this.running.forEach(RunningApplication::kill);
		this.ensemble.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "admin", "shop", "managed" })
	void applicationsWithEitherStarterAreUpAndHaveTheirEndpoints(String service) {
		awaitUp(service, 1);
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(shown(service).get(0).path("endpoints").findValuesAsString("id"))
				.contains(service.equals("admin") ? "health" : "serviceregistry"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 10, 60 })
	void allInstancesOfAServiceAreUp(int count) throws Exception {
		try (Backends backends = Backends.start(count)) {
			register("fleet-" + count, backends);
			awaitUp("fleet-" + count, count);
		}
	}

	@Test
	void theExampleLeavesLanesOut() throws Exception {
		awaitCopy("/eureka/vips/shop@anna");
		// A list that has this later service also has the lane.
		try (Backends backends = Backends.start(1)) {
			register("later", backends);
			awaitUp("later", 1);
		}
		awaitUp("shop", 1);
		assertThat(shown("shop@anna")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "/eureka/apps/SHOP", "/eureka/vips/shop", "/eureka/svips/shop" })
	void aEurekaServerGetsTheHealthUrlAndKeepsTheLaneApart(String path) {
		assertThat(awaitCopy(path + "@anna")).hasSize(1);
		assertThat(awaitCopy(path)).containsExactly(this.shop.uri("/shop/actuator/health").toString());
	}

	@Test
	void eurekasStarterRegistersInALaneAndFindsLanesByName() {
		String zone = "http://any:" + KEY + "@127.0.0.1:" + this.registry.port() + "/eureka/";
		RunningApplication laptop = launch("src/tests/test-clients/eureka",
				Stream.of("spring.application.name=shop@bob", "eureka.client.service-url.defaultZone=" + zone,
						"eureka.client.registry-fetch-interval-seconds=2"))
			.awaitReady();
		for (String name : List.of("shop@bob", "shop@anna", "shop")) {
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(get(laptop.uri("/seen/" + name)).json()).as(name).hasSize(1));
		}
		assertThat(get(laptop.uri("/seen/shop")).json().at("/0/port").asInt()).isEqualTo(this.shop.port());
	}

	/** Returns the health URLs that the Eureka server lists, as soon as it has any. */
	private List<String> awaitCopy(String path) {
		return await().atMost(BOUND)
			.until(() -> get(this.eurekaServer.uri(path)), (answer) -> answer.body().contains("healthCheckUrl"))
			.json()
			.findValuesAsString("healthCheckUrl");
	}

	private void awaitUp(String service, int count) {
		await().atMost(BOUND)
			.pollInterval(Duration.ofMillis(500))
			.untilAsserted(() -> assertThat(shown(service)).hasSize(count)
				.allSatisfy((instance) -> assertThat(instance.at("/statusInfo/status").asString()).isEqualTo("UP")));
	}

	private List<JsonNode> shown(String service) {
		return get(this.admin.uri("/instances")).json()
			.valueStream()
			.filter((instance) -> instance.at("/registration/name").asString().equalsIgnoreCase(service))
			.toList();
	}

	private static Http.Answer get(URI uri) {
		return Http.send(HttpRequest.newBuilder(uri).header("Accept", "application/json"));
	}

	private void register(String service, Backends backends) {
		for (int port : backends.ports()) {
			String body = "{\"address\":\"127.0.0.1\",\"ttl\":\"1h\",\"port\":" + port + "}";
			Http.Answer answer = Http
				.send(HttpRequest.newBuilder(this.registry.uri("/api/v1/services/" + service + "/instances"))
					.header("Authorization", "Bearer " + KEY)
					.header("Content-Type", "application/json")
					.POST(HttpRequest.BodyPublishers.ofString(body)));
			assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		}
	}

	private RunningApplication withStarter(String... properties) {
		return launch("src/tests/test-clients/both", Stream.of(properties), "eureka.client.enabled=false",
				"spring.cloud.consul.enabled=false", "spring.cloud.zookeeper.discovery.instance-host=127.0.0.1",
				"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString());
	}

	private RunningApplication launch(String module, Stream<String> properties, String... more) {
		RunningApplication application = RunningApplication.launch(module, FreePorts.next(), this.folder,
				Stream.concat(properties, Stream.of(more)).toArray(String[]::new));
		this.running.add(application);
		return application;
	}

}
