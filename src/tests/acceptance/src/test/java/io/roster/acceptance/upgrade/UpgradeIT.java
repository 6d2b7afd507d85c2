package io.roster.acceptance.upgrade;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.Load;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Replaces each process of an installation with this build, and then with the last
 * release again, while clients of both use the installation.
 */
@Tag("upgrade")
class UpgradeIT {

	private static final Logger log = LoggerFactory.getLogger(UpgradeIT.class);

	/** The answers and locks that each client gets between two restarts. */
	private static final int BETWEEN = 10;

	/** Leaves processor time for the restarts. */
	private static final Duration CALL_PAUSE = Duration.ofMillis(100);

	private static final Duration LOCK_PAUSE = Duration.ofMillis(500);

	private final List<AutoCloseable> open = new ArrayList<>();

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path folder;

	private Build released;

	/** The release, and this build. */
	private List<Build> builds;

	private Build present;

	private Members members;

	/** Registry-server and lock-service in one process, which starts sooner than two. */
	private Replicas servers;

	private Replicas bikes;

	private List<RunningApplication> consumers;

	private interface Restart {

		void with(Build build) throws Exception;

	}

	@BeforeEach
	void install() throws Exception {
		this.released = Build.of(Release.last());
		this.present = Build.present();
		this.builds = List.of(this.released, this.present);
		this.members = open(new Members(Files.createDirectories(this.folder.resolve("members"))));
		for (int id = 1; id <= Members.COUNT; id++) {
			this.members.start(this.released, id);
		}
		this.members.awaitAll();
		startServers();
		this.bikes = replicas("demo-bikesvc", this.builds, "roster.locks.client.urls="
				+ String.join(",", this.servers.urls().stream().map(URI::toString).toList()));
		this.consumers = this.builds.stream().map(this::consumer).toList();
		this.consumers.forEach(RunningApplication::awaitReady);
		awaitBikes((present) -> true);
	}

	/** Starts two servers, because one must answer while the other is replaced. */
	private void startServers() {
		this.servers = replicas("src/server", List.of(this.released, this.released));
		assertThat(this.servers
			.call("/api/v1/locks/" + LockProgram.SHARED, (uri) -> Http.put(uri, "{\"kind\":\"READ_WRITE\"}"))
			.status()).isEqualTo(200);
	}

	private Replicas replicas(String module, List<Build> builds, String... properties) {
		List<String> all = new ArrayList<>(List.of(properties));
		all.add(connectString());
		Replicas replicas = open(new Replicas(module, this.folder, all.toArray(String[]::new)));
		replicas.start(builds);
		return replicas;
	}

	/**
	 * On a busy machine, an instance that has just started may need more than the demo's
	 * five seconds for its first answer. That is no lost request.
	 */
	private RunningApplication consumer(Build build) {
		return open(RunningApplication.launchJar(build.jar("demo-consumer"), FreePorts.next(), this.folder,
				connectString(), "spring.http.clients.read-timeout=50s"));
	}

	private String connectString() {
		return "spring.cloud.zookeeper.connect-string=" + this.members.connectString();
	}

	private <T extends AutoCloseable> T open(T part) {
		this.open.add(part);
		return part;
	}

	@AfterEach
	void close() throws Exception {
		Collections.reverse(this.open);
		for (AutoCloseable part : this.open) {
			part.close();
		}
	}

	@Test
	void noCallFailsDuringARollingUpgradeAndRollback() throws Exception {
		List<LockUser> lockUsers = new ArrayList<>();
		for (Build build : this.builds) {
			lockUsers.add(open(LockUser.start(build, this.folder, LOCK_PAUSE, this.servers.urls())));
		}
		List<Load> loads = loads();
		for (Restart part : Stream.concat(members(), servers()).toList()) {
			replace(part, this.present, loads, lockUsers);
		}
		for (int i = 0; i < this.builds.size(); i++) {
			int number = i;
			Build next = this.builds.get((i + 1) % this.builds.size());
			replace((build) -> restartBikes(build, number), next, loads, lockUsers);
		}
		for (Restart part : Stream.concat(servers(), members()).toList()) {
			replace(part, this.released, loads, lockUsers);
		}
		for (LockUser user : lockUsers) {
			log.info("{} locks were taken and given back", user.turns());
			assertThat(user.failures()).isEmpty();
		}
	}

	private List<Load> loads() {
		String heartbeat = register() + "/heartbeat";
		List<Load> loads = new ArrayList<>();
		this.consumers
			.forEach((consumer) -> loads.add(open(Load.on(() -> Http.get(consumer.uri("/rides")), 1, CALL_PAUSE))));
		loads.add(open(Load.on(() -> this.servers.call("/api/v1/services/bikesvc", Http::get), 1, CALL_PAUSE)));
		loads.add(open(Load.on(() -> this.servers.call(heartbeat, (uri) -> Http.put(uri, "{}")), 1, CALL_PAUSE)));
		return loads;
	}

	private Stream<Restart> members() {
		return IntStream.rangeClosed(1, Members.COUNT).mapToObj((id) -> (build) -> this.members.restart(build, id));
	}

	private Stream<Restart> servers() {
		return IntStream.range(0, this.servers.urls().size())
			.mapToObj((number) -> (build) -> this.servers.restart(build, number));
	}

	private void replace(Restart restart, Build build, List<Load> loads, List<LockUser> lockUsers) throws Exception {
		restart.with(build);
		for (Load load : loads) {
			load.awaitAnswers(BETWEEN);
			assertThat(load.failures()).isEmpty();
		}
		for (LockUser user : lockUsers) {
			user.awaitTurns(BETWEEN);
		}
	}

	/**
	 * Restarts an instance of bikesvc, and waits until all consumers know the new one.
	 * The old one can stay in their lists for some seconds.
	 */
	private void restartBikes(Build build, int number) {
		Set<String> before = bikes(this.consumers.get(0));
		this.bikes.restart(build, number);
		awaitBikes((present) -> !present.equals(before));
	}

	private void awaitBikes(Predicate<Set<String>> expected) {
		this.consumers.forEach((consumer) -> Awaitility.await("all instances of bikesvc")
			.atMost(Duration.ofMinutes(2))
			.until(() -> bikes(consumer), (present) -> present.size() == this.builds.size() && expected.test(present)));
	}

	/** The ids of the instances that a consumer can call. */
	private static Set<String> bikes(RunningApplication consumer) {
		Set<String> ids = new TreeSet<>();
		Http.get(consumer.uri("/servers")).json().path("instances").forEach((instance) -> {
			if (instance.path("status").asString().equals("UP") && !instance.path("suspect").asBoolean()) {
				ids.add(instance.path("id").asString());
			}
		});
		return ids;
	}

	/** Registers an instance over HTTP, and returns its path. */
	private String register() {
		Http.Answer registered = this.servers.call("/api/v1/services/printer/instances",
				(uri) -> Http.post(uri, "{\"address\":\"127.0.0.1\",\"port\":9100,\"ttl\":\"5m\"}"));
		assertThat(registered.status()).as(registered.body()).isEqualTo(201);
		return "/api/v1/services/printer/instances/" + registered.json().path("id").asString();
	}

}
