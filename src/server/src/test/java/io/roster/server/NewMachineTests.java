package io.roster.server;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.ensemble.FreePorts;
import io.roster.ensemble.MemberStartException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * The package starts Roster on a new machine before the machine has its list of members.
 * The znodes of such a start must not count as a user's data.
 */
@Tag("slow")
@Isolated("the login of the members is a setting of the JVM")
class NewMachineTests {

	private final HttpClient http = HttpClient.newHttpClient();

	private final int[] ports = IntStream.generate(FreePorts::next).limit(9).toArray();

	@TempDir
	private Path folder;

	@Test
	void theDataOfAMachineThatHasOnlyStartedIsSetAside() {
		assertDataIsSetAsideAfter(1);
	}

	@Test
	@Tag("variant")
	void theDataOfAMachineThatHasOnlyRestartedIsSetAside() {
		assertDataIsSetAsideAfter(2);
	}

	private void assertDataIsSetAsideAfter(int starts) {
		for (int i = 0; i < starts; i++) {
			try (ConfigurableApplicationContext alone = start()) {
				awaitReady(alone);
			}
		}
		startAsSecondMember().close();
		assertThat(this.folder.resolve("unused-1")).isNotEmptyDirectory();
	}

	@Test
	void aMachineWithAStoredValueRefusesToStartAsTheSecondMember() throws Exception {
		try (ConfigurableApplicationContext alone = start()) {
			awaitReady(alone);
			assertThat(send(request(alone, "/api/v1/config/shop/price").header("Content-Type", "application/json")
				.PUT(BodyPublishers.ofString("{\"value\":\"2.50\"}")))).isBetween(200, 201);
		}
		assertThatException().isThrownBy(this::startAsSecondMember)
			.havingRootCause()
			.isInstanceOf(MemberStartException.class)
			.withMessageContaining("Only the first member can bring data");
		assertThat(this.folder.resolve("version-2")).isNotEmptyDirectory();
	}

	private ConfigurableApplicationContext startAsSecondMember() {
		List<String> members = new ArrayList<>();
		for (int i = 0; i < this.ports.length; i += 3) {
			members.add("127.0.0.1:%d:%d;127.0.0.1:%d".formatted(this.ports[i], this.ports[i + 1], this.ports[i + 2]));
		}
		return start("--members=" + String.join(",", members), "--roster.embedded.member-id=2");
	}

	private ConfigurableApplicationContext start(String... more) {
		List<String> arguments = new ArrayList<>(
				List.of("--server.port=0", "--roster.embedded.client-port=" + this.ports[5],
						"--roster.embedded.data-dir=" + this.folder, "--roster.zookeeper.username=roster",
						"--roster.zookeeper.password=only-for-tests", "--roster.zookeeper.own-ensemble=true"));
		arguments.addAll(List.of(more));
		return RosterServer.application().run(arguments.toArray(String[]::new));
	}

	private void awaitReady(ConfigurableApplicationContext server) {
		await().atMost(Duration.ofMinutes(1)).until(() -> send(request(server, "/actuator/health/readiness")) == 200);
	}

	private static HttpRequest.Builder request(ConfigurableApplicationContext server, String path) {
		String port = server.getEnvironment().getRequiredProperty("local.server.port");
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
	}

	private int send(HttpRequest.Builder request) throws Exception {
		return this.http.send(request.build(), BodyHandlers.discarding()).statusCode();
	}

}
