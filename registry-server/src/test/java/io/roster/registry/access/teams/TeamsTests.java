package io.roster.registry.access.teams;

import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** Changes of a team that take several steps. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class TeamsTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final String TEAM = "/api/v1/teams/blue";

	private static final String RECORD = "/roster/teams/blue";

	private final DigestCredentials own = new DigestCredentials("roster", UUID.randomUUID().toString());

	private final List<AutoCloseable> opened = new ArrayList<>();

	private LocalEnsemble ensemble;

	private ApiClient api;

	@BeforeEach
	void start() throws Exception {
		this.ensemble = closedLater(LocalEnsemble.start(1));
		this.api = client(server(this.ensemble.connectString(), this.own, "acl-interval=200ms"));
	}

	@AfterEach
	void stop() throws Exception {
		while (!this.opened.isEmpty()) {
			this.opened.remove(this.opened.size() - 1).close();
		}
	}

	@Test
	@Tag("variant")
	void aRemovalThatStallsLeavesANewTeamOfTheSameNameAlone() throws Exception {
		TcpProxy proxy = closedLater(new TcpProxy(this.ensemble.connectString()));
		ApiClient stalling = client(server(proxy.connectString(), this.own, Duration.ofSeconds(10)));
		CuratorFramework roster = connect(this.own);
		DigestCredentials old = servers(add());
		CuratorFramework writer = connect(old);
		for (int i = 0; i < 10; i++) {
			writer.getZookeeperClient()
				.getZooKeeper()
				.multi(IntStream.range(0, 1000)
					.mapToObj((each) -> Op.create("/blue/n", new byte[0], only(old), CreateMode.PERSISTENT_SEQUENTIAL))
					.toList());
		}
		FutureTask<HttpResponse<String>> stalled = new FutureTask<>(() -> stalling.send("DELETE", TEAM));
		new Thread(stalled).start();
		await().atMost(BOUND)
			.pollInterval(Duration.ofMillis(5))
			.until(() -> new String(roster.getData().forPath(RECORD), StandardCharsets.UTF_8).contains("removing"));
		proxy.keepRequests();
		assertThat(stalled).isNotDone();

		// It waits for the end of the stalled session, which the client may not.
		// Only then does it delete the znodes.
		await().atMost(BOUND.multipliedBy(3))
			.ignoreException(HttpTimeoutException.class)
			.until(() -> this.api.send("DELETE", TEAM).statusCode() == 404);
		DigestCredentials next = servers(add());
		// The record gets the version that the stalled removal knows.
		roster.setData().forPath(RECORD, roster.getData().forPath(RECORD));
		proxy.mend();
		await().atMost(BOUND).until(stalled::isDone);

		assertThat(team().path("maxZnodes").asLong()).isEqualTo(100_000);
		assertThat(connect(next).create().forPath("/blue/mine")).isEqualTo("/blue/mine");
	}

	@Test
	void aRemovalThatArrivesLateNamesTheTeamByItsId() throws Exception {
		add();
		String late = TEAM + "?id=" + team().path("id").asString();
		expect(204, "DELETE", late);
		add();
		assertThat(expect(409, "DELETE", late)).contains("added again");
		assertThat(team().path("state").asString()).isEqualTo("ADDED");
	}

	@Test
	void theOldPasswordsEndOnceNoProcessUsesThem() throws Exception {
		JsonNode old = add();
		CuratorFramework application = connect(servers(old), applications(old));
		application.create().withACL(only(applications(old))).forPath("/blue/data");
		application.create().withMode(CreateMode.EPHEMERAL).forPath("/blue/data/running");
		JsonNode next = ApiClient.parse(expect(200, "POST", TEAM + "/passwords"));
		assertThat(new String(connect(this.own).getData().forPath(RECORD), StandardCharsets.UTF_8))
			.doesNotContain(servers(next).password(), applications(next).password());
		expect(409, "DELETE", TEAM + "/passwords/old");

		application.delete().forPath("/blue/data/running");
		expect(204, "DELETE", TEAM + "/passwords/old");

		assertClosedTo(old, connect(servers(next), applications(next)));
	}

	@Test
	@Tag("variant")
	void aTeamWorksThroughAllStepsOfAReplacementOfItsPasswords() throws Exception {
		JsonNode old = add();
		ConfigurableApplicationContext first = teamServer(old);
		write(client(first), "first");
		CuratorFramework application = connect(applications(old));
		await().atMost(BOUND).ignoreExceptions().until(() -> application.create().forPath("/blue/locks/kept") != null);
		application.create().forPath("/blue/locks/kept/permit");

		JsonNode next = ApiClient.parse(expect(200, "POST", TEAM + "/passwords?reason=leak"));
		assertThat(ApiClient.parse(expect(200, "POST", TEAM + "/passwords"))).isEqualTo(next);
		assertThat(team().path("replacingPasswords").asBoolean()).isTrue();
		assertThat(new String(connect(this.own).getData().forPath(RECORD), StandardCharsets.UTF_8))
			.doesNotContain(servers(next).password(), applications(next).password());
		CuratorFramework reader = connect(servers(old), applications(old));
		await().atMost(BOUND).until(() -> hasEphemeral(reader));
		assertThat(expect(409, "DELETE", TEAM + "/passwords/old")).contains("still use an old password");

		// Two replicas, which restart one by one.
		String[] both = { "additional[0].username=blue", "additional[0].password=" + servers(next).password(),
				"clients[1].username=blue-apps", "clients[1].password=" + applications(next).password() };
		ConfigurableApplicationContext second = teamServer(old, both);
		write(client(first), "second");
		first.close();
		first = teamServer(old, both);
		CuratorFramework renewed = connect(servers(next), applications(next));
		await().atMost(BOUND).ignoreException(NoAuthException.class).until(() -> !all(renewed).isEmpty());
		second.close();
		ApiClient third = client(teamServer(next));
		write(client(first), "third");
		write(third, "fourth");
		first.close();
		teamServer(next);

		await().atMost(BOUND).untilAsserted(() -> expect(204, "DELETE", TEAM + "/passwords/old"));
		write(third, "fifth");
		assertThat(third.get("/api/v1/config/shop").body()).contains("first", "second", "third", "fourth");
		assertClosedTo(old, renewed);
		assertThat(team().has("replacingPasswords")).isFalse();
		assertThat(expect(409, "DELETE", TEAM + "/passwords/old")).contains("no new passwords");
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(this.api.json("/api/v1/changes").path("changes"))
				.map((change) -> change.path("action").asString() + " " + change.path("reason").asString(""))
				.containsExactly("CHANGED ", "CHANGED leak", "CREATED "));
	}

	@Test
	void onlyTheTeamSeesItsCallsAndItsBucketsAreRepaired() throws Exception {
		JsonNode users = add();
		ApiClient blue = client(teamServer(users, "acl-interval=200ms"));
		CuratorFramework server = connect(servers(users));
		CuratorFramework application = connect(applications(users));
		String bucket = "/blue/roster/reports/f";
		await().atMost(BOUND).until(() -> server.checkExists().forPath(bucket) != null);
		assertThatExceptionOfType(NoAuthException.class).isThrownBy(() -> application.delete().forPath(bucket));
		server.setACL().withACL(only(servers(users))).forPath(bucket);
		byte[] report = """
				{"application":"shop","calls":[{"service":"stock","instances":1}]}""".getBytes(StandardCharsets.UTF_8);
		await().atMost(BOUND)
			.ignoreException(NoAuthException.class)
			.until(() -> application.create().withMode(CreateMode.EPHEMERAL).forPath(bucket + "/f1", report) != null);
		await().atMost(BOUND).until(() -> blue.get("/api/v1/calls").body().contains("stock"));
		assertThat(expect(200, "GET", "/api/v1/calls")).doesNotContain("stock");
	}

	@Test
	void forceEndsTheOldPasswordsAtOnceAndTheTeamKeepsItsZnodes() throws Exception {
		JsonNode old = add();
		CuratorFramework leaked = connect(servers(old), applications(old));
		leaked.create().withACL(only(applications(old))).forPath("/blue/data");
		leaked.create().withMode(CreateMode.EPHEMERAL).forPath("/blue/data/running");
		JsonNode next = ApiClient.parse(expect(200, "POST", TEAM + "/passwords"));
		assertThat(expect(409, "DELETE", TEAM + "/passwords/old")).contains("/blue/data/running");
		expect(204, "DELETE", TEAM + "/passwords/old?force=true");
		assertClosedTo(old, connect(servers(next), applications(next)));
		expect(204, "DELETE", TEAM + "?force=true");
	}

	@Test
	@Tag("variant")
	void aTeamWithOldAndNewPasswordsCanBeRemoved() throws Exception {
		DigestCredentials old = servers(add());
		DigestCredentials next = servers(ApiClient.parse(expect(200, "POST", TEAM + "/passwords")));
		connect(old).create().creatingParentsIfNeeded().forPath("/blue/old/child");
		connect(next).create().creatingParentsIfNeeded().forPath("/blue/new/child");
		expect(204, "DELETE", TEAM);
		expect(404, "POST", TEAM + "/passwords");
	}

	private void assertClosedTo(JsonNode users, CuratorFramework reader) throws Exception {
		CuratorFramework old = connect(servers(users), applications(users));
		for (String path : all(reader)) {
			assertThatExceptionOfType(NoAuthException.class).as(path).isThrownBy(() -> old.getData().forPath(path));
		}
	}

	private static boolean hasEphemeral(CuratorFramework reader) throws Exception {
		for (String path : all(reader)) {
			Stat stat = reader.checkExists().forPath(path);
			if (stat != null && stat.getEphemeralOwner() != 0) {
				return true;
			}
		}
		return false;
	}

	private static List<String> all(CuratorFramework reader) throws Exception {
		// A running server may delete a znode during the walk.
		return await().atMost(BOUND)
			.pollInSameThread()
			.ignoreException(NoNodeException.class)
			.until(() -> ZKUtil.listSubTreeBFS(reader.getZookeeperClient().getZooKeeper(), "/blue"),
					(paths) -> !paths.isEmpty());
	}

	private static void write(ApiClient server, String key) throws Exception {
		HttpResponse<String> answer = server.send("PUT", "/api/v1/config/shop/" + key, ApiClient.body("value", "1"));
		assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 204);
	}

	private JsonNode add() throws Exception {
		HttpResponse<String> answer = this.api.send("POST", "/api/v1/teams", ApiClient.body("name", "blue"));
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
		return ApiClient.json(answer);
	}

	private JsonNode team() throws Exception {
		return this.api.json("/api/v1/teams").path("teams").path(0);
	}

	private String expect(int status, String method, String path) throws Exception {
		HttpResponse<String> answer = this.api.send(method, path);
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
		return answer.body();
	}

	private ConfigurableApplicationContext teamServer(JsonNode users, String... more) throws Exception {
		List<String> properties = new ArrayList<>(List.of(more));
		properties.add("clients[0].username=blue-apps");
		properties.add("clients[0].password=" + applications(users).password());
		return server(this.ensemble.connectString() + "/blue", servers(users), properties.toArray(String[]::new));
	}

	private ConfigurableApplicationContext server(String connectString, DigestCredentials user, String... more)
			throws Exception {
		return server(connectString, user, Clients.SESSION, more);
	}

	private ConfigurableApplicationContext server(String connectString, DigestCredentials user, Duration session,
			String... more) throws Exception {
		List<String> arguments = new ArrayList<>(List.of("--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + connectString,
				"--spring.cloud.zookeeper.session-timeout=" + session, "--roster.zookeeper.username=" + user.username(),
				"--roster.zookeeper.password=" + user.password()));
		List.of(more).forEach((property) -> arguments.add("--roster.zookeeper." + property));
		ConfigurableApplicationContext server = closedLater(
				new SpringApplicationBuilder(RegistryServerApplication.class).run(arguments.toArray(String[]::new)));
		assertThat(server.getBean(Coordination.class).awaitConnected(BOUND)).isTrue();
		ApiClient client = client(server);
		await().atMost(BOUND).until(() -> client.get("/actuator/health/readiness").statusCode() == 200);
		return server;
	}

	private static ApiClient client(ConfigurableApplicationContext server) {
		return new ApiClient(server.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
	}

	private CuratorFramework connect(DigestCredentials... users) throws InterruptedException {
		Coordination connection = closedLater(Coordination.connect(this.ensemble.connectString(), BOUND,
				CoordinationOptions.defaults().withAccess(new ZnodeAccess(List.of(users), List.of(), List.of()))));
		assertThat(connection.awaitConnected(BOUND)).isTrue();
		return connection.client();
	}

	private <T extends AutoCloseable> T closedLater(T resource) {
		this.opened.add(resource);
		return resource;
	}

	private static List<ACL> only(DigestCredentials user) {
		return new ArrayList<>(List.of(new ACL(Perms.ALL, user.id())));
	}

	private static DigestCredentials servers(JsonNode team) {
		return new DigestCredentials(team.path("username").asString(), team.path("password").asString());
	}

	private static DigestCredentials applications(JsonNode team) {
		return new DigestCredentials(team.path("clientUsername").asString(), team.path("clientPassword").asString());
	}

}
