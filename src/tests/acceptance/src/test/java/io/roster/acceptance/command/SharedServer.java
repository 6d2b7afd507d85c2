package io.roster.acceptance.command;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A {@code roster.jar} with API keys and a ZooKeeper user, and the means to stage its
 * data. In the JSON arguments of its methods, {@code '} stands for {@code "}.
 */
final class SharedServer implements AutoCloseable {

	static final String INSTALLATION = "staging";

	/** A server with API keys fails each health check of a loopback address. */
	static final String FAILED_CHECK = "health check failed: registry-server does not call this address";

	private static final Duration BOUND = Duration.ofMinutes(2);

	private static final String REPORTS = "/roster/reports/0";

	private final String password = UUID.randomUUID().toString();

	/** The viewer has the demo's public key, so that the doctor has something to find. */
	private final Map<String, String> keys = Map.of("ann", ApiKeys.random(), "ben", "rk_demo", "pipeline",
			ApiKeys.random());

	private final Set<String> testedSubcommands = ConcurrentHashMap.newKeySet();

	private final int zooKeeperPort = FreePorts.next();

	private final Path folder;

	private final RunningApplication application;

	private final CuratorFramework zooKeeper;

	SharedServer(Path folder) throws IOException {
		this.folder = folder;
		List<String> properties = new ArrayList<>(
				List.of("roster.installation.name=" + INSTALLATION, "roster.embedded.client-port=" + this.zooKeeperPort,
						"roster.embedded.data-dir=" + folder.resolve("data"), "roster.zookeeper.username=roster",
						"roster.zookeeper.password=" + this.password, "roster.discovery.suspect-grace=1h",
						"roster.access.api-keys[2].applications=checkout"));
		properties.addAll(ApiKeys.properties(0, "ann", "operator", key("ann")).toList());
		properties.addAll(ApiKeys.properties(1, "ben", "viewer", key("ben")).toList());
		properties.addAll(ApiKeys.properties(2, "pipeline", "viewer", key("pipeline")).toList());
		for (String principal : this.keys.keySet()) {
			Files.writeString(keyFile(principal), key(principal));
		}
		this.zooKeeper = newZooKeeperClient();
		this.application = RunningApplication.launch("src/server", FreePorts.next(), folder,
				properties.toArray(String[]::new));
	}

	void awaitReady() {
		this.application.awaitReady();
		this.zooKeeper.start();
		eventually(() -> assertThat(this.zooKeeper.checkExists().forPath(REPORTS)).isNotNull());
	}

	/** Repeats the assertions until they pass, because the server reads from mirrors. */
	static void eventually(ThrowingRunnable assertions) {
		await().atMost(BOUND).pollDelay(Duration.ZERO).pollInSameThread().untilAsserted(assertions);
	}

	/** Returns the command of the operator ann. */
	InProcessCommand command() {
		return commandOf("ann");
	}

	/**
	 * Returns the command with the key of a principal. The options override a developer's
	 * environment variables.
	 * @param principal the operator {@code ann}, the viewer {@code ben}, or
	 * {@code pipeline}, which may configure the application checkout
	 */
	InProcessCommand commandOf(String principal) {
		return new InProcessCommand(
				List.of("--url", url(), "--key-file", keyFile(principal).toString(), "--installation", INSTALLATION),
				"", this.testedSubcommands);
	}

	/** Runs {@code roster lock} as ann, through the start script and the jar. */
	InstalledCommand.Answer lock(String... arguments) throws IOException, InterruptedException {
		InstalledCommand installed = new InstalledCommand(this.folder, this.application.uri(""))
			.with(Map.of("ROSTER_KEY", key("ann"), "ROSTER_INSTALLATION", INSTALLATION, "ROSTER_LOCKS_URL", url()));
		this.testedSubcommands.add("lock");
		return installed.run(Stream.concat(Stream.of("lock"), Stream.of(arguments)).toArray(String[]::new));
	}

	Set<String> testedSubcommands() {
		return Set.copyOf(this.testedSubcommands);
	}

	private String url() {
		return this.application.uri("").toString();
	}

	String connectString() {
		return "127.0.0.1:" + this.zooKeeperPort;
	}

	/** Returns a client with Roster's own ZooKeeper user. This server closes it. */
	CuratorFramework zooKeeper() {
		return this.zooKeeper;
	}

	/** Creates a client with a session of its own. The caller starts and closes it. */
	CuratorFramework newZooKeeperClient() {
		return CuratorFrameworkFactory.builder()
			.connectString(connectString())
			.authorization("digest", ("roster:" + this.password).getBytes(StandardCharsets.UTF_8))
			.retryPolicy(new RetryOneTime(100))
			.build();
	}

	/** Sends a request as ann, which must succeed. */
	JsonNode call(String method, String path, String json) {
		Http.Answer answer = Http.send(HttpRequest.newBuilder(this.application.uri(path))
			.header("Authorization", "Bearer " + key("ann"))
			.header("Content-Type", "application/json")
			.header("Accept", "application/json")
			.method(method, BodyPublishers.ofString(json.replace('\'', '"'))));
		assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isBetween(200, 299);
		return answer.json();
	}

	/** Registers an instance for longer than the tests last, and returns its id. */
	String register(String service, String address, int port) {
		return register(service, "{'address':'%s','port':%d,'ttl':'1h'}".formatted(address, port));
	}

	/** Registers an instance, waits until it is listed, and returns its id. */
	String register(String service, String json) {
		String path = "/api/v1/services/" + service;
		String id = call("POST", path + "/instances", json).path("id").asString();
		eventually(() -> assertThat(call("GET", path, "").path("instances").findValuesAsString("id")).contains(id));
		return id;
	}

	/** Takes a lock, or a place in its queue, and returns the id of the lease. */
	String queue(String lock, String owner) {
		return queue(lock, owner, "EXCLUSIVE", "{}");
	}

	String queue(String lock, String owner, String mode, String metadata) {
		String lease = UUID.randomUUID().toString();
		call("PUT", "/api/v1/locks/%s/leases/%s".formatted(lock, lease),
				"{'owner':'%s','ttl':'1h','wait':'50ms','mode':'%s','metadata':%s}".formatted(owner, mode, metadata));
		return lease;
	}

	/** Writes or replaces a report of an instance on its calls or its configuration. */
	void report(String id, String json) throws Exception {
		write(REPORTS + "/" + id, json);
	}

	/** Writes or replaces an instance's report on the given calls. */
	void reportCalls(String application, String instance, String... calls) throws Exception {
		report(application + "-" + instance, "{'application':'%s','instance':'%s','calls':[%s]}".formatted(application,
				instance, String.join(",", calls)));
	}

	/** Writes or replaces an ephemeral znode. */
	void write(String path, String json) throws Exception {
		this.zooKeeper.create()
			.orSetData()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL)
			.forPath(path, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
	}

	private String key(String principal) {
		return Objects.requireNonNull(this.keys.get(principal));
	}

	private Path keyFile(String principal) {
		return this.folder.resolve(principal + ".key");
	}

	@Override
	public void close() {
		this.zooKeeper.close();
		this.application.close();
	}

}
