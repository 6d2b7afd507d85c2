package io.roster.acceptance;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TestCertificates;
import org.apache.zookeeper.ClientCnxnSocketNetty;
import org.apache.zookeeper.client.ZKClientConfig;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An installation with the settings of the pages is closed. The tests choose only
 * addresses, ports and folders. The chart is in {@code ClosedByDefaultTests}.
 */
@Tag("faults")
class ClosedByThePagesIT {

	private final PageSettings pages = new PageSettings();

	private final int port = FreePorts.next();

	private final int clientPort = FreePorts.next();

	private final String connectString = "127.0.0.1:" + this.clientPort;

	private final List<RunningApplication> running = new ArrayList<>();

	@TempDir
	Path folder;

	@AfterEach
	void stop() {
		this.running.forEach(RunningApplication::kill);
	}

	@Test
	void theCommentedSettingsOfThePackageSecureTheServer() throws Exception {
		Path file = Files.writeString(this.folder.resolve("application.yml"), this.pages.ofPackage());
		RunningApplication server = launch("src/server", Host.LOOPBACK, this.port,
				List.of("spring.config.additional-location=" + file, "members=" + thisMachine()));
		Path issuer = this.folder.resolve("data/ca.crt");
		Awaitility.await().atMost(Doors.BOUND).until(() -> server.output().contains("Started "));
		Doors doors = new Doors(trusting(issuer), URI.create("https://127.0.0.1:" + this.port), this.pages.key,
				this.connectString, tls(issuer));

		assertClosed(doors);
		assertThat(server.output()).doesNotContain("Open access:");
	}

	@Test
	void theCommandForThreeMachinesSecuresZooKeeper() throws Exception {
		List<String> settings = new ArrayList<>(this.pages.ofThreeMachines());
		settings.addAll(List.of("members=" + thisMachine(), "roster.zookeeper.password=" + this.pages.password));
		RunningApplication server = launch("src/server", Host.LOOPBACK, this.port, settings);
		// HTTP stays on loopback, without credentials.
		Doors doors = new Doors(HttpClient.newHttpClient(), server.uri(""), "", this.connectString,
				new ZKClientConfig());
		doors.addTeam("team-a");

		doors.assertZooKeeperIsClosed(doors.addTeam("team-b"));
		assertThat(new InstalledCommand(this.folder, server.uri("")).run("doctor").output())
			.contains("Access", "note Everybody on the server's machine")
			.doesNotContain("OPEN");
	}

	@Test
	void theSettingsForDockerComposeSecureTheServer() throws Exception {
		List<String> environment = new ArrayList<>(List.of("env"));
		environment.addAll(this.pages.ofCompose("registry-server"));
		try (LocalEnsemble ensemble = LocalEnsemble.start(1)) {
			RunningApplication server = launch("registry-server", new Host("127.0.0.1", environment), this.port,
					List.of("spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
							"roster.console.lock-service=http://127.0.0.1:" + FreePorts.next()));

			assertClosed(new Doors(HttpClient.newHttpClient(), server.uri(""), this.pages.key, ensemble.connectString(),
					new ZKClientConfig()));
		}
		assertThat(this.pages.ofCompose("lock-service")).contains("ROSTER_ZOOKEEPER_PASSWORD=" + this.pages.password);
		for (String demo : List.of("demo-bikesvc-1", "demo-bikesvc-2", "demo-consumer")) {
			assertThat(this.pages.ofCompose(demo)).contains("ROSTER_ZOOKEEPER_USERNAME=apps",
					"ROSTER_ZOOKEEPER_PASSWORD=" + this.pages.applicationsPassword);
		}
	}

