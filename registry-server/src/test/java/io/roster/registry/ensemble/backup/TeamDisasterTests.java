package io.roster.registry.ensemble.backup;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.acl.AclKeeper;
import io.roster.discovery.ReportNode;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.queue.FencingFloor;
import io.roster.locks.replica.LockLimits;
import io.roster.locks.replica.LockOptions;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * An ensemble loses all data. The team blue was added. The team red is in the properties,
 * has its own root for locks, and a user that the ensemble's server does not know.
 */
@Tag("slow")
@Tag("long")
@SuppressWarnings("NullAway.Init")
class TeamDisasterTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final DigestCredentials own = user("roster");

	private final Team red = new Team("/old/red", "/mutexes", user("red"), user("red-apps"));

	private final List<AutoCloseable> running = new ArrayList<>();

	/** The highest fencing token of each team. */
	private final Map<String, Long> highest = new HashMap<>();

	private final HttpClient http = HttpClient.newHttpClient();

	@TempDir
	Path folder;

	private LocalEnsemble ensemble;

	private int port;

	private Team blue;

	@BeforeEach
	void start() throws Exception {
		this.ensemble = LocalEnsemble.start(1, this.folder, LocalEnsemble.FAST);
		startServer(this.own);
		this.blue = add("blue");
	}

	@AfterEach
	void stop() throws Exception {
		stopProcesses();
		this.ensemble.close();
	}

	@Test
	void noTokenOfATeamFalls() throws Exception {
		startRed();
		connect(this.red).client().create().forPath("/data", bytes("of the team"));
		byte[] backup = backUp();
		assertThat(new String(backup, StandardCharsets.ISO_8859_1)).doesNotContain("of the team");
		Team late = add("late");
		for (int loss = 0; loss < 2; loss++) {
			raiseTokens(204);
			takeHigherTokens(this.blue, this.red, late);
			loseAll(this.own);
			// Only the clock is above a raise after the backup.
			long top = this.highest.values().stream().mapToLong((token) -> token >> 32).max().orElseThrow();
			await().atMost(BOUND)
				.until(() -> FencingFloor.NONE.raised(Instant.now(), 0, FencingFloor.NONE, 0).base() > top);
			assertThat(restore(backup, "/").get("tokensRaised").asBoolean()).isTrue();
			late = add("late");
			takeHigherTokens(this.blue, this.red, late);
		}

		ZooKeeperLocks locks = locks(this.blue);
		UUID holder = UUID.randomUUID();
		long held = token(locks, holder);
		restore(backup, "/");
		assertThat(token(locks, holder)).isEqualTo(held);
		assertThat(token(locks, UUID.randomUUID()) >> 32).isGreaterThan(held >> 32);
	}

	@Test
	void anArchiveBringsBackTheDataOfATeamForThatTeamAlone() throws Exception {
		startRed();
		for (Team team : List.of(this.blue, this.red)) {
			connect(team).client().create().creatingParentsIfNeeded().forPath("/config/shop/limit", bytes("7"));
			takeHigherTokens(team);
		}
		stopProcesses();
		byte[] archive = new ProcessBuilder("tar", "-czf", "-", "member-1").directory(this.folder.toFile())
			.start()
			.getInputStream()
			.readAllBytes();
		loseAll(this.own);
		startRed();

		assertThat(restore(archive, "/blue").at("/created/paths")).extracting(JsonNode::asString)
			.contains("/blue/config/shop/limit", "/roster/teams/blue", "/zookeeper/quota/blue/zookeeper_limits")
			.noneMatch((path) -> path.contains("/locks/") || path.startsWith("/old"));
		takeHigherTokens(this.blue);
		assertThat(restore(archive, "/").get("installations")).extracting(JsonNode::asString)
			.containsExactly("/blue", "/old/red");
		takeHigherTokens(this.red);
		assertThat(restore(archive, "/old/red/config/shop").get("tokensRaised").asBoolean()).isFalse();
		post("/restore?path=/blue/confg", archive, 400);

		for (Team team : List.of(this.blue, this.red)) {
			String path = team.path() + "/config/shop/limit";
			CuratorFramework application = connect("", team.applications()).client();
			assertThat(application.getData().forPath(path)).isEqualTo(bytes("7"));
			assertThat(application.getChildren().forPath(team.path() + team.locks()))
				.filteredOn(FencingFloor::isFloorZnode)
				.isNotEmpty()
				.allSatisfy((name) -> assertThat(application.getData().forPath(team.path() + team.locks() + "/" + name))
					.isEqualTo(FencingFloor.data()));
			assertThatExceptionOfType(NoAuthException.class).isThrownBy(() -> application.setData().forPath(path));
			assertThatExceptionOfType(NoAuthException.class)
				.isThrownBy(() -> connect("", this.own).client().getData().forPath(path));
		}
	}

	@Test
	void aTeamWhoseTokensCannotBeRaisedIsNamed() throws Exception {
		byte[] backup = backUp();
		loseAll(user("roster"));
		for (String query : List.of("?dryRun=true", "")) {
			JsonNode result = post("/restore" + query, backup, 200);
			assertThat(result.get("tokensRaised").asBoolean()).isFalse();
			assertThat(result.at("/refused/paths")).extracting(JsonNode::asString).containsExactly("/blue");
		}
		assertThat(raiseTokens(409).toString()).contains("/blue", "at its own server");
	}

	@Test
	void aTeamThatIsListedAfterARaiseBeginsAtTheFloor() throws Exception {
		raiseTokens(204);
		Team late = new Team("/late", "/locks", user("late"), user("late-apps"));
		this.highest.put(late.path(), token(locks(this.blue), UUID.randomUUID()));
		server("", this.own, "zookeeper.teams[0].path=/late", "zookeeper.teams[0].username=late",
				"zookeeper.teams[0].password=" + late.servers().password());
		CuratorFramework client = connect(late).client();
		await().atMost(BOUND).ignoreExceptions().until(() -> !client.getChildren().forPath("/locks").isEmpty());
		takeHigherTokens(late);
	}

	@Test
	void aRestoreTakesBackTheZnodesThatTeamsHaveCreatedFirst() throws Exception {
		Team green = add("green");
		takeHigherTokens(this.blue, green, this.red);
		byte[] backup = backUp();
		Map<String, List<ACL>> acls = new HashMap<>();
		for (String path : List.of("/blue", "/green", "/old", "/old/red")) {
			acls.put(path, connect("", this.own).client().getACL().forPath(path));
		}
		loseAll(this.own,
				Map.of("/blue", this.blue.applications(), "/green", green.servers(), "/old/red", this.red.servers()));
		CuratorFramework client = connect("", this.own).client();

		post("/restore?dryRun=true", backup, 200);
		assertThatExceptionOfType(NoAuthException.class).isThrownBy(() -> client.getACL().forPath("/blue"));
		assertThat(restore(backup, "/").get("tokensRaised").asBoolean()).isTrue();
		assertThat(acls.keySet())
			.allSatisfy((path) -> assertThat(client.getACL().forPath(path)).hasSameElementsAs(acls.get(path)));
		takeHigherTokens(this.blue, green, this.red);
	}

	@Test
	void aRestoreNamesTheRemedyIfAnUnknownUserHasCreatedTheZnodeOfATeam() throws Exception {
		byte[] backup = backUp();
		loseAll(this.own, Map.of("/old/red", this.red.applications()));
		assertThat(post("/restore", backup, 200).get("reasons").get("/old/red").asString())
			.contains("setAcl /old/red auth::cdrwa");
	}

	@Test
	void theRunningServerOfATeamCreatesItsRootsWhenItsZnodeIsBack() throws Exception {
		byte[] backup = backUp();
		loseAll(this.own);
		server("/blue", this.blue.servers(), "zookeeper.clients[0].username=blue-apps",
				"zookeeper.clients[0].password=" + this.blue.applications().password());
		restore(backup, "/");

		CuratorFramework application = connect("/blue", this.blue.applications()).client();
		for (String root : List.of("/servers", "/services", "/locks", "/config", ZnodeRoots.CONFIG_HISTORY,
				ReportNode.BUCKETS.get(0))) {
			await(root).atMost(BOUND.dividedBy(3)).until(() -> application.checkExists().forPath(root) != null);
		}
		application.create().forPath("/services/shop");
	}

	/** New replicas remember no token. Their leases stay. */
	private void takeHigherTokens(Team... teams) throws Exception {
		for (Team team : teams) {
			try (ZooKeeperLocks locks = locks(team)) {
				long token = token(locks, UUID.randomUUID());
				assertThat(token).as(team.path()).isGreaterThan(this.highest.getOrDefault(team.path(), 0L));
				this.highest.put(team.path(), token);
			}
		}
	}

	private ZooKeeperLocks locks(Team team) throws Exception {
		ZooKeeperLocks locks = ZooKeeperLocks.create(connect(team),
				new LockOptions(team.locks(), 0, BOUND, LockLimits.defaults(), true, true));
		this.running.add(locks);
		await().atMost(BOUND).until(locks::isAvailable);
		return locks;
	}

	private static long token(ZooKeeperLocks locks, UUID lease) throws Exception {
		AcquireResult result = locks
			.acquire(AcquireRequest.exclusive("job-" + lease, lease, "test", Duration.ofMinutes(10), Duration.ZERO))
			.get();
		return Long.parseLong(Objects.requireNonNull(((AcquireResult.Held) result).lease().fencingToken()));
	}

	private void loseAll(DigestCredentials next) throws Exception {
		loseAll(next, Map.of());
	}

	/** Some processes, by their chroots, connect before the ensemble's server. */
	private void loseAll(DigestCredentials next, Map<String, DigestCredentials> faster) throws Exception {
		stopProcesses();
		this.ensemble.stop(1);
		this.ensemble.start(1, true);
		for (Map.Entry<String, DigestCredentials> process : faster.entrySet()) {
			CuratorFramework client = connect(process.getKey(), process.getValue()).client();
			await().atMost(BOUND).until(() -> client.checkExists().forPath("/") != null);
		}
		startServer(next);
	}

	private void stopProcesses() throws Exception {
		while (!this.running.isEmpty()) {
			this.running.remove(this.running.size() - 1).close();
		}
	}

	private void startServer(DigestCredentials user) throws Exception {
		this.port = server("", user, "zookeeper.own-ensemble=true", "zookeeper.teams[0].path=/old/red",
				"zookeeper.teams[0].username=red", "zookeeper.teams[0].password=" + this.red.servers().password());
	}

	private void startRed() throws Exception {
		server("/old/red", this.red.servers(), "locks.root=/mutexes", "zookeeper.clients[0].username=red-apps",
				"zookeeper.clients[0].password=" + this.red.applications().password());
		CuratorFramework client = connect(this.red).client();
		await().atMost(BOUND).until(() -> client.getData().forPath("/").length > 0);
	}

	private int server(String chroot, DigestCredentials user, String... more) throws Exception {
		List<String> arguments = new ArrayList<>(List.of("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString() + chroot,
				"--roster.zookeeper.username=" + user.username(), "--roster.zookeeper.password=" + user.password()));
		List.of(more).forEach((property) -> arguments.add("--roster." + property));
		ConfigurableApplicationContext server = new SpringApplicationBuilder(RegistryServerApplication.class)
			.run(arguments.toArray(String[]::new));
		this.running.add(server);
		assertThat(server.getBean(Coordination.class).awaitConnected(BOUND)).isTrue();
		server.getBean(AclKeeper.class).converge().get();
		return server.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
	}

	private Team add(String name) throws Exception {
		HttpResponse<String> answer = new ApiClient(this.port).send("POST", "/api/v1/teams",
				ApiClient.body("name", name));
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
		JsonNode team = ApiClient.json(answer);
		return new Team("/" + name, "/locks", new DigestCredentials(name, team.get("password").asString()),
				new DigestCredentials(name + "-apps", team.get("clientPassword").asString()));
	}

	private byte[] backUp() throws Exception {
		HttpResponse<byte[]> answer = this.http.send(request("/backup").build(), BodyHandlers.ofByteArray());
		assertThat(answer.statusCode()).as("the status of the backup").isEqualTo(200);
		return answer.body();
	}

	/** Checks that nothing is refused, and that the dry run lists each created znode. */
	private JsonNode restore(byte[] backup, String path) throws Exception {
		JsonNode plan = post("/restore?dryRun=true&path=" + path, backup, 200);
		JsonNode done = post("/restore?path=" + path, backup, 200);
		assertThat(done.get("reasons")).isEqualTo(plan.get("reasons")).isEmpty();
		assertThat(plan.at("/created/paths")).containsAll(done.at("/created/paths"));
		return done;
	}

	private JsonNode raiseTokens(int status) throws Exception {
		HttpResponse<String> answer = new ApiClient(this.port).send("POST", "/api/v1/ensemble/raise-tokens");
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
		return ApiClient.parse(answer.body());
	}

	private JsonNode post(String call, byte[] body, int status) throws Exception {
		HttpResponse<String> answer = this.http.send(request(call).header("Content-Type", "application/octet-stream")
			.POST(BodyPublishers.ofByteArray(body))
			.build(), BodyHandlers.ofString());
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
		return ApiClient.parse(answer.body());
	}

	private HttpRequest.Builder request(String call) {
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + "/api/v1/ensemble" + call));
	}

	private Coordination connect(Team team) throws InterruptedException {
		return connect(team.path(), new ZnodeAccess(List.of(team.servers()), List.of(team.applications()), List.of()));
	}

	private Coordination connect(String chroot, DigestCredentials user) throws InterruptedException {
		return connect(chroot, ZnodeAccess.as(user));
	}

	private Coordination connect(String chroot, ZnodeAccess access) throws InterruptedException {
		Coordination connection = Coordination.connect(this.ensemble.connectString() + chroot, BOUND,
				CoordinationOptions.defaults().withAccess(access));
		this.running.add(connection);
		assertThat(connection.awaitConnected(BOUND)).isTrue();
		return connection;
	}

	private static DigestCredentials user(String name) {
		return new DigestCredentials(name, UUID.randomUUID().toString());
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	private record Team(String path, String locks, DigestCredentials servers, DigestCredentials applications) {
	}

}
