package io.roster.acceptance.faults;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.roster.acceptance.Host;
import io.roster.acceptance.Http;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One replica of registry-server works with ZooKeeper, but cannot do all its work.
 * <p>
 * Each replica resolves host names with a file of its own. The file leads a replica to
 * the instances, or to another loopback address, where calls get no answer.
 */
@Tag("faults")
@EnabledOnOs(OS.LINUX)
class HalfBrokenReplicaIT {

	private static final Duration BOUND = Duration.ofMinutes(3);

	/** So many that each replica almost certainly gets a share. */
	private static final int COUNT = 40;

	private static final String HEALTHY = "127.0.0.1";

	private static final String SILENT = "127.0.0.2";

	private static final String REFUSING = "127.0.0.3";

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final List<AutoCloseable> resources = new ArrayList<>(List.of(this.ensemble));

	@TempDir
	Path folder;

	@AfterEach
	void close() throws Exception {
		for (int i = this.resources.size() - 1; i >= 0; i--) {
			this.resources.get(i).close();
		}
	}

	@Test
	void aReplicaCannotReachTheInstances() throws Exception {
		List<RunningApplication> replicas = List.of(launch(this.ensemble), launch(this.ensemble),
				launch(this.ensemble));
		replicas.forEach(RunningApplication::awaitReady);
		RunningApplication first = replicas.get(0);
		RunningApplication broken = replicas.get(2);
		List<HttpServer> instances = new ArrayList<>();
		for (int i = 0; i < COUNT; i++) {
			instances.add(startInstance(first));
		}
		await().until(() -> countUp(first) == COUNT);

		resolveInstancesTo(broken.port(), SILENT);
		await().until(() -> isNamed(broken, first) && countUp(first) == COUNT);
		for (RunningApplication replica : replicas) {
			assertThat(isNamed(broken, replica)).isTrue();
		}
		instances.remove(0).stop(0);
		await().until(() -> countUp(first) == COUNT - 1);
		resolveInstancesTo(broken.port(), HEALTHY);
		awaitOnlyOneFailedInstance(replicas);

		resolveInstancesTo(broken.port(), REFUSING);
		await().until(() -> isNamed(broken, first) && countUp(first) == COUNT - 1);
		resolveInstancesTo(broken.port(), HEALTHY);
		awaitOnlyOneFailedInstance(replicas);

		instances.forEach((instance) -> instance.stop(0));
		await().failFast(() -> !Http.get(first.uri("/api/v1/checks")).json().path("unreachable").isEmpty())
			.until(() -> countUp(first) == 0);
	}

	@Test
	void onlyOneReplicaHasTheImports() throws Exception {
		LocalEnsemble westEnsemble = track(LocalEnsemble.start(1));
		RunningApplication west = launch(westEnsemble);
		String[] imports = { "roster.imports[0].url=" + west.uri(""), "roster.imports[0].services=*",
				"roster.imports[1].url=" + west.uri(""), "roster.imports[1].services=*",
				"roster.imports[1].reserve=west" };
		RunningApplication without = launch(this.ensemble);
		RunningApplication with = launch(this.ensemble, imports);
		Stream.of(west, without, with).forEach(RunningApplication::awaitReady);
		IntStream.range(0, COUNT).forEach((number) -> registerService(west, "service-" + number));
		await().until(() -> countServicesUp(without) == COUNT && countReserves(with) == COUNT);
		awaitQuiet(List.of(with, without));

		without.stop();
		RunningApplication updated = launch(this.ensemble, imports);
		await().failFast(() -> countServicesUp(with) < COUNT)
			.until(() -> Http.get(updated.uri("/actuator/health/readiness")).is(200));
		with.stop();
		assertThat(countServicesUp(updated)).isEqualTo(COUNT);
		registerService(west, "new");
		await().failFast(() -> countServicesUp(updated) < COUNT).until(() -> countReserves(updated) == COUNT + 1);
		awaitQuiet(List.of(updated));
	}

