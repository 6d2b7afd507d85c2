package io.roster.registry.ensemble.embedded;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

import io.roster.ensemble.FreePorts;
import io.roster.registry.ApiClient;
import io.roster.registry.Nodes;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

@Tag("slow")
class EmbeddedMemberTests {

	@TempDir
	@SuppressWarnings("NullAway.Init")
	private Path directory;

	@Test
	void runsWhereNoEnsembleIsConfiguredAndKeepsItsData() throws Exception {
		int port = FreePorts.next();
		try (ConfigurableApplicationContext app = start(port); Nodes nodes = new Nodes("127.0.0.1:" + port)) {
			nodes.addPersistent("kept", 9001);
			awaitInstance(client(app));
			JsonNode ensemble = await().atMost(Duration.ofSeconds(30))
				.until(() -> client(app).json("/api/v1/ensemble"), (each) -> each.get("quorum").asBoolean());
			assertThat(ensemble.get("members").get(0).get("address").asString()).isEqualTo("127.0.0.1:" + port);
		}
		try (ConfigurableApplicationContext app = start(port)) {
			awaitInstance(client(app));
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	@ResourceLock(Resources.SYSTEM_OUT)
	@Tag("variant")
	void aPortInUseEndsTheStartWithOneSentence(CapturedOutput output) throws Exception {
		try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			assertThatException().isThrownBy(() -> start(taken.getLocalPort()).close());
			assertThat(output.toString()).contains("APPLICATION FAILED TO START")
				.contains(String.valueOf(taken.getLocalPort()))
				.doesNotContain("\tat org.springframework");
		}
	}

	@Test
	@Tag("variant")
	void aMachineWithoutAMajorityShowsEveryConfiguredMember() throws Exception {
		List<Integer> ports = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());
		String members = ports.stream()
			.map((port) -> "127.0.0.1:%d:%d;127.0.0.1:%d".formatted(FreePorts.next(), FreePorts.next(), port))
			.collect(Collectors.joining(","));
		try (ConfigurableApplicationContext app = new SpringApplicationBuilder(RegistryServerApplication.class).run(
				"--server.port=0", "--roster.embedded.data-dir=" + this.directory,
				"--roster.embedded.members=" + members, "--roster.embedded.member-id=2",
				"--roster.zookeeper.username=roster", "--roster.zookeeper.password=" + UUID.randomUUID())) {
			await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
				JsonNode ensemble = client(app).json("/api/v1/ensemble");
				assertThat(ensemble.get("quorum")).hasToString("false");
				assertThat(ensemble.get("members"))
					.map((member) -> member.get("id") + " " + member.get("address").asString() + " "
							+ member.get("answers"))
					.containsExactly("1 127.0.0.1:" + ports.get(0) + " false", "2 127.0.0.1:" + ports.get(1) + " true",
							"3 127.0.0.1:" + ports.get(2) + " false");
			});
		}
	}

	private ConfigurableApplicationContext start(int port) {
		return new SpringApplicationBuilder(RegistryServerApplication.class).run("--server.port=0",
				"--roster.embedded.client-port=" + port, "--roster.embedded.data-dir=" + this.directory);
	}

	private static ApiClient client(ConfigurableApplicationContext app) {
		return new ApiClient(app.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
	}

	private static void awaitInstance(ApiClient api) {
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(api.json("/api/v1/services/kept").get("instances")).hasSize(1));
	}

}
