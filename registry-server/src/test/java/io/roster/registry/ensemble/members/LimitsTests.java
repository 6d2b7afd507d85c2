package io.roster.registry.ensemble.members;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

import io.roster.coordination.Coordination;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.MemberConfig;
import io.roster.ensemble.MemberProcess;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The member is a process, because the allowed four-letter words are those of a whole
 * JVM.
 */
@Tag("slow")
class LimitsTests {

	private static final Duration BOUND = Duration.ofMinutes(1);

	private static final String LIMITS = "/api/v1/ensemble/limits";

	private final int port = FreePorts.next();

	private final String address = "127.0.0.1:" + this.port;

	private final Deque<AutoCloseable> started = new ArrayDeque<>();

	@AfterEach
	void stop() throws Exception {
		for (AutoCloseable each : this.started) {
			each.close();
		}
	}

	@Test
	void eachLimitIsNamedFrom80PercentOnOrIsUnknown(@TempDir Path folder) throws Exception {
		AutoCloseable member = startMember(folder, "srvr,conf");
		Coordination client = connect();
		ConfigurableApplicationContext server = new SpringApplicationBuilder(RegistryServerApplication.class).run(
				"--server.port=0", "--roster.console.lock-service=",
				"--spring.cloud.zookeeper.connect-string=" + this.address);
		this.started.push(server);
		ApiClient api = new ApiClient(server.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
		await().atMost(BOUND)
			.untilAsserted(
					() -> assertThat(api.get(LIMITS).body()).isEqualTo("{\"near\":[],\"unknown\":[],\"usage\":[]}"));

		fill(client, "/roster/reports/0", 79);
		for (String path : List.of("/servers", "/services/bikes", "/roster/reports/a")) {
			fill(client, path, 80);
			awaitText(api, "near", "The names in " + path + " fill 80%");
		}
		assertThat(api.json(LIMITS).get("near")).hasSize(3);

		// With the test's client and the server, these are 16 of 20 connections.
		for (int i = 0; i < 14; i++) {
			connect();
		}
		awaitText(api, "unknown", "does not answer 'stat'");
		member.close();
		awaitText(api, "unknown", "the names in /servers");
		startMember(folder, "srvr,conf,stat");
		awaitText(api, "near", "127.0.0.1 has 16 of 20 connections");
	}

	private static void awaitText(ApiClient api, String field, String text) {
		await().atMost(BOUND).untilAsserted(() -> assertThat(api.json(LIMITS).get(field).toString()).contains(text));
	}

	private static void fill(Coordination client, String path, int percent) throws Exception {
		client.ensurePath(path).join();
		for (int i = 0; i < percent; i++) {
			client.client()
				.create()
				.forPath(path + "/" + i + "n".repeat(Integer.getInteger("jute.maxbuffer", 1 << 20) / 100), new byte[0]);
		}
	}

	private Coordination connect() throws InterruptedException {
		Coordination client = Coordination.connect(this.address, Duration.ofSeconds(30));
		this.started.push(client);
		assertThat(client.awaitConnected(BOUND)).isTrue();
		return client;
	}

	private AutoCloseable startMember(Path folder, String words) throws IOException {
		Path file = folder.resolve("zoo.cfg");
		try (Writer writer = Files.newBufferedWriter(file)) {
			MemberConfig.standalone(folder.resolve("data"), this.port)
				.with("maxClientCnxns", "20")
				.with("4lw.commands.whitelist", words)
				.toProperties()
				.store(writer, null);
		}
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-classpath", System.getProperty("java.class.path"),
				MemberProcess.class.getName(), file.toString(), "1")
			.redirectErrorStream(true)
			.redirectOutput(folder.resolve("member.log").toFile())
			.start();
		AutoCloseable member = () -> process.destroyForcibly().waitFor();
		this.started.addLast(member);
		return member;
	}

}
