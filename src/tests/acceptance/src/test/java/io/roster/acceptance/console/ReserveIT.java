package io.roster.acceptance.console;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.microsoft.playwright.Locator;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/** The console of east, which has west as its reserve. */
@Tag("console")
class ReserveIT {

	@TempDir
	Path folder;

	@Test
	void aReserveNeedsAttentionOnlyIfLocalInstancesWereLost() throws Exception {
		int port = FreePorts.next();
		try (RunningApplication west = centre("west", port);
				RunningApplication east = centre("east", FreePorts.next(),
						"roster.imports[0].url=http://127.0.0.1:" + port, "roster.imports[0].services=*",
						"roster.imports[0].reserve=west");
				Chromium chromium = new Chromium();
				ConsolePage console = ConsolePage.open(chromium.browser(), east.awaitReady().uri(""))) {
			URI home = register(east, "bikes", 1);
			register(west.awaitReady(), "bikes", 2);
			URI gone = register(west, "maps", 3);
			console.go("services");
			assertThat(console.row("maps")).containsText("uses reserve instances in west");
			console.go("services/bikes");
			assertThat(console.main()).containsText("The data centre west has 1 reserve instance.");

			register(west, "maps", 4);
			Http.delete(gone);
			Http.delete(home);

			console.go("overview");
			Locator attention = console.main().locator("ul.attention");
			assertThat(attention).containsText("bikes lives on its reserve in west");
			assertThat(attention).not().containsText("maps");
		}
	}

	private RunningApplication centre(String name, int port, String... more) throws Exception {
		Path own = Files.createDirectory(this.folder.resolve(name));
		List<String> properties = new ArrayList<>(List.of(more));
		properties.add("roster.embedded.data-dir=" + own.resolve("data"));
		properties.add("roster.embedded.client-port=" + FreePorts.next());
		return RunningApplication.launch("src/server", port, own, properties.toArray(String[]::new));
	}

	private static URI register(RunningApplication centre, String service, int port) {
		String instances = "/api/v1/services/" + service + "/instances";
		String id = Http
			.post(centre.uri(instances), "{\"address\":\"127.0.0.1\",\"port\":%d,\"ttl\":\"1h\"}".formatted(port))
			.json()
			.path("id")
			.asString();
		return centre.uri(instances + "/" + id);
	}

}