	/** Against the advice, all teams have the same certificate. */
	@Test
	void theSecurityGuideSecuresAServerWhoseTeamsShareACertificate() throws Exception {
		TestCertificates member = TestCertificates.create(this.folder, "roster");
		TestCertificates shared = TestCertificates.create(this.folder, "applications");
		String trusted = TestCertificates.certificatesPem(member, shared);
		List<String> settings = new ArrayList<>(this.pages.ofSecurePage());
		settings.addAll(this.pages.ofTls(files("ensemble", member, trusted)));
		settings.addAll(
				List.of("roster.embedded.client-certificates=true", "roster.embedded.client-port=" + this.clientPort));
		RunningApplication server = launch("registry-server", Host.LOOPBACK, this.port, settings);
		Path ofTeams = files("teams", shared, trusted);
		ZKClientConfig tls = tls(ofTeams.resolve("ca.crt"));
		tls.setProperty("zookeeper.ssl.keyStore.location", ofTeams.resolve("both.pem").toString());
		Doors doors = new Doors(HttpClient.newHttpClient(), server.uri(""), this.pages.key, this.connectString, tls);
		JsonNode teamA = doors.addTeam("team-a");
		JsonNode teamB = doors.addTeam("team-b");
		String keyOfTeam = ApiKeys.random();
		RunningApplication ofTeam = launchTeam(teamA, keyOfTeam, ofTeams).awaitReady();

		try (Stranger program = doors.client(Doors.applications(teamA));
				Stranger other = doors.client(Doors.applications(teamB))) {
			Awaitility.await().atMost(Doors.BOUND).until(() -> program.mayRead("/team-a/servers"));
			String instance = program.createAsCreator("/team-a/servers/billing", "10.0.0.7:8080");
			Awaitility.await("the instance is closed to the other team")
				.atMost(Doors.BOUND.dividedBy(3))
				.until(() -> !other.mayRead(instance));
			assertThat(Doors.allowed(other, instance)).isSubsetOf("exists");
			assertThat(Doors.allowed(program, instance)).contains("getData", "setData", "delete");
		}
		assertThat(new Doors(doors.http(), ofTeam.uri(""), keyOfTeam, this.connectString, tls).warnings())
			.containsExactly("shared-certificate");
		doors.assertZooKeeperIsClosed(teamB);
		doors.assertHttpIsClosed(keyOfTeam);
		doors.assertApplicationsWork("apps:" + this.pages.applicationsPassword);
		assertThat(doors.warnings()).isEmpty();
	}

	private void assertClosed(Doors doors) throws IOException, InterruptedException {
		doors.addTeam("team-a");
		doors.assertZooKeeperIsClosed(doors.addTeam("team-b"));
		doors.assertHttpIsClosed(ApiKeys.random());
		doors.assertApplicationsWork("apps:" + this.pages.applicationsPassword);
		assertThat(doors.warnings()).isEmpty();
	}

	private RunningApplication launchTeam(JsonNode team, String key, Path certificates) {
		List<String> settings = new ArrayList<>(this.pages.ofTls(certificates));
		ApiKeys.properties(0, "ann", "operator", key).forEach(settings::add);
		settings.addAll(List.of("spring.cloud.zookeeper.connect-string=" + team.path("connectString").asString(),
				"roster.zookeeper.username=" + team.path("username").asString(),
				"roster.zookeeper.password=" + team.path("password").asString(),
				"roster.zookeeper.clients[0].username=" + team.path("clientUsername").asString(),
				"roster.zookeeper.clients[0].password=" + team.path("clientPassword").asString()));
		return launch("registry-server", Host.LOOPBACK, FreePorts.next(), settings);
	}

	private RunningApplication launch(String module, Host host, int httpPort, List<String> settings) {
		List<String> all = new ArrayList<>(settings);
		all.add("roster.embedded.data-dir=" + this.folder.resolve("data"));
		if (host.equals(Host.LOOPBACK)) {
			all.add("server.address=127.0.0.1");
		}
		RunningApplication server = RunningApplication.launch(module, host, httpPort, this.folder,
				all.toArray(String[]::new));
		this.running.add(server);
		return server;
	}

	private String thisMachine() {
		return "127.0.0.1:%d:%d;%s".formatted(FreePorts.next(), FreePorts.next(), this.connectString);
	}

	private Path files(String name, TestCertificates own, String trusted) throws IOException {
		Path files = Files.createDirectory(this.folder.resolve(name));
		Files.writeString(files.resolve("ca.crt"), trusted);
		Files.writeString(files.resolve("tls.crt"), TestCertificates.certificatesPem(own));
		Files.writeString(files.resolve("tls.key"), own.keyPem());
		Files.writeString(files.resolve("both.pem"), own.keyPem() + TestCertificates.certificatesPem(own));
		return files;
	}

	private static ZKClientConfig tls(Path issuers) {
		ZKClientConfig config = new ZKClientConfig();
		config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
		config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, ClientCnxnSocketNetty.class.getName());
		config.setProperty("zookeeper.ssl.trustStore.location", issuers.toString());
		config.setProperty("zookeeper.ssl.trustStore.type", "PEM");
		return config;
	}

	private static HttpClient trusting(Path issuer) throws Exception {
		return HttpClient.newBuilder().sslContext(SharedSecretIT.trust(issuer)).build();
	}

}
