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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.roster.acceptance.Http.Answer;
import io.roster.acceptance.siege.Dns;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockRefusedException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.cli.CliException;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Two teams with Roster servers of their own on one ensemble, beside a third Roster that
 * keeps their znodes. Nobody reads or changes anything of another team, through any door.
 * The team red is added by {@code roster teams}, and runs with the settings that the
 * command prints. The team blue is in the properties. Commands of zkCli are read from the
 * manual.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("faults")
class TeamsIT {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final List<String> TEAMS = List.of("red", "blue");

	private static final String PAGE = "src/docs/how-to/teams.md";

	private static final Map<String, String> PATHS = Map.of("red", "/red", "blue", "/teams/blue");

	private static final int MAX_ZNODES = 2_000;

	private static final int FLOOD_CONNECTIONS = 100;

	private final Map<String, User> users = new TreeMap<>(
			Map.of("platform", User.random("platform"), "blue", User.random("blue")));

	/** What {@code roster teams add red} has printed. */
	private String printed;

	private InstalledCommand roster;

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
	void start() throws Exception {
		this.ensemble = LocalEnsemble.start(1);
		DigestCredentials blue = user("blue").roster();
		this.platform = launch("registry-server", "platform", "roster.zookeeper.own-ensemble=true",
				"roster.zookeeper.acl-interval=2s", "roster.zookeeper.teams[0].path=" + path("blue"),
				"roster.zookeeper.teams[0].username=" + blue.username(),
				"roster.zookeeper.teams[0].password=" + blue.password())
			.awaitReady();
		this.roster = new InstalledCommand(folder, this.platform.uri(""));
		this.printed = this.roster.output("teams", "add", "red", "--max-znodes", Integer.toString(MAX_ZNODES));
		Map<String, String> secret = new Yaml()
			.<Map<String, Map<String, String>>>load(String.join("\n", printed("# With Helm: a Secret")))
			.get("stringData");
		this.users.put("red", new User("red", credentials(secret, ""), credentials(secret, "client-")));
		for (String team : TEAMS) {
			List<String> more = new ArrayList<>(List.of("roster.dns.port=" + dnsPort(team)));
			for (RunningApplication other : this.registries.values()) {
				more.addAll(List.of("roster.imports[0].url=" + other.uri(""), "roster.imports[0].services=billing"));
			}
			this.registries.put(team, launch("registry-server", team, more.toArray(String[]::new)));
			this.locks.put(team, launch("lock-service", team));
			this.applications.put(team, launch("demo-bikesvc", team));
		}
		Stream.of(this.registries, this.locks, this.applications)
			.flatMap((each) -> each.values().stream())
			.forEach(RunningApplication::awaitReady);
		// A full quota would refuse an application that registers late.
		Awaitility.await()
			.atMost(BOUND)
			.until(() -> TEAMS.stream().noneMatch((team) -> instances(team, "bikesvc").isEmpty()));
	}

	private static DigestCredentials credentials(@Nullable Map<String, String> secret, String prefix) {
		Map<String, String> keys = Objects.requireNonNull(secret);
		return new DigestCredentials(keys.getOrDefault(prefix + "username", ""),
				keys.getOrDefault(prefix + "password", ""));
	}

	/** The lines below a heading of what the command has printed. */
	private List<String> printed(String heading) {
		return this.printed.lines()
			.dropWhile((line) -> !line.startsWith(heading))
			.skip(1)
			.takeWhile((line) -> !line.isEmpty())
			.toList();
	}

	private RunningApplication launch(String module, String name, String... more) {
		boolean isApplication = module.startsWith("demo");
		List<String> properties = new ArrayList<>(List.of(more));
		properties.addAll(name.equals("red") ? printed(isApplication ? "# Each application" : "# registry-server")
				: settings(user(name), isApplication));
		RunningApplication launched = RunningApplication.launch(module, FreePorts.next(), folder,
				properties.toArray(String[]::new));
		this.running.add(0, launched);
		return launched;
	}

	private List<String> settings(User user, boolean isApplication) {
		DigestCredentials own = isApplication ? user.applications() : user.roster();
		List<String> properties = new ArrayList<>(
				List.of("spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString() + path(user.name()),
						"roster.zookeeper.username=" + own.username(), "roster.zookeeper.password=" + own.password()));
		if (!isApplication) {
			properties.addAll(List.of("roster.zookeeper.clients[0].username=" + user.applications().username(),
					"roster.zookeeper.clients[0].password=" + user.applications().password()));
		}
		return properties;
	}

	/** The removal is no test method, because all test methods need both teams. */
	@AfterAll
	void removeTheTeamsAndStop() throws Exception {
		try {
			anAddedTeamLeavesNothingAlsoWhileItRuns();
			aConfiguredTeamLeavesNothing();
		}
		finally {
			for (AutoCloseable each : this.running) {
				each.close();
			}
			this.ensemble.close();
		}
	}

