package io.roster.acceptance.command;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.Repository;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/**
 * A command exits with 0 only if what was asked is true afterwards. One of the two
 * servers loses ZooKeeper, and keeps the earlier value of a property that changes.
 */
@Tag("installed-command")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class ExitCodesIT {

	private static final Duration BOUND = Duration.ofMinutes(2);

	private static final String SIZE = "/config/shop/size";

	private static final String PASSWORD = UUID.randomUUID().toString();

	private final String operator = ApiKeys.random();

	private final String viewer = ApiKeys.random();

	private final int zooKeeperPort = FreePorts.next();

	private Path folder;

	private TcpProxy link;

	private RunningApplication healthy;

	private RunningApplication cutOff;

	private InstalledCommand roster;

	private String instance;

	private String lease = UUID.randomUUID().toString();

	@BeforeAll
	void start(@TempDir Path temporary) throws Exception {
		this.folder = temporary;
		this.link = new TcpProxy("127.0.0.1:" + this.zooKeeperPort);
		this.healthy = launch("roster.embedded.client-port=" + this.zooKeeperPort,
				"roster.embedded.data-dir=" + temporary.resolve("data"));
		this.cutOff = launch("spring.cloud.zookeeper.connect-string=" + this.link.connectString());
		this.roster = new InstalledCommand(temporary, this.healthy.uri(""))
			.with(Map.of("ROSTER_KEY", this.operator, "ROSTER_CACHE", temporary.resolve("cache").toString()));
		this.roster.output("--prepare");
		this.healthy.awaitReady();
		this.cutOff.awaitReady();
		this.instance = "/services/maps/instances/" + register("10.0.0.1");
		register("10.0.0.2");
		set(SIZE, "10MB");
		await().atMost(BOUND)
			.until(() -> call(this.cutOff, "GET", "/config/shop", "").body().contains("\"10MB\"")
					&& call(this.cutOff, "GET", "/services/maps", "").body().contains("10.0.0.2")
					&& call(this.cutOff, "GET", "/service-findings", "").is(200)
					&& call(this.healthy, "GET", "/service-findings", "").is(200)
					&& call(this.cutOff, "GET", "/changes", "").is(200)
					&& read("/ensemble").contains("\"quorum\":true"));
	}

	private RunningApplication launch(String... properties) {
		return RunningApplication.launch("src/server", FreePorts.next(), this.folder,
				Stream
					.of(Stream.of(properties), ApiKeys.properties(0, "ann", "operator", this.operator),
							ApiKeys.properties(1, "ben", "viewer", this.viewer),
							Stream.of("roster.zookeeper.username=roster", "roster.zookeeper.password=" + PASSWORD))
					.flatMap((some) -> some)
					.toArray(String[]::new));
	}

	@AfterAll
	void stop() {
		this.cutOff.close();
		this.healthy.close();
		this.link.close();
	}

	/** The server does not know yet that it has lost ZooKeeper. */
	@Test
	@Order(1)
	void aValueIsStaleAsSoonAsZooKeeperIsSilent() {
		this.link.keepAnswers();
		set(SIZE, "20MB");
		assertThat(call(this.cutOff, "GET", "/config/shop", "").body()).contains("\"10MB\"", "\"stale\":true");
	}

	/** The table finds that {@code status} has no alarm after this. */
	@Test
	@Order(2)
	void theInstanceOfHelmTestLeavesWhileDrained() throws Exception {
		String script = Files.readString(Repository.root().resolve("helm/roster/templates/tests/registration.yaml"));
		try (CuratorFramework client = CuratorFrameworkFactory.builder()
			.connectString("127.0.0.1:" + this.zooKeeperPort)
			.authorization("digest", ("roster:" + PASSWORD).getBytes(StandardCharsets.UTF_8))
			.retryPolicy(new RetryOneTime(100))
			.build()) {
			client.start();
			String path = client.create()
				.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
				.forPath("/servers/helm-test-1", "10.0.0.1:9001".getBytes(StandardCharsets.UTF_8));
			await().atMost(BOUND).until(() -> read("/services/helm-test-1").contains("10.0.0.1"));
			for (var set : Pattern.compile("(?m)^echo \"set \\S+\" '(.*)'").matcher(script).results().toList()) {
				client.setData().forPath(path, set.group(1).getBytes(StandardCharsets.UTF_8));
			}
		}
		await().atMost(BOUND).until(() -> read("/events?service=helm-test-1").contains("LEFT"));
		assertThat(read("/events?service=helm-test-1")).contains("\"cause\":\"DRAINED\"");
		await().atMost(BOUND).until(() -> !read("/services").contains("helm-test-1"));
	}

	/** A name in angle brackets is mistyped in {@link Situation#UNKNOWN_NAME}. */
	private List<Row> table() {
		String backup = this.folder.resolve("backup").toString();
		String first = this.folder.resolve("first").toString();
		Runnable hold = this::hold;
		Runnable noTeam = () -> call(this.healthy, "DELETE", "/teams/blue", "");
		// @formatter:off
		return List.of(
			// The exit codes are in the order of Situation.
			row("status",                                  " 0  2  1  2  -  0"),
			row("doctor",                                  " 0  1  1  1  -  0"),
			row("services",                                " 0 69  0  1  -  0").shows("maps"),
			row("services <maps>",                         " 0 69  0  1  1  0").shows("10.0.0.1:80"),
			row("config get",                              " 0 69  0  1  -  0").shows("shop"),
			row("config get <shop>",                       " 0 69  0  1  1  0").shows("20MB"),
			row("config get shop <size>",                  " 0 69  0  1  1  0").shows("20MB"),
			row("config history shop <size>",              " 0 69  0  1  1  0").shows("20MB"),
			row("config set shop size 10MB",               " 0 69  0  1  -  1")
				.after(() -> set(SIZE, "20MB")).makes("/config/shop", "\"10MB\""),
			row("config revert shop <size>",               " 0 69  0  1  1  1")
				.after(() -> List.of("10MB", "20MB").forEach((value) -> set(SIZE, value))).makes("/config/shop", "\"10MB\""),
			row("config unset shop extra",                 " 0 69  0  1  -  1")
				.after(() -> set("/config/shop/extra", "1")).ends("/config/shop", "\"extra\":{\"value\""),
			row("drain <maps> 10.0.0.1",                   " 0 69  0  1  1  1")
				.after(() -> setStatus("UP")).makes("/services/maps", "DRAINING"),
			row("undrain maps <10.0.0.1>",                 " 0 69  0  1  1  1")
				.after(() -> setStatus("DRAINING")).ends("/services/maps", "DRAINING"),
			row("locks",                                   " 0 69  0  1  -  0").after(hold).shows("billing"),
			row("locks <held>",                            " 0 69  0  1  0  0").after(hold).shows("billing"),
			row("revoke <held> --why hangs",               " 0 69  0  1  1  1")
				.after(hold).makes("/locks/held", "hangs"),
			row("revoke <held> LEASE --why hangs --force", " 0 69  0  1  1  1")
				.after(hold).ends("/locks/held", "billing"),
			row("events <held>",                           " 0 69  0  1  1  1").shows("billing revoked, by ann (hangs)"),
			row("events --since 1h30m",                    " 0 69  0  1  -  0").shows("size: 10MB → 20MB"),
			row("teams add blue",                          " 0 69  0  1  -  1").after(noTeam).makes("/teams", "blue"),
			row("teams",                                   " 0 69  0  1  -  1").after(this::addTeam).shows("blue"),
			row("teams passwords <blue>",                  " 0 69  0  1  1  1")
				.after(() -> { noTeam.run(); addTeam(); }).makes("/teams", "replacingPasswords"),
			row("teams passwords <blue> --finish",         " 0 69  0  1  1  1")
				.after(() -> { addTeam(); change("POST", "/teams/blue/passwords", ""); }).ends("/teams", "replacingPasswords"),
			row("teams remove <blue> --yes",               " 0 69  0  1  1  1").after(this::addTeam).ends("/teams", "blue"),
			// Without --wait, the command waits until the server is back.
			row("lock free -- true",                       " 0  -  0  1  -  1").after(noTeam),
			row("lock free --wait 0s -- true",             " - 69  -  -  -  -"),
			row("backup " + backup,                        " 0 69  0  1  -  1"),
			row("restore <" + first + "> --yes",           " 0 69  0  1 64  1"));
		// @formatter:on
	}

	@TestFactory
	@Order(3)
	Stream<DynamicTest> eachCommandInEachSituation() throws IOException, InterruptedException {
		this.roster.output("backup", this.folder.resolve("first").toString());
		this.link.cut();
		await().atMost(BOUND)
			.until(() -> call(this.cutOff, "GET", "/services", "").body().contains("\"stale\":true")
					&& call(this.cutOff, "GET", "/audit", "").is(503));
		List<Row> table = table();
		for (Row row : table) {
			if (row.line.matches("(lock|backup|restore) .*") && row.codes.containsKey(Situation.CUT_OFF)) {
				// These wait up to ten seconds for ZooKeeper, while the other rows run.
				int code = row.codes.remove(Situation.CUT_OFF);
				row.early = CompletableFuture.runAsync(() -> check(row, Situation.CUT_OFF, code),
						(task) -> new Thread(task).start());
			}
		}
		return table.stream().map((row) -> DynamicTest.dynamicTest(row.line, () -> check(row)));
	}

	private void check(Row row) {
		row.early.join();
		row.preparation.run();
		// They change nothing, and some wait for a timeout.
		row.situations((code) -> code != 0)
			.parallelStream()
			.forEach((situation) -> check(row, situation, row.code(situation)));
		for (Situation situation : row.situations((code) -> code == 0)) {
			check(row, situation, row.code(situation));
			row.preparation.run();
		}
	}

	private void check(Row row, Situation situation, int code) {
		String line = row.line.replace("LEASE", this.lease)
			.replaceAll("<(.*)>", (situation == Situation.UNKNOWN_NAME) ? "$1x" : "$1");
		InstalledCommand.Answer answer = assertDoesNotThrow(
				() -> this.roster.with(environment(situation)).run(line.split(" ")));
		String what = "roster %s (%s): %s".formatted(line, situation, answer.output());
		assertThat(answer.code()).as(what).isEqualTo(code);
		BooleanSupplier isDone = row.isDone;
		if (isDone != null) {
			await(what).atMost(BOUND).pollDelay(Duration.ZERO).until(() -> isDone.getAsBoolean() == (code == 0));
		}
		if (code == 0 && situation != Situation.UNKNOWN_NAME) {
			assertThat(answer.output()).as(what).contains(row.shown);
			assertThat(answer.output().contains("last known")).as(what).isEqualTo(situation == Situation.CUT_OFF);
		}
	}

	private Map<String, String> environment(Situation situation) {
		return switch (situation) {
			case HEALTHY, UNKNOWN_NAME -> Map.of();
			case CUT_OFF -> Map.of("ROSTER_URL", this.cutOff.uri("").toString());
			case CUT_OFF_THEN_HEALTHY -> Map.of("ROSTER_URL", this.cutOff.uri("") + "," + this.healthy.uri(""));
			case WRONG_KEY -> Map.of("ROSTER_KEY", ApiKeys.random());
			case READ_ONLY -> Map.of("ROSTER_KEY", this.viewer);
		};
	}

	private String register(String address) {
		String body = change("POST", "/services/maps/instances",
				"{\"address\":\"" + address + "\",\"port\":80,\"ttl\":\"1h30m\"}");
		return Pattern.compile("maps\\d{10}").matcher(body).results().findFirst().orElseThrow().group();
	}

	private void set(String property, String value) {
		change("PUT", property, "{\"value\":\"" + value + "\"}");
	}

	private void setStatus(String status) {
		change("PATCH", this.instance, "{\"status\":\"" + status + "\"}");
	}

	private void hold() {
		change("DELETE", "/locks/held/leases/" + this.lease, "");
		this.lease = UUID.randomUUID().toString();
		change("PUT", "/locks/held/leases/" + this.lease, "{\"owner\":\"billing\",\"ttl\":\"1h30m\"}");
	}

	private void addTeam() {
		if (!read("/teams").contains("blue")) {
			change("POST", "/teams", "{\"name\":\"blue\"}");
		}
	}

	private String read(String path) {
		return change("GET", path, "");
	}

	private String change(String method, String path, String body) {
		Http.Answer answer = call(this.healthy, method, path, body);
		assertThat(answer.status()).as(answer.body()).isBetween(200, 299);
		return answer.body();
	}

	private Http.Answer call(RunningApplication server, String method, String path, String body) {
		return Http.send(HttpRequest.newBuilder(server.uri("/api/v1" + path))
			.header("Authorization", "Bearer " + this.operator)
			.header("Content-Type", "application/json")
			.method(method, BodyPublishers.ofString(body)));
	}

	private Row row(String line, String codes) {
		return new Row(line, List.of(codes.strip().split(" +")));
	}

	private enum Situation {

		HEALTHY, CUT_OFF, CUT_OFF_THEN_HEALTHY, WRONG_KEY, UNKNOWN_NAME, READ_ONLY

	}

	/** A command, its exit codes, and what is true if it has succeeded. */
	private final class Row {

		private final String line;

		private final Map<Situation, Integer> codes = new EnumMap<>(Situation.class);

		private Runnable preparation = () -> {
		};

		private CompletableFuture<Void> early = CompletableFuture.completedFuture(null);

		private String shown = "";

		/** {@code null} if no change is checked. */
		private @Nullable BooleanSupplier isDone;

		Row(String line, List<String> codes) {
			this.line = line;
			for (Situation situation : Situation.values()) {
				if (!codes.get(situation.ordinal()).equals("-")) {
					this.codes.put(situation, Integer.valueOf(codes.get(situation.ordinal())));
				}
			}
		}

		int code(Situation situation) {
			return Objects.requireNonNull(this.codes.get(situation));
		}

		List<Situation> situations(IntPredicate code) {
			return this.codes.keySet().stream().filter((situation) -> code.test(code(situation))).toList();
		}

		Row after(Runnable step) {
			this.preparation = step;
			return this;
		}

		Row shows(String text) {
			this.shown = text;
			return this;
		}

		Row makes(String path, String text) {
			this.isDone = () -> read(path).contains(text);
			return this;
		}

		Row ends(String path, String text) {
			this.isDone = () -> !read(path).contains(text);
			return this;
		}

	}

}
