package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.roster.acceptance.RunningApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Instances of the last release and of this build agree on the claims of their tasks. */
@Tag("upgrade")
class TaskUpgradeIT {

	private static final Instant START = Instant.parse("2020-01-01T00:30:00Z");

	private static final String OWN_TASKS = "--roster.locks.client.own-tasks=";

	private static final List<String> BOTH = List.of("occurrence 1", "cron", "rate", "occurrence 2", "cron", "rate");

	private static final List<String> ONLY_THE_SECOND = List.of("occurrence 1", "occurrence 2", "cron", "rate");

	@TempDir
	private Path temporary;

	/** The first occurrence of each instance is the last one of the instance before. */
	@Test
	void noOccurrenceRunsTwiceInARollingUpgradeAndItsRollback() throws Exception {
		Build released = Build.of(Release.last());
		try (RunningApplication server = DataFolder.withUser(this.temporary.resolve("data"))
			.serve(released, this.temporary)) {
			assertThat(run(released, server, 0)).isEqualTo(BOTH);
			assertThat(run(Build.present(), server, 1)).isEqualTo(ONLY_THE_SECOND);
			assertThat(run(released, server, 2)).isEqualTo(ONLY_THE_SECOND);

			assertThat(run(released, server, 0, OWN_TASKS + false)).isEqualTo(BOTH);
			assertThat(run(Build.present(), server, 1, OWN_TASKS + false)).isEqualTo(ONLY_THE_SECOND);

			assertKeepAtLeastPasses(released, Build.present(), server, "orders");
			assertKeepAtLeastPasses(Build.present(), released, server, "stock");
		}
	}

	private static void assertKeepAtLeastPasses(Build from, Build to, RunningApplication server, String application)
			throws IOException, InterruptedException {
		String[] properties = { "--kept=0 0 * * * *", "--application=" + application };
		assertThat(run(from, server, 0, properties)).containsOnlyOnce("kept");
		assertThat(run(to, server, 1, properties)).isEqualTo(ONLY_THE_SECOND);
	}

	private static List<String> run(Build build, RunningApplication server, int hour, String... properties)
			throws IOException, InterruptedException {
		List<String> arguments = new ArrayList<>(List.of(properties));
		arguments.addAll(List.of("--spring.application.name=${application:billing}",
				"--roster.locks.client.urls=" + server.uri(""), "--start=" + START.plus(Duration.ofHours(hour))));
		return Build.run(build.root(), build.java(TaskProgram.class, arguments).toArray(String[]::new))
			.lines()
			.filter((line) -> line.startsWith(TaskProgram.RAN))
			.map((line) -> line.substring(TaskProgram.RAN.length()))
			.toList();
	}

}
