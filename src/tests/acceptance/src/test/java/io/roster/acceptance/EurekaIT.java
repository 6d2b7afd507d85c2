package io.roster.acceptance;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applications that were written for Eureka register at registry-server, after one URL
 * was changed: src/docs/how-to/move-from-eureka.md. Two replicas of registry-server ask
 * for credentials, and a Eureka server is one of their peers.
 */
@Tag("migration")
@TestInstance(Lifecycle.PER_CLASS)
class EurekaIT {

	private static final String KEY = ApiKeys.random();

	private static final Duration BOUND = Duration.ofSeconds(90);

	private final List<AutoCloseable> running = new ArrayList<>();

	private Path folder;

	private LocalEnsemble ensemble;

	private Directory consumer;

	private RunningApplication first;

	private RunningApplication second;

	private RunningApplication eurekaServer;

	private RunningApplication rides;

	@BeforeAll
	void start(@TempDir Path temporary) {
		this.folder = temporary;
		this.ensemble = LocalEnsemble.start(1);
		Coordination coordination = Coordination.connect(this.ensemble.connectString(), Duration.ofSeconds(10));
		this.consumer = Directory.over(coordination.mirror("/servers", MirrorOptions.withData()));
		this.running.addAll(List.of(this.consumer, coordination));
		int eurekaPort = FreePorts.next();
		this.first = registry(FreePorts.next(), eurekaPort).awaitReady();
		this.second = registry(FreePorts.next(), eurekaPort);
		this.eurekaServer = track(RunningApplication.launch("src/tests/test-clients/eureka-server", eurekaPort,
				this.folder, "eureka.client.service-url.defaultZone=" + roster()));
		this.rides = eureka("rides", FreePorts.next(), roster());
		RunningApplication bikes = track(RunningApplication.launch("demo-bikesvc", FreePorts.next(), this.folder,
				"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString()));
		Stream.of(this.second, this.eurekaServer, this.rides, bikes).forEach(RunningApplication::awaitReady);
	}

	private RunningApplication registry(int port, int eurekaPort) {
		return track(
				RunningApplication
					.launch("registry-server", port, this.folder,
							Stream
								.concat(Stream.of("roster.eureka.peers=http://127.0.0.1:" + eurekaPort + "/eureka/"),
										Stream.of(ApiKeys.properties(this.ensemble.connectString(), "operator", KEY,
												URI.create("http://" + RefusingPort.address()))))
								.toArray(String[]::new)));
	}

	/** The replicas of registry-server, as the clients of Eureka name them. */
	private String roster() {
		return Stream.of(this.first, this.second)
			.map((registry) -> "http://any:" + KEY + "@127.0.0.1:" + registry.port() + "/eureka/")
			.collect(Collectors.joining(","));
	}

	private RunningApplication eureka(String name, int port, String zone) {
		return eureka("src/tests/test-clients/eureka", name, port, zone);
	}

	private RunningApplication eureka(String module, String name, int port, String zone, String... more) {
		return track(RunningApplication.launch(module, port, this.folder, Stream
			.concat(Stream.of(more), Stream.of("spring.application.name=" + name,
					"eureka.client.service-url.defaultZone=" + zone, "eureka.client.registry-fetch-interval-seconds=1",
					"eureka.instance.lease-renewal-interval-in-seconds=1",
					"eureka.instance.lease-expiration-duration-in-seconds=8", "eureka.instance.metadata-map.zone=a"))
			.toArray(String[]::new)));
	}

	private RunningApplication track(RunningApplication application) {
		this.running.add(application);
		return application;
	}

	@AfterAll
	void stop() throws Exception {
		for (AutoCloseable each : this.running) {
			each.close();
		}
		this.ensemble.close();
	}

	@Test
	void applicationsOfBothKindsFindEachOther() {
		awaitSeen("bikesvc", 1);
		assertThat(Http.get(this.rides.uri("/call/bikesvc/bikes")).json().path("servedBy").asString())
			.startsWith("bikesvc");
		awaitSeen("rides", 1);
		Awaitility.await("rides in the directory")
			.atMost(BOUND)
			.until(() -> this.consumer.instances("rides").instances().stream().anyMatch(Instance::routable));
		Instance instance = this.consumer.instances("rides").instances().get(0);
		assertThat(instance.routable()).isTrue();
		assertThat(instance.address()).isEqualTo("127.0.0.1");
		assertThat(instance.port()).isEqualTo(this.rides.port());
		assertThat(instance.zone()).isEqualTo("a");
		assertThat(registered("rides").get(0).path("registeredBy").asString()).isEqualTo("eureka");
		Awaitility.await("the health of Eureka's client").atMost(BOUND).untilAsserted(() -> {
			JsonNode health = Http.get(this.rides.uri("/actuator/health")).json();
			assertThat(health.findValue("eureka").path("status").asString()).as(health.toString()).isEqualTo("UP");
		});
	}

	/** The last step but one has Roster's starter beside that of Eureka. */
	@Test
	void applicationsMoveFromAEurekaServerAndBack() {
		int port = FreePorts.next();
		String old = "http://127.0.0.1:" + this.eurekaServer.port() + "/eureka/";
		List<Supplier<RunningApplication>> steps = List.of(() -> eureka("shop", port, old),
				() -> eureka("shop", port, roster()),
				() -> eureka("src/tests/test-clients/both", "shop", port, old, "spring.cloud.consul.enabled=false",
						"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
						"spring.cloud.zookeeper.discovery.instance-host=127.0.0.1"),
				() -> eureka("shop", port, old));
		for (Supplier<RunningApplication> step : steps) {
			RunningApplication shop = step.get().awaitReady();
			awaitSeen("shop", 1);
			assertThat(Http.get(this.rides.uri("/call/shop/port")).body()).isEqualTo(String.valueOf(port));
			Awaitility.await("rides is seen").atMost(BOUND).until(() -> seen(shop, "rides").size() == 1);
			shop.stop();
			awaitSeen("shop", 0);
		}
	}

	@Test
	void anOperatorTakesAnInstanceOutOfService() {
		awaitSeen("rides", 1);
		patch("rides", "DRAINING");
		awaitSeen("rides", 0);
		patch("rides", "UP");
		awaitSeen("rides", 1);
		URI status = this.rides.uri("/actuator/serviceregistry");
		assertThat(Http.post(status, "{\"status\":\"OUT_OF_SERVICE\"}").status()).isEqualTo(200);
		awaitSeen("rides", 0);
		assertThat(Http.get(status).body()).contains("OUT_OF_SERVICE");
		assertThat(Http.post(status, "{\"status\":\"CANCEL_OVERRIDE\"}").status()).isEqualTo(200);
		awaitSeen("rides", 1);
	}

	@Test
	void instancesStayRegisteredWhileAReplicaIsReplaced() {
		awaitSeen("rides", 1);
		String id = registered("rides").get(0).path("id").asString();
		int port = this.first.port();
		this.first.stop();
		awaitSeen("bikesvc", 1);
		this.first = registry(port, this.eurekaServer.port()).awaitReady();
		// It has sent heartbeats to the other replica for longer than its TTL.
		assertThat(registered("rides").get(0).path("id").asString()).isEqualTo(id);
	}

	@Test
	void aResumedInstanceIsListedAgainAndAKilledInstanceIsRemoved() throws Exception {
		String path = "/api/v1/services/visitor/instances";
		for (int port : List.of(9001, 9002)) {
			// If they were missing, the loss of the third would be doubted.
			String other = "{\"address\":\"127.0.0.1\",\"ttl\":\"1h\",\"port\":" + port + "}";
			assertThat(send("POST", path, other).status()).isEqualTo(201);
		}
		RunningApplication visitor = eureka("visitor", FreePorts.next(), roster()).awaitReady();
		awaitSeen("visitor", 3);
		signal(visitor, "STOP");
		awaitSeen("visitor", 2);
		signal(visitor, "CONT");
		awaitSeen("visitor", 3);
		visitor.kill();
		awaitSeen("visitor", 2);
	}

	@Test
	void anInstanceThatReplacesAnotherIsNoticed() {
		String path = "/api/v1/services/replaced/instances";
		String one = "{\"address\":\"127.0.0.1\",\"ttl\":\"1h\",\"port\":9001}";
		String before = send("POST", path, one).json().path("id").asString();
		awaitSeen("replaced", 1);
		assertThat(send("POST", path, one.replace("9001", "9002")).status()).isEqualTo(201);
		assertThat(send("DELETE", path + "/" + before, "").status()).isEqualTo(204);
		Awaitility.await()
			.atMost(BOUND)
			.until(() -> seen("replaced").size() == 1 && seen("replaced").get(0).path("port").asInt() == 9002);
	}

	/** The client reads at the first replica, and the changes are made at the second. */
	@Test
	void aClientFollowsAListOfManyPagesByItsChangesAlone() {
		String path = "/api/v1/services/crowd/instances";
		Map<Integer, String> ids = new HashMap<>();
		IntConsumer add = (port) -> ids.put(port,
				send("POST", path, "{\"address\":\"127.0.0.1\",\"ttl\":\"1h\",\"port\":" + port + "}").json()
					.path("id")
					.asString());
		IntStream.range(9000, 9150).forEach(add);
		try (RunningApplication late = eureka("src/tests/test-clients/eureka", "late", FreePorts.next(), roster(),
				"eureka.client.register-with-eureka=false", "logging.level.com.netflix.discovery.DiscoveryClient=debug")
			.awaitReady()) {
			assertThat(seen(late, "crowd")).hasSize(150);
			// A replica that has just started sends no hash code.
			Awaitility.await()
				.atMost(BOUND)
				.until(() -> Pattern.compile("Got delta update with apps hashcode \\w*UP_")
					.matcher(late.output())
					.find());
			int logged = late.output().length();
			for (int port = 9000; port < 9150; port += 3) {
				add.accept(port + 500);
				assertThat(send("DELETE", path + "/" + ids.remove(port), "").status()).isEqualTo(204);
			}
			Awaitility.await()
				.atMost(BOUND)
				.untilAsserted(
						() -> assertThat(seen(late, "crowd").values()).extracting((each) -> each.path("port").asInt())
							.containsExactlyInAnyOrderElementsOf(ids.keySet()));
			assertThat(late.output().substring(logged)).contains("Got delta update")
				.doesNotContain("hashcodes do not match");
		}
	}

	private static void signal(RunningApplication application, String signal) throws IOException, InterruptedException {
		Process kill = new ProcessBuilder("kill", "-" + signal, String.valueOf(application.pid())).start();
		assertThat(kill.waitFor(30, TimeUnit.SECONDS)).isTrue();
		assertThat(kill.exitValue()).isZero();
	}

	/** What an application of Eureka sees. */
	private JsonNode seen(String service) {
		return seen(this.rides, service);
	}

	private static JsonNode seen(RunningApplication application, String service) {
		return Http.get(application.uri("/seen/" + service)).json();
	}

	private void awaitSeen(String service, int instances) {
		Awaitility.await(instances + " instances of " + service)
			.atMost(BOUND)
			.until(() -> seen(service).size() == instances);
	}

	/** What the other replica knows, as soon as it knows an instance. */
	private JsonNode registered(String service) {
		String path = "/api/v1/services/" + service;
		return Awaitility.await(service + " is registered")
			.atMost(BOUND)
			.until(() -> send("GET", path, "").json().path("instances"), (instances) -> !instances.isEmpty());
	}

	private void patch(String service, String status) {
		String id = registered(service).get(0).path("id").asString();
		assertThat(send("PATCH", "/api/v1/services/" + service + "/instances/" + id, "{\"status\":\"" + status + "\"}")
			.status()).isEqualTo(200);
	}

	private Http.Answer send(String method, String path, String body) {
		return Http.send(HttpRequest.newBuilder(this.second.uri(path))
			.header("Authorization", "Bearer " + KEY)
			.header("Content-Type", "application/json")
			.method(method, HttpRequest.BodyPublishers.ofString(body)));
	}

}
