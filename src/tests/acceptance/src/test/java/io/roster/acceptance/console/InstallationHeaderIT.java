package io.roster.acceptance.console;

import java.nio.file.Path;

import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/** The console of an installation that has a name. */
@Tag("console")
class InstallationHeaderIT {

	@TempDir
	Path folder;

	@Test
	void theHeaderAndTheTitleHaveTheName() throws Exception {
		try (RunningApplication server = RunningApplication.launch("src/server", FreePorts.next(), this.folder,
				"roster.embedded.data-dir=" + this.folder.resolve("data"),
				"roster.embedded.client-port=" + FreePorts.next(), "roster.installation.name=prod");
				Chromium chromium = new Chromium();
				ConsolePage console = ConsolePage.open(chromium.browser(), server.awaitReady().uri(""))) {
			console.go("services");
			assertThat(console.page().locator("header .installation")).hasText("prod");
			assertThat(console.page()).hasTitle("prod · Services · Roster");
		}
	}

}
