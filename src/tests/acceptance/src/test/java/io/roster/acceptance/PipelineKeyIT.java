package io.roster.acceptance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.acceptance.InstalledCommand.Answer;
import io.roster.ensemble.FreePorts;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code roster config} with a key that may configure one application. */
@NullMarked
@Tag("faults")
class PipelineKeyIT {

	private final String operatorKey = ApiKeys.random();

	private final String pipelineKey = ApiKeys.random();

	@Test
	void aCommandThatWouldTouchAnotherApplicationChangesNothing(@TempDir Path folder) throws Exception {
		try (RunningApplication server = launch(folder)) {
			InstalledCommand roster = new InstalledCommand(folder, server.awaitReady().uri(""));
			InstalledCommand operator = roster.with(Map.of("ROSTER_KEY", this.operatorKey));
			InstalledCommand pipeline = roster.with(Map.of("ROSTER_KEY", this.pipelineKey));
			operator.output("config", "set", "search", "size", "1");
			Path files = Files.createDirectory(folder.resolve("files"));
			Files.writeString(files.resolve("orders.yml"), "db.password: sesame");
			Files.writeString(files.resolve("orders-prod.yml"), "size: 2");
			Files.writeString(files.resolve("search.yml"), "size: 2");

			assertRefused(pipeline.run("config", "apply", files.toString()));
			assertRefused(pipeline.run("config", "set", "search", "size", "2"));
			assertThat(operator.output("config", "get")).contains("search").doesNotContain("orders");
			assertThat(operator.output("config", "export", "search")).contains("1").doesNotContain("2");

			pipeline.output("config", "apply", files.toString(), "--exclude", "search.yml");
			assertThat(pipeline.output("config", "export", "orders")).contains("sesame", "prod");
		}
	}

	private RunningApplication launch(Path folder) {
		return RunningApplication.launch("src/server", FreePorts.next(), folder,
				Stream
					.of(ApiKeys.properties(0, "ann", "operator", this.operatorKey),
							ApiKeys.properties(1, "pipeline", "viewer", this.pipelineKey),
							Stream.of("roster.access.api-keys[1].applications=orders",
									"roster.embedded.client-port=" + FreePorts.next(),
									"roster.embedded.data-dir=" + folder.resolve("data")))
					.flatMap((properties) -> properties)
					.toArray(String[]::new));
	}

	private static void assertRefused(Answer answer) {
		assertThat(answer.output()).contains("may not configure search, but only orders", "nothing was changed");
		assertThat(answer.code()).isEqualTo(1);
	}

}
