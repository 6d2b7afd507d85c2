package io.roster.acceptance.command;

import java.nio.file.Path;
import java.util.Map;

import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.InstalledCommand.Answer;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** The command at a {@code roster.jar} that has a name. */
@Tag("installed-command")
@EnabledOnOs(OS.LINUX)
class InstallationNameIT {

	@TempDir
	Path folder;

	@Test
	void theCommandNamesTheInstallationAndChangesNoOther() throws Exception {
		try (RunningApplication server = RunningApplication.launch("src/server", FreePorts.next(), this.folder,
				"roster.embedded.data-dir=" + this.folder.resolve("data"),
				"roster.embedded.client-port=" + FreePorts.next(), "roster.installation.name=staging")) {
			InstalledCommand roster = new InstalledCommand(this.folder, server.awaitReady().uri(""))
				.with(Map.of("ROSTER_INSTALLATION", "prod"));
			Path trace = this.folder.resolve("trace");
			assertRefused(roster.run("config", "set", "orders", "size", "20"));
			assertRefused(roster.run("lock", "job", "--lock-service", server.uri("").toString(), "--", "touch",
					trace.toString()));
			assertThat(trace).doesNotExist();

			InstalledCommand anywhere = roster.with(Map.of("ROSTER_INSTALLATION", ""));
			assertThat(anywhere.run("config", "get", "orders", "size").code()).isOne();
			assertThat(anywhere.run("status").output()).startsWith("Name       staging\n");
			assertThat(anywhere.run("status", "--json").output()).containsPattern("\"installation\": ?\"staging\"");
			assertThat(anywhere.output("config", "set", "orders", "size", "20"))
				.containsOnlyOnce("roster: installation staging");
			assertThat(roster.output("--installation", "staging", "config", "set", "orders", "size", "30"))
				.containsOnlyOnce("roster: installation staging");
			assertThat(roster.output("--installation", "staging", "lock", "job", "--", "touch", trace.toString()))
				.containsOnlyOnce("roster: installation staging");
			assertThat(trace).exists();
		}
	}

	private static void assertRefused(Answer answer) {
		assertThat(answer.code()).as(answer.output()).isOne();
		assertThat(answer.output()).contains("'prod' is expected", "is the installation 'staging'");
	}

}
