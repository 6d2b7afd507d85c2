package io.roster.acceptance.programs;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Runs the manual's example with the Traefik that {@code traefik.program} names. */
@Tag("programs")
class TraefikIT {

	private static final String PAGE = "how-to/move-from-consul.md";

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final String VIEWER = ApiKeys.random();

	private static final String OPERATOR = ApiKeys.random();

	private static final int ROSTER_PORT = FreePorts.next();

	@SuppressWarnings("NullAway.Init")
	private static RunningApplication roster;

	@SuppressWarnings("NullAway.Init")
	private static LocalEnsemble ensemble;

	private final int port = FreePorts.next();

	@BeforeAll
	static void startRoster(@TempDir Path folder) {
		ensemble = LocalEnsemble.start(1);
		List<String> properties = new ArrayList<>(List.of("server.address=127.0.0.1",
				"spring.cloud.zookeeper.connect-string=" + ensemble.connectString()));
		ApiKeys.properties(0, "traefik", "viewer", VIEWER).forEach(properties::add);
		ApiKeys.properties(1, "ann", "operator", OPERATOR).forEach(properties::add);
		roster = RunningApplication.launch("registry-server", ROSTER_PORT, folder, properties.toArray(String[]::new));
		roster.awaitReady();
		await().atMost(BOUND).until(() -> call("GET", "", "").is(200));
	}

	@AfterAll
	static void stopRoster() {
		roster.close();
		ensemble.close();
	}

	@Test
	void requestsReachAllInstancesExceptLanesAndDrainedInstances(@TempDir Path folder) throws IOException {
		try (Backends normal = Backends.start(60);
				Backends laptop = Backends.start(1);
				Program traefik = startTraefik(folder)) {
			register("shop@anna", laptop.ports().get(0));
			List<String> ids = new ArrayList<>();
			for (int count : List.of(1, 10, 60)) {
				for (int backend : normal.ports().subList(ids.size(), count)) {
					ids.add(register("shop", backend));
				}
				awaitAnswersFrom(normal.ports().subList(0, count), traefik);
			}
			assertThat(call("PATCH", "/shop/instances/" + ids.get(0), "{\"status\":\"DRAINING\"}").status())
				.isEqualTo(200);
			awaitAnswersFrom(normal.ports().subList(1, 60), traefik);
		}
	}

	private Program startTraefik(Path folder) throws IOException {
		Example example = Example.of(PAGE, "consulCatalog")
			.with("registry-server:8760", "127.0.0.1:" + ROSTER_PORT)
			.with("VIEWER-KEY", VIEWER);
		Path file = Files.writeString(folder.resolve("traefik.yml"), example.text() + """
				global: {checkNewVersion: false, sendAnonymousUsage: false}
				entryPoints: {web: {address: "127.0.0.1:%d"}}
				""".formatted(this.port));
		return Program.start(folder, System.getProperty("traefik.program", "traefik"), "--configFile=" + file);
	}

	private void awaitAnswersFrom(List<Integer> backends, Program traefik) {
		await().atMost(BOUND).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
			List<String> answers = Stream.generate(() -> shop().body()).limit(2L * backends.size()).toList();
			assertThat(answers).as("%s", traefik.output())
				.hasSameElementsAs(backends.stream().map(String::valueOf).toList());
		});
	}

	private Http.Answer shop() {
		return Http.get(URI.create("http://127.0.0.1:" + this.port + "/shop"));
	}

	private static String register(String service, int backend) throws IOException {
		String tags = Example.of(PAGE, "metadata.tags").text().strip().split("=", 2)[1];
		Http.Answer answer = call("POST", "/" + service + "/instances", """
				{"address":"127.0.0.1","port":%d,"ttl":"10m","metadata":{"tags":"%s"}}""".formatted(backend, tags));
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		return answer.json().get("id").asString();
	}

	private static Http.Answer call(String method, String path, String body) {
		return Http
			.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ROSTER_PORT + "/api/v1/services" + path))
				.header("Authorization", "Bearer " + OPERATOR)
				.header("Content-Type", "application/json")
				.method(method, BodyPublishers.ofString(body)));
	}

}
