package io.roster.acceptance.console;

import java.nio.file.Path;

import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** An installation with ZooKeeper users, whose znode / is open. */
@Tag("console")
class OpenAccessIT {

	private static final String OPEN = "The znode / is open";

	private static final String CLOSES = "roster.zookeeper.own-ensemble=true";

	@TempDir
	Path folder;

	@Test
	void theLogTheCommandAndTheConsoleReportOpenAccess() throws Exception {
		try (RunningApplication server = RunningApplication.launch("src/server", FreePorts.next(), this.folder,
				"roster.embedded.data-dir=" + this.folder.resolve("data"),
				"roster.embedded.client-port=" + FreePorts.next(), "roster.zookeeper.username=roster",
				"roster.zookeeper.password=test-only");
				Chromium chromium = new Chromium();
				ConsolePage console = ConsolePage.open(chromium.browser(), server.awaitReady().uri(""))) {
			Awaitility.await().atMost(Chromium.BOUND).until(() -> server.output().contains("Open access: " + OPEN));
			assertThat(new InstalledCommand(this.folder, server.uri("")).run("doctor").output())
				.contains("OPEN " + OPEN, CLOSES);
			console.go("overview");
			PlaywrightAssertions.assertThat(console.main().locator("ul.attention")).containsText(OPEN);
			PlaywrightAssertions.assertThat(console.main().locator("ul.attention")).containsText(CLOSES);
			assertThat(server.output()).containsOnlyOnce(OPEN);
		}
	}

}
