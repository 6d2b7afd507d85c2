package io.roster.acceptance;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

import io.roster.acceptance.Http.Answer;
import io.roster.acceptance.siege.Dns;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.KeeperException.QuotaExceededException;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.cli.CliException;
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
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Two teams with Roster servers of their own on one ensemble, beside a third Roster that
 * keeps their znodes. Nobody reads or changes anything of another team, through any door.
 * The commands for quotas and for the removal of a team are read from the manual.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("faults")
@Tag("core")
class TeamsIT {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final List<String> TEAMS = List.of("red", "blue");

	private static final String PAGE = "src/docs/how-to/secure.md";

	/** How many more znodes the quota lets a team create. */
	private static final int ROOM = 20;

	private final Map<String, User> users = Map.of("platform", User.random("platform"), "red", User.random("red"),
			"blue", User.random("blue"));

	private final List<AutoCloseable> running = new ArrayList<>();

	private LocalEnsemble ensemble;

	@TempDir
	private static Path folder;

	private RunningApplication platform;

	private final Map<String, RunningApplication> registries = new TreeMap<>();

	private final Map<String, RunningApplication> locks = new TreeMap<>();

	private final Map<String, RunningApplication> applications = new TreeMap<>();

	private final Map<String, Integer> dnsPorts = Map.of("red", FreePorts.next(), "blue", FreePorts.next());

	@BeforeAll
	void start() {
		this.ensemble = LocalEnsemble.start(1);
		List<String> teams = new ArrayList<>(List.of("roster.zookeeper.own-ensemble=true"));
		for (int i = 0; i < TEAMS.size(); i++) {
			User user = user(TEAMS.get(i));
			String team = "roster.zookeeper.teams[" + i + "].";
			teams.addAll(List.of(team + "path=/teams/" + user.name(), team + "username=" + user.roster().username(),
					team + "password=" + user.roster().password()));
		}
		this.platform = launch("registry-server", "platform", "", teams.toArray(String[]::new)).awaitReady();
		for (String team : TEAMS) {
			List<String> more = new ArrayList<>(List.of("roster.dns.port=" + dnsPort(team)));
			for (RunningApplication other : this.registries.values()) {
				more.addAll(List.of("roster.imports[0].url=" + other.uri(""), "roster.imports[0].services=billing"));
			}
			this.registries.put(team, launch("registry-server", team, "/teams/" + team, more.toArray(String[]::new)));
			this.locks.put(team, launch("lock-service", team, "/teams/" + team));
			this.applications.put(team, launch("demo-bikesvc", team, "/teams/" + team));
		}
		Stream.of(this.registries, this.locks, this.applications)
			.flatMap((each) -> each.values().stream())
			.forEach(RunningApplication::awaitReady);
		// A full quota would refuse an application that registers late.
		Awaitility.await()
			.atMost(BOUND)
			.until(() -> TEAMS.stream().noneMatch((team) -> instances(team, "bikesvc").isEmpty()));
	}

	private RunningApplication launch(String module, String name, String chroot, String... more) {
		User user = user(name);
		DigestCredentials own = module.startsWith("demo") ? user.applications() : user.roster();
		List<String> properties = new ArrayList<>(List.of(more));
		properties.addAll(List.of("spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString() + chroot,
				"roster.zookeeper.username=" + own.username(), "roster.zookeeper.password=" + own.password()));
		if (!module.startsWith("demo")) {
			properties.addAll(List.of("roster.zookeeper.clients[0].username=" + user.applications().username(),
					"roster.zookeeper.clients[0].password=" + user.applications().password()));
		}
		RunningApplication launched = RunningApplication.launch(module, FreePorts.next(), folder,
				properties.toArray(String[]::new));
		this.running.add(0, launched);
		return launched;
	}

	/** The removal is no test method, because all test methods need both teams. */
	@AfterAll
	void removeATeamAndStop() throws Exception {
		try {
			aRemovedTeamLeavesNothing();
		}
		finally {
			for (AutoCloseable each : this.running) {
				each.close();
			}
			this.ensemble.close();
		}
	}

	private void aRemovedTeamLeavesNothing() throws Exception {
		ZkCli.run(this.ensemble.connectString(), commandsForRed("set a quota in"));
		Stream.of(this.applications, this.registries, this.locks).forEach((all) -> one(all, "red").kill());
		// While it knows the team, it would create the znode again.
		this.platform.kill();
		List<String> removal = commandsForRed("To remove a team");
		try (Coordination keeper = connect("platform")) {
			assertThat(keeper.client().getChildren().forPath("/zookeeper/quota/teams")).containsExactly("red");
			// deleteall fails if a session of the team expires meanwhile.
			Awaitility.await().atMost(BOUND).ignoreExceptionsInstanceOf(CliException.class).untilAsserted(() -> {
				ZkCli.run(this.ensemble.connectString(), removal);
				assertThat(keeper.client().getChildren().forPath("/teams")).containsExactly("blue");
			});
			assertThat(keeper.client().getChildren().forPath("/zookeeper/quota")).isEmpty();
		}
		writesAndLocks("blue");
	}