	private void anAddedTeamLeavesNothingAlsoWhileItRuns() throws Exception {
		assertThat(this.roster.run("teams", "remove", "red", "--yes").output()).contains("still run");
		writesAndLocks("red");
		this.roster.output("teams", "remove", "red", "--yes", "--force");
		assertThat(register("red").status()).isGreaterThanOrEqualTo(400);
		assertThat(acquire("red", "late").status()).isGreaterThanOrEqualTo(400);
		writesAndLocks("blue");
		try (Coordination keeper = connect("platform")) {
			assertThat(keeper.client().getChildren().forPath("/")).doesNotContain("red");
			assertThat(keeper.client().getChildren().forPath("/roster")).doesNotContain("teams");
			assertThat(keeper.client().getChildren().forPath("/zookeeper/quota")).isEmpty();
		}
	}

	private void aConfiguredTeamLeavesNothing() throws Exception {
		ZkCli.run(this.ensemble.connectString(), commands("To set or change a quota", "blue"));
		assertThat(this.roster.output("teams")).containsPattern("teams/blue +\\d+ +200,000 .* 200 MB +CONFIGURED");
		Stream.of(this.applications, this.registries, this.locks).forEach((all) -> one(all, "blue").kill());
		// While it knows the team, it would create the znode again.
		this.platform.kill();
		List<String> removal = commands("To remove such a team", "blue");
		try (Coordination keeper = connect("platform")) {
			// deleteall fails if a session of the team expires meanwhile.
			Awaitility.await().atMost(BOUND).ignoreExceptionsInstanceOf(CliException.class).untilAsserted(() -> {
				ZkCli.run(this.ensemble.connectString(), removal);
				assertThat(keeper.client().getChildren().forPath("/teams")).isEmpty();
			});
			assertThat(keeper.client().getChildren().forPath("/zookeeper/quota")).isEmpty();
		}
	}

	@Test
	void theValuesForHelmNameThePrintedSecret() {
		Map<String, Object> secret = new Yaml().load(String.join("\n", printed("# With Helm: a Secret")));
		Map<String, Object> values = new Yaml().load(String.join("\n", printed("# With Helm: the values")));
		assertThat(secret).containsEntry("kind", "Secret").containsEntry("metadata", Map.of("name", "red-ensemble"));
		assertThat(values).isEqualTo(Map.of("ensembleAccess", Map.of("existingSecret", "red-ensemble"),
				"externalEnsemble", Map.of("connectString", this.ensemble.connectString() + "/red")));
	}

