package io.roster.acceptance.console;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** A Keycloak on a loopback port, with its data in memory. */
final class Keycloak implements AutoCloseable {

	private final String password = UUID.randomUUID().toString();

	private final String url;

	private final Path log;

	private final Process process;

	Keycloak(Path folder) throws IOException {
		int port = FreePorts.next();
		this.url = "http://127.0.0.1:" + port;
		this.log = folder.resolve("keycloak.log");
		try (Stream<Path> unpacked = Files.list(Path.of("target/keycloak"))) {
			ProcessBuilder command = new ProcessBuilder("sh",
					unpacked.findFirst().orElseThrow().resolve("bin/kc.sh").toString(), "start-dev", "--db=dev-mem",
					"--http-host=127.0.0.1", "--http-port=" + port);
			command.environment()
				.putAll(Map.of("KC_BOOTSTRAP_ADMIN_USERNAME", "admin", "KC_BOOTSTRAP_ADMIN_PASSWORD", this.password,
						"JAVA_HOME", System.getProperty("java.home"), "JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1"));
			this.process = command.redirectErrorStream(true).redirectOutput(this.log.toFile()).start();
		}
	}

	void awaitReady() {
		Awaitility.await("Keycloak")
			.atMost(Duration.ofMinutes(5))
			.untilAsserted(() -> assertThat(Files.readString(this.log)).contains("Listening on"));
	}

	String url() {
		return this.url;
	}

	/** Calls the API for administrators, below {@code /admin/realms}. */
	JsonNode admin(String method, String path, String body) {
		String token = tokens("master",
				"grant_type=password&client_id=admin-cli&username=admin&password=" + this.password)
			.get("access_token")
			.asString();
		return json(HttpRequest.newBuilder(URI.create(this.url + "/admin/realms" + path))
			.header("Authorization", "Bearer " + token)
			.header("Content-Type", "application/json")
			.method(method, HttpRequest.BodyPublishers.ofString(body)));
	}

	JsonNode tokens(String realm, String form) {
		return json(HttpRequest.newBuilder(URI.create(this.url + "/realms/" + realm + "/protocol/openid-connect/token"))
			.header("Content-Type", "application/x-www-form-urlencoded")
			.POST(HttpRequest.BodyPublishers.ofString(form)));
	}

	private static JsonNode json(HttpRequest.Builder request) {
		Http.Answer answer = Http.send(request);
		assertThat(answer.status()).as(answer.body()).isLessThan(300);
		return JsonMapper.shared().readTree(answer.body());
	}

	@Override
	public void close() {
		this.process.descendants().forEach(ProcessHandle::destroyForcibly);
		this.process.destroyForcibly().onExit().join();
	}

}