	@Test
	void nobodyReadsOrChangesAnythingOfAnotherTeam() throws Exception {
		for (String team : TEAMS) {
			Awaitility.await()
				.atMost(BOUND)
				.untilAsserted(() -> assertThat(instances(team, "bikesvc")).as("its own one alone").hasSize(1));
			JsonNode held = acquire(team, "invoices").json();
			assertThat(held.path("state").asString()).as("the other team holds a lock of this name").isEqualTo("HELD");
			assertThat(Http.get(one(this.registries, team).uri("/api/v1/znodes?path=/teams")).status()).isEqualTo(404);
		}
		assertThat(Http.get(this.platform.uri("/api/v1/services")).json().path("services")).isEmpty();
		for (String team : TEAMS) {
			TreeSet<String> paths = new TreeSet<>();
			User owner = user(team);
			try (Coordination own = connect(team)) {
				walk(own.client(), "/teams/" + team, paths);
			}
			assertThat(paths).anyMatch((path) -> path.contains("/servers/bikesvc"))
				.anyMatch((path) -> path.contains("/locks/invoices/"));
			for (User other : this.users.values()) {
				if (!other.equals(owner)) {
					refused(paths, other.applications());
					if (!other.name().equals("platform")) {
						refused(paths, other.roster());
					}
				}
			}
		}
	}

	@Test
	void aServiceThatIsOfferedIsFoundByItsNameUntilItLeaves() {
		URI offered = one(this.registries, "red").uri("/api/v1/services/billing/instances");
		String id = Http.post(offered, "{\"address\":\"10.0.0.7\",\"port\":8080,\"ttl\":\"5m\"}")
			.json()
			.path("id")
			.asString();
		Awaitility.await()
			.atMost(BOUND)
			.untilAsserted(() -> assertThat(instances("blue", "billing")).singleElement()
				.returns("10.0.0.7", (instance) -> instance.path("address").asString())
				.returns("import", (instance) -> instance.path("registeredBy").asString()));
		Http.delete(URI.create(offered + "/" + id));
		Awaitility.await().atMost(BOUND).untilAsserted(() -> assertThat(instances("blue", "billing")).isEmpty());
	}

	@Test
	void clientsOfEurekaConsulAndDnsReachOnlyTheirOwnTeam() throws IOException {
		String eureka = """
				{"instance":{"instanceId":"one","hostName":"10.0.0.8","port":8080,"leaseInfo":{"durationInSecs":3600}}}""";
		for (String team : TEAMS) {
			assertThat(Http.post(registry(team, "/eureka/apps/" + team + "-eureka"), eureka).status()).isEqualTo(204);
			String consul = "{\"Name\":\"" + team + "-consul\",\"Address\":\"10.0.0.9\",\"Port\":8080}";
			assertThat(Http.put(registry(team, "/v1/agent/service/register"), consul).status()).isEqualTo(200);
		}
		for (String team : TEAMS) {
			String other = team.equals("red") ? "blue" : "red";
			List<String> services = List.of(team + "-eureka", team + "-consul");
			for (String service : services) {
				Awaitility.await()
					.atMost(BOUND)
					.untilAsserted(() -> assertThat(doorsThatList(team, service)).as(service)
						.containsExactly("Eureka", "Consul", "DNS"));
				assertThat(doorsThatList(other, service)).as("%s at %s", service, other).isEmpty();
			}
			List<JsonNode> before = services.stream().map((service) -> instances(team, service)).toList();
			assertThat(changeAndDeregister(other, team)).extracting(Answer::status).containsOnly(404);
			assertThat(services).map((service) -> instances(team, service)).isEqualTo(before);
			assertThat(changeAndDeregister(team, team)).as("the same calls at its own server")
				.extracting(Answer::status)
				.containsOnly(200);
		}
	}

	private List<String> doorsThatList(String team, String service) throws IOException {
		Answer eureka = Http.get(registry(team, "/eureka/apps/" + service));
		Answer consul = Http.get(registry(team, "/v1/health/service/" + service));
		assertThat(eureka.status()).as(eureka.body()).isIn(200, 404);
		assertThat(consul.status()).as(consul.body()).isEqualTo(200);
		List<String> doors = new ArrayList<>();
		if (eureka.is(200)) {
			doors.add("Eureka");
		}
		if (!consul.json().isEmpty()) {
			doors.add("Consul");
		}
		if (Dns.ask(dnsPort(team), service + ".roster") > 0) {
			doors.add("DNS");
		}
		return doors;
	}

	/** Calls the server of a team, for the instances that the owner has registered. */
	private List<Answer> changeAndDeregister(String team, String owner) {
		String eureka = "/eureka/apps/" + owner + "-eureka/one";
		String consul = owner + "-consul";
		return List.of(Http.put(registry(team, eureka), ""),
				Http.put(registry(team, eureka + "/status?value=OUT_OF_SERVICE"), ""),
				Http.put(registry(team, eureka + "/metadata?changed=yes"), ""), Http.delete(registry(team, eureka)),
				Http.put(registry(team, "/v1/agent/service/maintenance/" + consul + "?enable=true"), ""),
				Http.put(registry(team, "/v1/agent/service/deregister/" + consul), ""));
	}

