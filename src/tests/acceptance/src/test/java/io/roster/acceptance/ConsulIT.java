package io.roster.acceptance;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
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
 * Applications that were written for Consul register at registry-server, which is where
 * their agent was: src/docs/how-to/move-from-consul.md. Two replicas of registry-server
 * ask for credentials.
 */
@Tag("migration")
@TestInstance(Lifecycle.PER_CLASS)
class ConsulIT {

	private static final String KEY = ApiKeys.random();

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final List<AutoCloseable> running = new ArrayList<>();

	private final int agentPort = FreePorts.next();

	private Path folder;

	private LocalEnsemble ensemble;

	private Directory consumer;

	/** The port of the Consul server. */
	private int consulServer;

	private RunningApplication first;

	private RunningApplication second;

	private RunningApplication rides;

	@BeforeAll
	void start(@TempDir Path temporary) throws IOException {
		this.folder = temporary;
		this.ensemble = LocalEnsemble.start(1);
		Coordination coordination = Coordination.connect(this.ensemble.connectString(), Duration.ofSeconds(10));
		this.consumer = Directory.over(coordination.mirror("/servers", MirrorOptions.withData()));
		this.running.addAll(List.of(this.consumer, coordination));
		this.consulServer = startConsul();
		this.first = registry(FreePorts.next(), "roster.consul.port=" + this.agentPort).awaitReady();
		this.second = registry(FreePorts.next());
		// Its health is checked by HTTP, as by default, and does not depend on the
		// registry.
		this.rides = consul("rides", this.agentPort,
				"spring.cloud.consul.discovery.health-check-path=/actuator/health/readiness");
		RunningApplication bikes = track(RunningApplication.launch("demo-bikesvc", FreePorts.next(), this.folder,
				"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString()));
		Stream.of(this.second, this.rides, bikes).forEach(RunningApplication::awaitReady);
		URI services = URI.create("http://127.0.0.1:" + this.consulServer + "/v1/catalog/services");
		Awaitility.await("Consul").atMost(BOUND).until(() -> Http.get(services).is(200));
	}

	/** Without {@code -Dconsul.program}, another Roster stands for the Consul server. */
	private int startConsul() throws IOException {
		int port = FreePorts.next();
		String program = System.getProperty("consul.program", "");
		if (program.isEmpty()) {
			RunningApplication other = track(RunningApplication.launch("registry-server", port, this.folder,
					"roster.embedded.client-port=" + FreePorts.next(),
					"roster.embedded.data-dir=" + this.folder.resolve("other"),
					"roster.console.lock-service=http://" + RefusingPort.address()));
			// Each Consul server lists itself.
			assertThat(Http.put(other.awaitReady().uri("/v1/agent/service/register"), "{\"Name\":\"consul\"}").status())
				.isEqualTo(200);
			return port;
		}
		Process consul = new ProcessBuilder(program, "agent", "-dev", "-bind=127.0.0.1", "-client=127.0.0.1",
				"-http-port=" + port, "-server-port=" + FreePorts.next(), "-serf-lan-port=" + FreePorts.next(),
				"-serf-wan-port=-1", "-dns-port=-1", "-grpc-port=-1")
			.redirectErrorStream(true)
			.redirectOutput(this.folder.resolve("consul.log").toFile())
			.start();
		this.running.add(() -> consul.destroyForcibly().waitFor());
		return port;
	}

	private RunningApplication registry(int port, String... more) {
		List<String> properties = new ArrayList<>(List.of(more));
		properties.add("roster.consul.peer=http://127.0.0.1:" + this.consulServer);
		properties.add("roster.checks.allow-loopback=true");
		properties.addAll(List.of(ApiKeys.properties(this.ensemble.connectString(), "operator", KEY,
				URI.create("http://" + RefusingPort.address()))));
		return track(
				RunningApplication.launch("registry-server", port, this.folder, properties.toArray(String[]::new)));
	}

	private RunningApplication consul(String name, int registry, String... more) {
		return consul(name, FreePorts.next(), registry, more);
	}

	private RunningApplication consul(String name, int port, int registry, String... more) {
		return consul("src/tests/test-clients/consul", name, port, registry, more);
	}

	private RunningApplication consul(String module, String name, int port, int registry, String... more) {
		return track(RunningApplication.launch(module, port, this.folder, Stream
			.concat(Stream.of(more),
					Stream.of("spring.application.name=" + name, "spring.cloud.consul.port=" + registry,
							"spring.cloud.consul.discovery.acl-token=" + KEY,
							"spring.cloud.consul.discovery.query-passing=true",
							"spring.cloud.consul.discovery.health-check-interval=1s",
							"spring.cloud.consul.discovery.tags=blue", "spring.cloud.consul.discovery.metadata.zone=a"))
			.toArray(String[]::new)));
	}

	/** An application that sends heartbeats. */
	private RunningApplication withHeartbeats(String name) {
		return consul(name, this.second.port(), "spring.cloud.consul.discovery.heartbeat.enabled=true",
				"spring.cloud.consul.discovery.heartbeat.ttl=3s")
			.awaitReady();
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
		assertThat(instance.port()).isEqualTo(this.rides.port());
		assertThat(instance.zone()).isEqualTo("a");
		assertThat(instance.metadata()).containsEntry("tags", "blue");
		assertThat(awaitRegistered("rides", 1).get(0).path("registeredBy").asString()).isEqualTo("consul");
	}

	@Test
	void aKilledInstanceIsRemovedAndFoundAgainAfterARestart() {
		RunningApplication shop = consul("shop", this.agentPort).awaitReady();
		awaitSeen("shop", 1);
		shop.kill();
		awaitSeen("shop", 0);
		RunningApplication again = consul("shop", shop.port(), this.agentPort).awaitReady();
		awaitSeen("shop", 1);
		awaitRegistered("shop", 1);
		again.stop();
		awaitSeen("shop", 0);
		awaitRegistered("shop", 0);
	}

	@Test
	void heartbeatsBringAnApplicationBackThatWasSuspended() throws IOException {
		RunningApplication visitor = withHeartbeats("visitor");
		awaitSeen("visitor", 1);
		Command.suspend(visitor.pid(), () -> awaitSeen("visitor", 0));
		awaitSeen("visitor", 1);
		visitor.stop();
		awaitSeen("visitor", 0);
	}

	@Test
	void anOperatorTakesAnInstanceOutOfService() {
		awaitSeen("rides", 1);
		String id = awaitRegistered("rides", 1).get(0).path("id").asString();
		for (String status : List.of("DRAINING", "UP")) {
			assertThat(
					send("PATCH", "/api/v1/services/rides/instances/" + id, "{\"status\":\"" + status + "\"}").status())
				.isEqualTo(200);
			awaitSeen("rides", status.equals("UP") ? 1 : 0);
		}
		URI status = this.rides.uri("/actuator/serviceregistry");
		assertThat(Http.post(status, "{\"status\":\"OUT_OF_SERVICE\"}").status()).isEqualTo(200);
		awaitSeen("rides", 0);
		assertThat(Http.post(status, "{\"status\":\"UP\"}").status()).isEqualTo(200);
		awaitSeen("rides", 1);
	}

	@Test
	void instancesStayRegisteredWhileAReplicaIsReplaced() {
		awaitSeen("rides", 1);
		String id = awaitRegistered("rides", 1).get(0).path("id").asString();
		int port = this.first.port();
		this.first.stop();
		// The other replica checks by now.
		RunningApplication shop = withHeartbeats("late-shop");
		Awaitility.await("rides stays").atMost(BOUND).until(() -> Http.get(shop.uri("/seen/rides")).json().size() == 1);
		shop.stop();
		this.first = registry(port, "roster.consul.port=" + this.agentPort).awaitReady();
		awaitSeen("bikesvc", 1);
		awaitSeen("rides", 1);
		assertThat(awaitRegistered("rides", 1).get(0).path("id").asString()).isEqualTo(id);
	}

	/** The last step but one has Roster's starter beside that of Consul. */
	@Test
	void applicationsMoveFromAConsulServerAndBack() {
		// Load balancers remember the list for a while.
		int port = FreePorts.next();
		int old = this.consulServer;
		List<Supplier<RunningApplication>> steps = List.of(() -> consul("mover", port, old),
				() -> consul("mover", port, this.second.port()),
				() -> consul("src/tests/test-clients/both", "mover", port, old, "eureka.client.enabled=false",
						"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
						"spring.cloud.zookeeper.discovery.instance-host=127.0.0.1"),
				() -> consul("mover", port, old));
		for (Supplier<RunningApplication> step : steps) {
			RunningApplication mover = step.get().awaitReady();
			awaitSeen("mover", 1);
			assertThat(Http.get(this.rides.uri("/call/mover/port")).body()).isEqualTo(String.valueOf(port));
			Awaitility.await("rides and bikesvc are seen")
				.atMost(BOUND)
				.until(() -> Http.get(mover.uri("/seen/rides")).json().size() == 1
						&& Http.get(mover.uri("/seen/bikesvc")).json().size() == 1);
			mover.stop();
			awaitSeen("mover", 0);
		}
	}

	/** What an application of Consul sees. */
	private void awaitSeen(String service, int instances) {
		Awaitility.await(instances + " instances of " + service).atMost(BOUND).until(() -> {
			Http.Answer seen = Http.get(this.rides.uri("/seen/" + service));
			return seen.is(200) && seen.json().size() == instances;
		});
	}

	/** What the other replica knows, as soon as it knows so many instances. */
	private JsonNode awaitRegistered(String service, int instances) {
		return Awaitility.await(instances + " registered instances of " + service)
			.atMost(BOUND)
			.until(() -> registered(service), (registered) -> registered.size() == instances);
	}

	private JsonNode registered(String service) {
		return send("GET", "/api/v1/services/" + service, "").json().path("instances");
	}

	private Http.Answer send(String method, String path, String body) {
		return Http.send(HttpRequest.newBuilder(this.second.uri(path))
			.header("Authorization", "Bearer " + KEY)
			.header("Content-Type", "application/json")
			.method(method, HttpRequest.BodyPublishers.ofString(body)));
	}

}
