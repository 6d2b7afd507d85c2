package io.roster.acceptance.programs;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Runs the manual's example with HAProxy. Unbound is the network's DNS server. */
@Tag("programs")
@TestInstance(Lifecycle.PER_CLASS)
class HaproxyIT {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final String DEFAULTS = """
			global
			    maxconn 100
			defaults
			    timeout connect 5s
			    timeout client 50s
			    timeout server 50s
			""";

	private final int rosterDns = FreePorts.next();

	private final int networkDns = FreePorts.next();

	private Path folder;

	@AutoClose
	private RunningApplication registry;

	@AutoClose
	private Program unbound;

	@AutoClose
	private Backends backends;

	@BeforeAll
	void start(@TempDir Path temporary) throws IOException {
		this.folder = temporary;
		this.registry = RunningApplication.launch("registry-server", FreePorts.next(), temporary,
				"roster.embedded.client-port=" + FreePorts.next(),
				"roster.embedded.data-dir=" + temporary.resolve("data"), "roster.dns.port=" + this.rosterDns);
		Path config = Files.writeString(temporary.resolve("unbound.conf"), """
				server:
				    interface: 127.0.0.1
				    port: %d
				    directory: "%s"
				    chroot: ""
				    username: ""
				    pidfile: ""
				    use-syslog: no
				    module-config: "iterator"
				    local-zone: "." static
				    local-zone: "example." redirect
				    local-data: "example. A 127.0.0.1"
				remote-control:
				    control-enable: no
				""".formatted(this.networkDns, temporary));
		this.unbound = Program.start(temporary, "unbound", "-d", "-c", config.toString());
		this.backends = Backends.start(61);
		this.registry.awaitReady();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 10, 60 })
	void reachesAllInstancesWithIpAddresses(int count) throws IOException {
		assertReaches(example(), "bikes" + count, "127.0.0.1", count, count);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 10, 60 })
	void reachesAllInstancesWithHostNames(int count) throws IOException {
		assertReaches(example(), "named" + count, "bikes.example", count, count);
	}

	/** Five instances fit into an answer, so HAProxy must use several answers. */
	@ParameterizedTest
	@ValueSource(ints = { 10, 60 })
	void servesAllRequestsFromTruncatedAnswers(int count) throws IOException {
		assertReaches(example().with("accepted_payload_size 8192", ""), "small" + count, "127.0.0.1", count, 8);
	}

	private Example example() throws IOException {
		return Example.of("how-to/other-languages.md", "server-template")
			.with(":8653", ":" + this.rosterDns)
			.with("10.0.0.2:53", "127.0.0.1:" + this.networkDns);
	}

	private void assertReaches(Example example, String service, String address, int count, int expected)
			throws IOException {
		List<Integer> ports = this.backends.ports().subList(0, count);
		ports.forEach((port) -> register(service, address, port));
		register(service + "@anna", address, this.backends.ports().get(count));
		String bind = "127.0.0.1:" + FreePorts.next();
		Path config = Files.writeString(this.folder.resolve(service + ".cfg"),
				DEFAULTS + example.with(":8000", bind).with("bikesvc", service).text());
		try (Program haproxy = Program.start(this.folder, "haproxy", "-db", "-f", config.toString())) {
			URI site = URI.create("http://" + bind + "/");
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(Http.get(site).status()).as("%s", haproxy.output()).isEqualTo(200));
			Set<Integer> reached = new HashSet<>();
			await().atMost(BOUND).pollInterval(Duration.ofMillis(1)).until(() -> {
				Http.Answer answer = Http.get(site);
				assertThat(answer.status()).as("%s", haproxy.output()).isEqualTo(200);
				reached.add(Integer.valueOf(answer.body()));
				return reached.size();
			}, (size) -> size >= expected);
			assertThat(reached).isSubsetOf(ports);
		}
	}

	private void register(String service, String address, int port) {
		Http.Answer answer = Http.post(this.registry.uri("/api/v1/services/" + service + "/instances"),
				"{\"address\":\"%s\",\"port\":%d,\"ttl\":\"5m\"}".formatted(address, port));
		assertThat(answer.status()).as("%s", answer.body()).isEqualTo(201);
	}

}