	@Test
	void aTeamThatFillsItsQuotaIsRefusedWhileTheOtherGoesOn() throws Exception {
		String connectString = this.ensemble.connectString();
		List<String> quota = commandsForRed("set a quota in");
		String login = quota.get(0);
		writesAndLocks("red");
		try (Coordination keeper = connect("platform"); Coordination red = connect("red")) {
			ZkCli.run(connectString, quota);
			long used = new StatsTrack(keeper.client().getData().forPath("/zookeeper/quota/teams/red/zookeeper_stats"))
				.getCount();
			ZkCli.run(connectString, List.of(login, "setquota -N " + (used + ROOM) + " /teams/red"));
			// The servers of the team may delete a znode at any time, which makes room.
			Awaitility.await().atMost(BOUND).untilAsserted(() -> {
				assertThatExceptionOfType(QuotaExceededException.class).isThrownBy(() -> fill(red.client()));
				assertThat(register("red").body()).containsIgnoringCase("quota");
				assertThat(acquire("red", UUID.randomUUID().toString()).status()).isGreaterThanOrEqualTo(400);
			});
			writesAndLocks("blue");
		}
		finally {
			ZkCli.run(connectString, List.of(login, "delquota /teams/red"));
		}
		writesAndLocks("red");
	}

	private static void fill(CuratorFramework client) throws Exception {
		for (int i = 0; i <= ROOM; i++) {
			client.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/teams/red/filler-", new byte[0]);
		}
	}

	private void writesAndLocks(String team) {
		Answer registered = register(team);
		assertThat(registered.status()).as(registered.body()).isEqualTo(201);
		Answer acquired = acquire(team, UUID.randomUUID().toString());
		assertThat(acquired.json().path("state").asString()).as(acquired.body()).isEqualTo("HELD");
	}

	private Answer register(String team) {
		return Http.post(registry(team, "/api/v1/services/orders/instances"),
				"{\"address\":\"10.0.0.6\",\"port\":8080,\"ttl\":\"5m\"}");
	}

	private Answer acquire(String team, String lock) {
		return Http.put(one(this.locks, team).uri("/api/v1/locks/" + lock + "/leases/" + UUID.randomUUID()),
				"{\"owner\":\"" + team + "\",\"ttl\":\"5m\",\"wait\":\"0s\"}");
	}

	/** Commands of the page, with the users and the path of the team red. */
	private List<String> commandsForRed(String after) throws IOException {
		return ZkCli.commands(PAGE, after)
			.stream()
			.map((line) -> line.replace("roster:PASSWORD-OF-REGISTRY-SERVER", digest(user("platform").roster()))
				.replace("team-a-apps:PASSWORD-OF-ITS-APPLICATIONS", digest(user("red").applications()))
				.replace("team-a:PASSWORD", digest(user("red").roster()))
				.replace("/team-a", "/teams/red"))
			.toList();
	}

	private static String digest(DigestCredentials user) {
		return user.username() + ":" + user.password();
	}

	/** Connects as the servers of a Roster do, but without a path in the address. */
	private Coordination connect(String name) throws InterruptedException {
		User user = user(name);
		Coordination connection = Coordination.connect(this.ensemble.connectString(), Duration.ofSeconds(30),
				CoordinationOptions.defaults()
					.withAccess(new ZnodeAccess(List.of(user.roster()), List.of(user.applications()), List.of())));
		assertThat(connection.awaitConnected(BOUND)).isTrue();
		return connection;
	}

	private URI registry(String team, String path) {
		return one(this.registries, team).uri(path);
	}

	private int dnsPort(String team) {
		return Objects.requireNonNull(this.dnsPorts.get(team));
	}

	private User user(String name) {
		return Objects.requireNonNull(this.users.get(name));
	}

	private static RunningApplication one(Map<String, RunningApplication> all, String team) {
		return Objects.requireNonNull(all.get(team));
	}

	private JsonNode instances(String team, String service) {
		return Http.get(one(this.registries, team).uri("/api/v1/services/" + service)).json().path("instances");
	}

	private static void walk(CuratorFramework client, String path, TreeSet<String> paths) throws Exception {
		paths.add(path);
		for (String name : client.getChildren().forPath(path)) {
			walk(client, path + "/" + name, paths);
		}
	}

	private void refused(TreeSet<String> paths, DigestCredentials user) throws Exception {
		try (Stranger stranger = new Stranger(this.ensemble.connectString(), digest(user))) {
			for (String path : paths) {
				stranger.tryAll(path)
					.forEach((call, code) -> assertThat(code).as("%s of %s as %s", call, path, user.username())
						.isEqualTo(Code.NOAUTH));
			}
		}
	}

	/**
	 * The ZooKeeper users of one Roster.
	 *
	 * @param roster that of its servers
	 * @param applications that of the applications
	 */
	private record User(String name, DigestCredentials roster, DigestCredentials applications) {

		static User random(String name) {
			return new User(name, new DigestCredentials(name, UUID.randomUUID().toString()),
					new DigestCredentials(name + "-apps", UUID.randomUUID().toString()));
		}

	}

}
