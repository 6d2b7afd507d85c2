package io.roster.acceptance.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the manual's comparisons of fencing tokens with Redis and Node.js. */
@Tag("programs")
class FencingTokensIT {

	private static final String PAGE = "how-to/fencing.md";

	@TempDir
	Path folder;

	/** Returns pairs that are equal as doubles, or in the wrong order as text. */
	static List<Arguments> tokens() {
		return List.of(Arguments.of(134639120126312459L, 134639120126312460L),
				Arguments.of(4294967298L, 134639120126312459L), Arguments.of(Long.MAX_VALUE - 1, Long.MAX_VALUE));
	}

	@ParameterizedTest
	@MethodSource("tokens")
	void luaScriptRejectsOnlyTheFormerHolder(long former, long current) throws Exception {
		Files.writeString(this.folder.resolve("fenced-write.lua"), Example.of(PAGE, "redis.call").text());
		String port = String.valueOf(FreePorts.next());
		try (Program redis = Program.start(this.folder, "redis-server", "--bind", "127.0.0.1", "--port", port)) {
			Awaitility.await()
				.atMost(Duration.ofMinutes(2))
				.untilAsserted(() -> assertThat(redis.output()).contains("Ready to accept connections"));
			assertThat(write(port, former, "open")).isEqualTo("1");
			assertThat(write(port, current, "sent")).isEqualTo("1");
			assertThat(write(port, current, "paid")).isEqualTo("1");
			assertThat(write(port, former, "late")).isEqualTo("0");
			assertThat(Program.run(this.folder, "redis-cli", "-p", port, "HMGET", "invoice-42", "token", "value"))
				.isEqualTo(current + "\npaid\n");
		}
	}

	@ParameterizedTest
	@MethodSource("tokens")
	void javaScriptFunctionRejectsOnlyTheFormerHolder(long former, long current) throws Exception {
		assertThat(isStale(former, current)).isEqualTo("true");
		assertThat(isStale(current, current)).isEqualTo("false");
		assertThat(isStale(current, former)).isEqualTo("false");
	}

	private String write(String port, long token, String value) throws IOException, InterruptedException {
		Example call = Example.of(PAGE, "redis-cli").with("redis-cli", "redis-cli -p " + port).with("paid", value);
		return Program.run(this.folder, "env", "ROSTER_FENCING_TOKEN=" + token, "sh", "-c", call.text()).strip();
	}

	private String isStale(long token, long last) throws IOException, InterruptedException {
		String script = Example.of(PAGE, "isStale").text() + "String(isStale('%d', '%d'))".formatted(token, last);
		return Program.run(this.folder, "node", "--print", script).strip();
	}

}