	@Test
	void theServerOfATeamAddsNoTeams() throws Exception {
		assertThat(this.roster.run("teams", "add", "inner", "--url", registry("red", "").toString()).output())
			.contains("has only a part of the ensemble");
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
				walk(own.client(), path(team), paths);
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

	/** One znode and one byte are less than the team has, so no delete makes room. */
	@ParameterizedTest
	@ValueSource(strings = { "-N", "-B" })
	void everyApiReportsAFullQuotaAndStillAllowsDeletions(String limit) throws Exception {
		String eureka = """
				{"instance":{"instanceId":"%s","hostName":"10.0.0.8","port":8080,"leaseInfo":{"durationInSecs":3600}}}""";
		String consul = "{\"Name\":\"full\",\"ID\":\"%s\",\"Address\":\"10.0.0.9\",\"Port\":8080}";
		String instance = "/api/v1/services/orders/instances/" + register("red").json().path("id").asString();
		assertThat(Http.post(registry("red", "/eureka/apps/full"), eureka.formatted("old")).status()).isEqualTo(204);
		assertThat(Http.put(registry("red", "/v1/agent/service/register"), consul.formatted("old")).status())
			.isEqualTo(200);
		RunningApplication application = launch("demo-bikesvc", "red", "spring.application.name=full").awaitReady();
		Awaitility.await().atMost(BOUND).untilAsserted(() -> assertThat(instances("red", "full")).hasSize(3));
		URI lease = one(this.locks, "red").uri("/api/v1/locks/full/leases/" + UUID.randomUUID());
		assertThat(Http.put(lease, "{\"owner\":\"red\",\"ttl\":\"5m\"}").status()).isEqualTo(200);
		RunningApplication late;
		try (LockClient client = LockClient.builder().urls(List.of(one(this.locks, "red").uri(""))).build()) {
			HeldLock held = client.acquire("full-too");
			setQuotaOfRed(limit + " 1");
			late = launch("demo-bikesvc", "red", "spring.application.name=late");
			assertThat(List.of(register("red"),
					Http.post(registry("red", "/eureka/apps/full"), eureka.formatted("new")),
					Http.put(registry("red", "/api/v1/config/full/price"), "{\"value\":\"3\"}"),
					Http.post(registry("red", "/api/v1/znodes"), "{\"path\":\"/more\",\"data\":\"x\"}"),
					acquire("red", "full" + limit), Http.put(one(this.locks, "red").uri("/api/v1/locks/declared"),
							"{\"kind\":\"SEMAPHORE\",\"permits\":2}")))
				.allSatisfy((answer) -> {
					assertThat(answer.status()).as(answer.body()).isEqualTo(429);
					assertThat(answer.json().path("type").asString()).isEqualTo("urn:roster:problem:quota-exceeded");
					assertThat(answer.json().path("detail").asString()).contains("ZooKeeper quota is full");
				});
			Answer refused = Http.put(registry("red", "/v1/agent/service/register"), consul.formatted("new"));
			assertThat(refused.body()).contains("ZooKeeper quota is full");
			assertThat(refused.status()).isEqualTo(429);
			assertThatExceptionOfType(LockRefusedException.class).isThrownBy(() -> client.acquire("another"))
				.withMessageContaining("ZooKeeper quota is full");
			Awaitility.await()
				.atMost(BOUND)
				.untilAsserted(() -> assertThat(late.output())
					.containsPattern("cannot register late .*ZooKeeper quota is full"));
			writesAndLocks("blue");

			assertThat(List.of(Http.put(registry("red", instance + "/heartbeat"), ""),
					Http.put(registry("red", "/eureka/apps/full/old"), ""),
					Http.post(URI.create(lease + "/renew"), "{}"), Http.delete(lease),
					Http.delete(registry("red", instance)), Http.delete(registry("red", "/eureka/apps/full/old")),
					Http.put(registry("red", "/v1/agent/service/deregister/old"), "")))
				.allSatisfy((answer) -> assertThat(answer.status()).as(answer.body()).isIn(200, 204));
			held.close();
			application.stop();
			assertThat(application.output()).doesNotContain("cannot deregister");
			Awaitility.await().atMost(BOUND).untilAsserted(() -> {
				assertThat(instances("red", "full")).isEmpty();
				for (String lock : List.of("full", "full-too")) {
					assertThat(Http.get(one(this.locks, "red").uri("/api/v1/locks/" + lock)).json().path("holders"))
						.isEmpty();
				}
			});
		}
		finally {
			setQuotaOfRed("-N " + MAX_ZNODES, "-B 100000000");
		}
		writesAndLocks("red");
		Awaitility.await().atMost(BOUND).untilAsserted(() -> assertThat(instances("red", "late")).hasSize(1));
		late.stop();
	}

	private void setQuotaOfRed(String... limits) throws Exception {
		ZkCli.run(this.ensemble.connectString(),
				Stream
					.concat(Stream.of("addauth digest " + digest(user("platform").roster())),
							Stream.of(limits).map((limit) -> "setquota " + limit + " /red"))
					.toList());
	}

	@Test
	void aTeamThatFloodsTheEnsembleMakesNoCallOfTheOtherFail() throws Exception {
		try (Flood flood = new Flood(this.ensemble.connectString() + path("red"), user("red").roster(),
				FLOOD_CONNECTIONS)) {
			AtomicInteger rounds = new AtomicInteger();
			// An assertion that fails in here ends the wait.
			Awaitility.await().atMost(BOUND.multipliedBy(2)).pollInterval(Duration.ofMillis(1)).until(() -> {
				boolean isFull = flood.connected() == FLOOD_CONNECTIONS && flood.overQuota() > 0;
				registersLocksAndEnds("blue");
				return isFull && rounds.incrementAndGet() >= 20 && flood.written() > 20_000
						&& flood.overQuota() > 20_000;
			});
			assertThat(register("red").status()).isEqualTo(429);
		}
		assertThat(one(this.applications, "blue").output()).doesNotContain("session lost");
		Awaitility.await().atMost(BOUND).untilAsserted(() -> writesAndLocks("red"));
	}

	private void registersLocksAndEnds(String team) {
		Answer registered = register(team);
		assertThat(registered.status()).as(registered.body()).isEqualTo(201);
		URI lease = one(this.locks, team).uri("/api/v1/locks/rounds/leases/" + UUID.randomUUID());
		Answer acquired = Http.put(lease, "{\"owner\":\"" + team + "\",\"ttl\":\"5m\",\"wait\":\"0s\"}");
		assertThat(acquired.json().path("state").asString()).as(acquired.body()).isEqualTo("HELD");
		assertThat(List.of(Http.delete(lease),
				Http.delete(registry(team,
						"/api/v1/services/orders/instances/" + registered.json().path("id").asString()))))
			.allSatisfy((answer) -> assertThat(answer.status()).as(answer.body()).isIn(200, 204));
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

	/** Commands of the page, with the users and the path of a team. */
	private List<String> commands(String after, String team) throws IOException {
		return ZkCli.commands(PAGE, after)
			.stream()
			.map((line) -> line.replace("roster:PASSWORD-OF-REGISTRY-SERVER", digest(user("platform").roster()))
				.replace("team-a-apps:PASSWORD-OF-ITS-APPLICATIONS", digest(user(team).applications()))
				.replace("team-a:PASSWORD", digest(user(team).roster()))
				.replace("/team-a", path(team)))
			.toList();
	}

	private static String path(String team) {
		return PATHS.getOrDefault(team, "");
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