	/** Another Roster takes the place of the agent. */
	@Test
	void onlyOneReplicaHasTheConsulAgent() throws Exception {
		RunningApplication agent = launch(track(LocalEnsemble.start(1)));
		List<RunningApplication> replicas = List.of(launch(this.ensemble), launch(this.ensemble),
				launch(this.ensemble, "roster.consul.peer=" + agent.uri("")));
		replicas.forEach(RunningApplication::awaitReady);
		// A real Consul lists its own servers.
		registerService(agent.awaitReady(), "consul");
		registerService(agent, "theirs");
		registerService(replicas.get(0), "ours");
		await().until(() -> Http.get(replicas.get(0).uri("/v1/health/service/theirs")).json().size() == 1);
		await().until(() -> Http.get(agent.uri("/v1/health/service/ours")).json().size() == 1);
		awaitQuiet(replicas);
	}

	private RunningApplication launch(LocalEnsemble zooKeeper, String... properties) throws IOException {
		int port = FreePorts.next();
		Path names = resolveInstancesTo(port, HEALTHY);
		Host host = new Host(HEALTHY,
				List.of("env", "JDK_JAVA_OPTIONS=-Dsun.net.inetaddr.ttl=0 -Djdk.net.hosts.file=" + names));
		List<String> all = new ArrayList<>(List.of(properties));
		all.add("spring.cloud.zookeeper.connect-string=" + zooKeeper.connectString());
		return track(RunningApplication.launch("src/server", host, port, this.folder, all.toArray(String[]::new)));
	}

	private Path resolveInstancesTo(int replicaPort, String address) throws IOException {
		Path draft = Files.writeString(this.folder.resolve("hosts"),
				"127.0.0.1 localhost %s%n%s maps.test%n".formatted(InetAddress.getLocalHost().getHostName(), address));
		return Files.move(draft, this.folder.resolve("hosts-" + replicaPort), StandardCopyOption.ATOMIC_MOVE);
	}

	private HttpServer startInstance(RunningApplication registry) throws IOException {
		int port = FreePorts.next();
		HttpServer server = HttpServer.create(new InetSocketAddress(HEALTHY, port), 0);
		server.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(200, -1);
			exchange.close();
		});
		server.start();
		this.resources.add(() -> server.stop(0));
		track(new ServerSocket(port, 1, InetAddress.getByName(SILENT)));
		Http.Answer answer = Http.post(registry.uri("/api/v1/services/maps/instances"),
				"{\"address\":\"maps.test\",\"port\":%d,\"check\":{\"http\":\"/\",\"interval\":\"2s\"}}"
					.formatted(port));
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		return server;
	}

	private static void registerService(RunningApplication registry, String service) {
		Http.Answer answer = Http.post(registry.uri("/api/v1/services/" + service + "/instances"),
				"{\"address\":\"127.0.0.1\",\"port\":9001,\"ttl\":\"1h\"}");
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
	}

	private static int countUp(RunningApplication replica) {
		return Http.get(replica.uri("/api/v1/services")).json().at("/services/0/up").asInt(0);
	}

	private static long countServicesUp(RunningApplication replica) {
		return Http.get(replica.uri("/api/v1/services"))
			.json()
			.path("services")
			.valueStream()
			.filter((service) -> service.path("up").asInt(0) > 0)
			.count();
	}

	private static int countReserves(RunningApplication replica) {
		return Http.get(replica.uri("/api/v1/reserves")).json().at("/centres/0/services").size();
	}

	private boolean isNamed(RunningApplication broken, RunningApplication asked) throws Exception {
		InstalledCommand.Answer status = status(asked);
		return status.code() == 1 && status.output().contains(":" + broken.port() + " cannot reach");
	}

	private void awaitQuiet(List<RunningApplication> replicas) {
		for (RunningApplication replica : replicas) {
			await().untilAsserted(() -> assertThat(status(replica).output()).contains("All is well."));
		}
	}

	private void awaitOnlyOneFailedInstance(List<RunningApplication> replicas) {
		for (RunningApplication replica : replicas) {
			await().untilAsserted(() -> {
				InstalledCommand.Answer status = status(replica);
				assertThat(status.output().lines()).filteredOn((line) -> line.startsWith("!"))
					.singleElement()
					.asString()
					.contains("1 of " + COUNT + " instances fails its health check");
				assertThat(status.code()).as(status.output()).isZero();
			});
		}
	}

	private InstalledCommand.Answer status(RunningApplication replica) throws Exception {
		return new InstalledCommand(this.folder, replica.uri("")).run("status");
	}

	private <T extends AutoCloseable> T track(T resource) {
		this.resources.add(resource);
		return resource;
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(BOUND).pollInterval(Duration.ofSeconds(1));
	}

}
