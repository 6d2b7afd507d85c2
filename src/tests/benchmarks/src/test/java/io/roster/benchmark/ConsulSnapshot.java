package io.roster.benchmark;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.acceptance.Http;
import io.roster.ensemble.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * {@code consul snapshot save}, from one server with the current values of an
 * {@link Installation}.
 */
final class ConsulSnapshot {

	/** Consul's limit. */
	private static final int VALUES_OF_A_TRANSACTION = 64;

	private ConsulSnapshot() {
	}

	static Cost measure(String program, Installation installation, Path folder) throws Exception {
		int port = FreePorts.next();
		String url = "http://127.0.0.1:" + port;
		Process server = new ProcessBuilder(program, "agent", "-server", "-bootstrap", "-bind=127.0.0.1",
				"-data-dir=" + folder.resolve("consul"), "-http-port=" + port, "-server-port=" + FreePorts.next(),
				"-serf-lan-port=" + FreePorts.next(), "-serf-wan-port=-1", "-dns-port=-1",
				"-hcl=disable_update_check=true", "-hcl=performance{raft_multiplier=1}")
			.redirectErrorStream(true)
			.redirectOutput(folder.resolve("consul.log").toFile())
			.start();
		try {
			await("Consul").atMost(Duration.ofMinutes(1)).until(() -> Http.get(URI.create(url + "/v1/kv/a")).is(404));
			fill(URI.create(url + "/v1/txn"), installation);
			Cost.awaitQuiet(server.pid(), 200);
			Path file = folder.resolve("consul.snapshot");
			return Cost.of(server.pid(), () -> {
				Process save = new ProcessBuilder(program, "snapshot", "save", "-http-addr=" + url, file.toString())
					.redirectOutput(ProcessBuilder.Redirect.DISCARD)
					.redirectError(ProcessBuilder.Redirect.INHERIT)
					.start();
				assertThat(save.onExit().get(1, TimeUnit.MINUTES).exitValue()).isZero();
				return Files.size(file);
			});
		}
		finally {
			server.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
		}
	}

	private static void fill(URI transactions, Installation installation) {
		int each = installation.valuesEach();
		int values = installation.services() * each;
		for (int from = 0; from < values; from += VALUES_OF_A_TRANSACTION) {
			String body = IntStream.range(from, Math.min(values, from + VALUES_OF_A_TRANSACTION))
				.mapToObj((number) -> set(installation.service(number / each), number % each))
				.collect(Collectors.joining(",", "[", "]"));
			Installation.check(Http.put(transactions, body));
		}
	}

	private static String set(String application, int number) {
		byte[] value = Installation.value(number).getBytes(StandardCharsets.UTF_8);
		return "{\"KV\":{\"Verb\":\"set\",\"Key\":\"config/%s/%s\",\"Value\":\"%s\"}}".formatted(application,
				Installation.key(number), Base64.getEncoder().encodeToString(value));
	}

}
