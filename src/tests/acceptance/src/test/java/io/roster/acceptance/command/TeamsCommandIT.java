package io.roster.acceptance.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.roster.acceptance.Http;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * {@code roster teams} against two replicas of registry-server. The teams are plain
 * clients of ZooKeeper here, and have servers in {@code TeamsIT}.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("installed-command")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TeamsCommandIT {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final byte[] EMPTY = {};

	private final DigestCredentials own = user("roster");

	private final List<AutoCloseable> ofTest = new ArrayList<>();

	private Path folder;

	private LocalEnsemble ensemble;

	private RunningApplication first;

	private RunningApplication second;

	private InstalledCommand roster;

	private Coordination session;

	@BeforeAll
	void start(@TempDir Path temporary) throws Exception {
		this.folder = temporary;
		this.ensemble = LocalEnsemble.start(1);
		String[] properties = { "roster.zookeeper.acl-interval=500ms", "roster.zookeeper.teams[0].path=/old/one",
				"roster.zookeeper.teams[0].username=one", "roster.zookeeper.teams[0].password=of-one",
				"roster.zookeeper.shared-roots=/shared", "logging.level.org.springframework.web=debug" };
		this.first = launch(this.ensemble, this.own, properties);
		this.second = launch(this.ensemble, this.own, properties);
		this.roster = new InstalledCommand(temporary, this.first.awaitReady().uri(""));
		this.second.awaitReady();
		this.session = open(this.ensemble, this.own);
		await().atMost(BOUND).until(() -> exists("/old/one"));
	}

	@AfterEach
	void closeAllOfTheTest() throws Exception {
		while (!this.ofTest.isEmpty()) {
			this.ofTest.remove(this.ofTest.size() - 1).close();
		}
	}

	@AfterAll
	void stop() {
		this.session.close();
		this.first.close();
		this.second.close();
		this.ensemble.close();
	}

	@Test
	void aTeamIsAddedAtOneReplicaAndRemovedAtTheOther() throws Exception {
		JsonNode team = add("green", "--max-znodes", "90000", "--max-data", "2MB", "--why", "new team");
		CuratorFramework application = connect(this.ensemble, servers(team), applications(team));
		createOwn(application, "/green/servers", applications(team));
		application.create().withACL(only(servers(team))).forPath("/green/servers/data", new byte[1500]);
		assertThat(this.roster.output("teams", "--url", this.second.uri("").toString()))
			.containsPattern("green +3 +90,000 +1.5 KB +2 MB +ADDED")
			.containsPattern("old/one +- +- +- +- +CONFIGURED");
		assertThatExceptionOfType(KeeperException.NoAuthException.class)
			.isThrownBy(() -> this.session.client().getChildren().forPath("/green/servers"));
		// Their names need more than the megabyte that a client takes by default.
		for (int i = 0; i < 12; i++) {
			application.getZookeeperClient()
				.getZooKeeper()
				.multi(IntStream.range(0, 100)
					.mapToObj((each) -> Op.create("/green/servers/" + "n".repeat(1000), EMPTY, only(applications(team)),
							CreateMode.PERSISTENT_SEQUENTIAL))
					.toList());
		}
		String record = new String(this.session.client().getData().forPath("/roster/teams/green"),
				StandardCharsets.UTF_8);
		assertThat(record + this.first.output()).doesNotContain(servers(team).password(),
				applications(team).password());

		assertRefused(this.roster.run("teams", "remove", "green"), "This deletes /green", "nothing was changed");
		assertThat(exists("/green")).isTrue();
		assertThat(this.roster.answering("yes\n")
			.output("teams", "remove", "green", "--url", this.second.uri("").toString(), "--why", "dissolved"))
			.contains("Removed the team green.");
		assertNothingIsLeftOf("green");
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(Http.get(this.first.uri("/api/v1/changes")).json().path("changes"))
				.filteredOn((change) -> change.path("path").asString().equals("/green"))
				.map((change) -> change.path("action").asString() + " " + change.path("reason").asString())
				.containsExactly("DELETED dissolved", "CREATED new team"));
	}

	@Test
	void noZnodeOfOthersIsTakenOverOrRemoved() throws Exception {
		this.session.client().create().withACL(Ids.OPEN_ACL_UNSAFE).forPath("/kafka", EMPTY);
		add("taken");
		List<String> before = topsAndTeams();
		for (String name : List.of("servers", "services", "locks", "config", "roster", "zookeeper", "shared", "old",
				"kafka", "taken")) {
			Http.Answer answer = Http.post(this.first.uri("/api/v1/teams"), "{\"name\":\"" + name + "\"}");
			assertThat(answer.status()).as(answer.body()).isEqualTo(409);
			assertThat(answer.json().path("detail").asString()).contains(name);
			if (!name.equals("taken")) {
				assertThat(Http.delete(this.first.uri("/api/v1/teams/" + name + "?force=true")).status())
					.isEqualTo(name.equals("kafka") ? 404 : 409);
			}
		}
		for (String name : List.of("", "..", "a/b", "/", "Big", "a-", "a:b", "a".repeat(41))) {
			Http.Answer answer = Http.post(this.first.uri("/api/v1/teams"), "{\"name\":\"" + name + "\"}");
			assertThat(answer.status()).as(name).isEqualTo(400);
			assertThat(answer.json().path("field").asString()).isEqualTo("name");
		}
		assertRefused(this.roster.run("teams", "add", "small", "--max-znodes", "0"), "at least 100, and not 0");
		assertRefused(this.roster.run("teams", "add", "small", "--max-data", "much"), "'much' is not a size");
		assertRefused(this.roster.run("teams", "remove", "..", "--yes"), "there is no team ..");
		assertRefused(this.roster.run("teams", "remove", "old/one", "--yes"), "roster.zookeeper.teams");
		assertThat(topsAndTeams()).isEqualTo(before);

		this.session.client().delete().forPath("/taken");
		this.session.client().create().withACL(Ids.OPEN_ACL_UNSAFE).forPath("/taken", EMPTY);
		assertRefused(this.roster.run("teams", "remove", "taken", "--yes", "--force"), "may be another program's");
		assertThat(this.session.client().getACL().forPath("/taken")).isEqualTo(Ids.OPEN_ACL_UNSAFE);
		this.session.client().delete().forPath("/taken");
		this.roster.output("teams", "remove", "taken", "--yes");
		assertNothingIsLeftOf("taken");
	}

	@Test
	void aTeamThatStillWritesIsRemovedOnlyByForce() throws Exception {
		JsonNode team = add("busy");
		CuratorFramework client = connect(this.ensemble, servers(team));
		createOwn(client, "/busy/servers", servers(team));
		client.create().withMode(CreateMode.EPHEMERAL).forPath("/busy/servers/one", EMPTY);
		AtomicInteger written = new AtomicInteger();
		CompletableFuture<Exception> writer = CompletableFuture.supplyAsync(() -> {
			try {
				while (true) {
					client.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/busy/servers/more-", EMPTY);
					written.incrementAndGet();
				}
			}
			catch (Exception ex) {
				return ex;
			}
		}, (task) -> new Thread(task).start());
		await().atMost(BOUND).until(() -> written.get() > 0);
		assertRefused(this.roster.run("teams", "remove", "busy", "--yes"), "still run", "/busy/servers/one");
		assertThat(writer).isNotDone();
		this.roster.output("teams", "remove", "busy", "--yes", "--force");
		assertThat(writer).succeedsWithin(BOUND)
			.isInstanceOfAny(KeeperException.NoAuthException.class, KeeperException.NoNodeException.class);
		assertNothingIsLeftOf("busy");
	}

	@Test
	void aRemovalThatEndsInTheMiddleIsRepeatedAtAnotherReplica() throws Exception {
		JsonNode team = add("half");
		DigestCredentials stranger = user("stranger");
		CuratorFramework client = connect(this.ensemble, servers(team), stranger);
		createOwn(client, "/half/locks", servers(team));
		createOwn(client, "/half/theirs", stranger);
		createOwn(client, "/half/theirs/child", servers(team));
		assertRefused(this.roster.run("teams", "remove", "half", "--yes"), "'/half/theirs'", "Nothing was changed");
		assertThat(client.getChildren().forPath("/half")).containsExactlyInAnyOrder("locks", "theirs");

		// The first check now finds nothing wrong, and the delete of the child fails.
		client.setACL()
			.withACL(List.of(new ACL(Perms.ALL, stranger.id()), new ACL(Perms.READ, servers(team).id())))
			.forPath("/half/theirs");
		assertRefused(this.roster.run("teams", "remove", "half", "--yes"), "'/half/theirs/child'", "REMOVING");
		assertThat(this.roster.output("teams")).containsPattern("half .* REMOVING");
		assertRefused(this.roster.run("teams", "add", "half"), "exists already", "repeat it first");
		client.delete().forPath("/half/theirs/child");
		this.roster.output("teams", "remove", "half", "--yes", "--url", this.second.uri("").toString());
		assertNothingIsLeftOf("half");
	}

	/** Runs last, because each team that is added after a restore has a fencing floor. */
	@Test
	@Order(Integer.MAX_VALUE)
	void anOldBackupDoesNotLockOutANewTeamOfTheSameName() throws Exception {
		add("again");
		String backup = this.folder.resolve("again.snapshot").toString();
		this.roster.run("backup", backup);
		this.roster.output("teams", "remove", "again", "--yes");
		JsonNode team = add("again");
		this.roster.output("restore", backup, "--yes");
		createOwn(connect(this.ensemble, servers(team)), "/again/servers", servers(team));
		this.roster.output("teams", "remove", "again", "--yes");
		assertNothingIsLeftOf("again");
	}

	@Test
	void aTeamSurvivesARestoreIntoAnotherEnsembleAndANewPasswordOfRoster() throws Exception {
		JsonNode team = add("moved", "--max-znodes", "500");
		String backup = this.folder.resolve("moved.snapshot").toString();
		this.roster.run("backup", backup);
		this.roster.output("teams", "remove", "moved", "--yes");
		LocalEnsemble other = LocalEnsemble.start(1);
		this.ofTest.add(other);
		DigestCredentials next = user("next");
		try (RunningApplication both = launch(other, this.own, "roster.zookeeper.acl-interval=500ms",
				"roster.zookeeper.additional[0].username=next",
				"roster.zookeeper.additional[0].password=" + next.password())
			.awaitReady()) {
			this.roster.output("restore", backup, "--yes", "--url", both.uri("").toString());
			createOwn(connect(other, servers(team)), "/moved/servers", servers(team));
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(both.output()).contains("The team moved now has the ZooKeeper users"));
		}
		try (RunningApplication after = launch(other, next).awaitReady()) {
			String url = after.uri("").toString();
			assertThat(this.roster.output("teams", "--url", url)).containsPattern("moved +4 +500 .* ADDED");
			this.roster.output("teams", "remove", "moved", "--yes", "--url", url);
		}
		CuratorFramework client = connect(other, next);
		assertThat(client.getChildren().forPath("/")).doesNotContain("moved");
		assertThat(client.getChildren().forPath("/zookeeper/quota")).doesNotContain("moved");
	}

	@Test
	void aTeamKeepsItsQuotaInANewEnsembleWhereRosterHasAnotherPassword() throws Exception {
		JsonNode team = add("rebuilt", "--max-znodes", "500");
		String backup = this.folder.resolve("rebuilt.snapshot").toString();
		this.roster.run("backup", backup);
		this.roster.output("teams", "remove", "rebuilt", "--yes");
		LocalEnsemble other = LocalEnsemble.start(1);
		this.ofTest.add(other);
		try (RunningApplication after = launch(other, user("roster"), "roster.zookeeper.own-ensemble=true")
			.awaitReady()) {
			String url = after.uri("").toString();
			String restored = this.roster.run("restore", backup, "--yes", "--url", url).output();
			assertThat(this.roster.output("teams", "--url", url)).as(restored)
				.containsPattern("rebuilt +1 +500 .* ADDED");
			assertThat(connect(other, servers(team)).getChildren().forPath("/rebuilt")).isEmpty();
			this.roster.output("teams", "remove", "rebuilt", "--yes", "--url", url);
		}
	}

	@Test
	void theSlowerOfTwoConcurrentRemovalsExplainsItsFailure() throws Exception {
		for (int i = 0; i < 10; i++) {
			assertThat(Http.post(this.first.uri("/api/v1/teams"), "{\"name\":\"twice\"}").status()).isEqualTo(201);
			CompletableFuture<Http.Answer> other = CompletableFuture
				.supplyAsync(() -> Http.delete(this.second.uri("/api/v1/teams/twice")));
			assertThat(List.of(Http.delete(this.first.uri("/api/v1/teams/twice")), other.get()))
				.filteredOn((answer) -> answer.status() != 204)
				.allSatisfy((answer) -> assertThat(answer.body()).containsAnyOf("Another call", "There is no team"));
			assertNothingIsLeftOf("twice");
		}
	}

	@Test
	void aTeamNameThatBeginsWithZookeeperIsRejected() throws Exception {
		assertRefused(this.roster.run("teams", "add", "zookeeper-ops"), "does not begin with 'zookeeper'");
	}

	private JsonNode add(String name, String... options) throws IOException, InterruptedException {
		List<String> arguments = new ArrayList<>(List.of("teams", "add", name, "--json"));
		arguments.addAll(List.of(options));
		return JsonMapper.shared().readTree(this.roster.output(arguments.toArray(String[]::new)));
	}

	private void assertNothingIsLeftOf(String team) throws Exception {
		assertThat(topsAndTeams()).noneMatch((path) -> path.contains(team));
	}

	private List<String> topsAndTeams() throws Exception {
		CuratorFramework client = this.session.client();
		List<String> paths = new ArrayList<>(client.getChildren().forPath("/"));
		for (String root : List.of("/zookeeper/quota", "/roster")) {
			paths.addAll(ZKUtil.listSubTreeBFS(client.getZookeeperClient().getZooKeeper(), root));
		}
		return paths.stream()
			.filter((path) -> !path.startsWith("/roster") || path.startsWith("/roster/teams"))
			.sorted()
			.toList();
	}

	private boolean exists(String path) throws Exception {
		return this.session.client().checkExists().forPath(path) != null;
	}

	private static void assertRefused(InstalledCommand.Answer answer, String... texts) {
		assertThat(answer.output()).contains(texts);
		assertThat(answer.code()).isNotZero();
	}

	private static void createOwn(CuratorFramework client, String path, DigestCredentials owner) throws Exception {
		client.create().withACL(only(owner)).forPath(path, EMPTY);
	}

	private static List<ACL> only(DigestCredentials user) {
		return new ArrayList<>(List.of(new ACL(Perms.ALL, user.id())));
	}

	private RunningApplication launch(LocalEnsemble at, DigestCredentials user, String... more) {
		List<String> properties = new ArrayList<>(List.of(more));
		properties.addAll(List.of("spring.cloud.zookeeper.connect-string=" + at.connectString(),
				"roster.zookeeper.username=" + user.username(), "roster.zookeeper.password=" + user.password()));
		return RunningApplication.launch("registry-server", FreePorts.next(), this.folder,
				properties.toArray(String[]::new));
	}

	/** For one test. */
	private CuratorFramework connect(LocalEnsemble to, DigestCredentials... users) throws InterruptedException {
		Coordination connection = open(to, users);
		this.ofTest.add(connection);
		return connection.client();
	}

	private static Coordination open(LocalEnsemble to, DigestCredentials... users) throws InterruptedException {
		Coordination connection = Coordination.connect(to.connectString(), Duration.ofSeconds(30),
				CoordinationOptions.defaults().withAccess(new ZnodeAccess(List.of(users), List.of(), List.of())));
		assertThat(connection.awaitConnected(BOUND)).isTrue();
		return connection;
	}

	private static DigestCredentials user(String name) {
		return new DigestCredentials(name, UUID.randomUUID().toString());
	}

	private static DigestCredentials servers(JsonNode team) {
		return new DigestCredentials(team.path("username").asString(), team.path("password").asString());
	}

	private static DigestCredentials applications(JsonNode team) {
		return new DigestCredentials(team.path("clientUsername").asString(), team.path("clientPassword").asString());
	}

}
