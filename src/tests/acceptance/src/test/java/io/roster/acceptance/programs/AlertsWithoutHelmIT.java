package io.roster.acceptance.programs;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import io.roster.acceptance.Repository;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.cluster.PageCommands;
import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the guide with the packaged files, Prometheus and three processes of
 * {@code roster.jar}. The test chooses addresses and folders, and takes the place of
 * {@code sudo} and systemd. The rules keep their times, so it takes six minutes.
 */
@Tag("programs")
class AlertsWithoutHelmIT {

	private static final Path PACKAGED = Repository.root().resolve("src/server/src/packages/monitoring");

	private static final ConditionFactory AWAIT = Awaitility.await()
		.atMost(Duration.ofMinutes(2))
		.pollInterval(Duration.ofSeconds(2));

	private final PageCommands guide = PageCommands.read("operate.md");

	private final String operatorKey = ApiKeys.random();

	private final String clientKey = ApiKeys.random();

	private final String prometheusAddress = "127.0.0.1:" + FreePorts.next();

	private final List<RunningApplication> servers = new ArrayList<>();

	private final List<String> notifications = new CopyOnWriteArrayList<>();

	private final List<AutoCloseable> resources = new ArrayList<>();

	@TempDir
	private Path folder;

	@AfterEach
	void stop() throws Exception {
		this.servers.forEach(RunningApplication::kill);
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void theGuideLeadsToTheFirstAlert() throws Exception {
		List<String> hashAndKey = run(this.guide.block("Give Prometheus a key", "openssl") + "echo $key").lines()
			.toList();
		startServers(hashAndKey.get(0).split(" ", 2)[0]);
		copyFiles(startReceiver());
		run("key=" + hashAndKey.get(1) + "\n" + this.guide.block("Start Prometheus", "cp"));
		this.resources.add(Program.start(this.folder, "prometheus", "--config.file=etc/prometheus.yml",
				"--storage.tsdb.path=data", "--web.listen-address=" + this.prometheusAddress));
		AWAIT.untilAsserted(() -> assertThat(run(this.guide.block("Start Prometheus", "query")).lines())
			.filteredOn((line) -> line.contains("=> 1 "))
			.hasSize(3));
		AWAIT.untilAsserted(this::assertThatEachPanelHasData);
		AWAIT.untilAsserted(() -> assertThat(query("ALERTS")).isEmpty());
		removeAStaleEntry();

		this.servers.get(2).stop();

		AWAIT.atMost(Duration.ofMinutes(7))
			.untilAsserted(() -> assertThat(run(this.guide.block("Raise a test alert", "query")).strip())
				.contains("RosterMemberDown")
				.hasLineCount(1));
		AWAIT.untilAsserted(() -> assertThat(this.notifications).isNotEmpty()
			.allMatch((body) -> body.contains("RosterMemberDown")));
	}

	private void assertThatEachPanelHasData() {
		JsonNode dashboard = JsonMapper.shared().readTree(PACKAGED.resolve("roster-dashboard.json"));
		assertThat(dashboard.path("panels")).isNotEmpty()
			.allSatisfy((panel) -> assertThat(panel.findValuesAsString("expr"))
				.anySatisfy((expression) -> assertThat(query(expression)).as(expression).isNotEmpty()));
	}

	/** Follows the runbook, for a client of Consul that another principal registered. */
	private void removeAStaleEntry() throws IOException, InterruptedException {
		RunningApplication server = this.servers.get(0);
		Http.Answer registered = Http
			.send(asClient(server.uri("/v1/agent/service/register")).PUT(BodyPublishers.ofString("""
					{"ID":"mail-1","Name":"mail","Address":"127.0.0.1","Port":%1$d,
					 "Check":{"HTTP":"http://127.0.0.1:%1$d/health","Interval":"10s"}}"""
				.formatted(FreePorts.next()))));
		assertThat(registered.status()).as(registered.body()).isEqualTo(200);
		HttpRequest.Builder service = asClient(server.uri("/api/v1/services/mail"));
		String id = AWAIT.until(() -> Http.send(service), (answer) -> answer.json().path("instances").size() == 1)
			.json()
			.at("/instances/0/id")
			.asString();
		run("ROSTER_KEY=" + this.operatorKey + "\n"
				+ PageCommands.read("troubleshooting.md")
					.block("Remove a stale entry", "curl")
					.replace("127.0.0.1:8760", "127.0.0.1:" + server.port())
					.replace("NAME/instances/ID", "mail/instances/" + id));
		AWAIT.untilAsserted(() -> assertThat(Http.send(service).json().path("instances")).isEmpty());
	}

	private HttpRequest.Builder asClient(URI uri) {
		return HttpRequest.newBuilder(uri)
			.header("Authorization", "Bearer " + this.clientKey)
			.header("Content-Type", "application/json");
	}

	private void startServers(String hash) {
		String members = Stream.generate(
				() -> "127.0.0.1:%d:%d;127.0.0.1:%d".formatted(FreePorts.next(), FreePorts.next(), FreePorts.next()))
			.limit(3)
			.collect(Collectors.joining(","));
		for (int id = 1; id <= 3; id++) {
			List<String> settings = new ArrayList<>(List.of("members=" + members, "roster.embedded.member-id=" + id,
					"roster.embedded.data-dir=" + this.folder.resolve("data-" + id), "roster.zookeeper.username=roster",
					"roster.zookeeper.password=only-for-tests", "roster.zookeeper.own-ensemble=true"));
			ApiKeys.properties(0, "ann", "operator", this.operatorKey).forEach(settings::add);
			this.guide.block("Give Prometheus a key", "api-keys")
				.lines()
				.forEach((line) -> settings.add(line.replace(": ", "=").replace("\"HASH\"", hash)));
			ApiKeys.properties(2, "mail", "client", this.clientKey).forEach(settings::add);
			this.servers.add(RunningApplication.launch("src/server", FreePorts.next(), this.folder,
					settings.toArray(String[]::new)));
		}
		this.servers.forEach(RunningApplication::awaitReady);
	}

	/** Starts a server that records what Prometheus sends to Alertmanager. */
	private int startReceiver() throws IOException {
		HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		receiver.createContext("/", (exchange) -> {
			this.notifications.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
			exchange.sendResponseHeaders(200, -1);
			exchange.close();
		});
		receiver.start();
		this.resources.add(() -> receiver.stop(0));
		return receiver.getAddress().getPort();
	}

	private void copyFiles(int alertmanagerPort) throws IOException {
		Files.createDirectory(this.folder.resolve("etc"));
		Path copy = Files.createDirectory(this.folder.resolve("monitoring"));
		Files.copy(PACKAGED.resolve("roster-rules.yml"), copy.resolve("roster-rules.yml"));
		String example = Files.readString(PACKAGED.resolve("prometheus.yml"))
			.replace("localhost:9093", "127.0.0.1:" + alertmanagerPort);
		for (int id = 1; id <= 3; id++) {
			example = example.replace("roster-" + id + ":8760", "127.0.0.1:" + this.servers.get(id - 1).port());
		}
		Files.writeString(copy.resolve("prometheus.yml"), example);
	}

	private String run(String commands) throws IOException, InterruptedException {
		return Program.run(this.folder, "bash", "-ec",
				commands.replace("sudo systemctl restart prometheus", "")
					.replace("sudo ", "")
					.replace("-g prometheus ", "")
					.replace("/etc/prometheus", "etc")
					.replace("localhost:9090", this.prometheusAddress));
	}

	private JsonNode query(String expression) {
		Http.Answer answer = Http.get(URI.create(
				"http://" + this.prometheusAddress + "/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8)));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return answer.json().at("/data/result");
	}

}
