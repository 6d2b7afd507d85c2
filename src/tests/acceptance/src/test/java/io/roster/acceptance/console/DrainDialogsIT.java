package io.roster.acceptance.console;

import java.nio.file.Path;

import com.microsoft.playwright.Locator;
import io.roster.acceptance.Http;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/** The state changes while a dialog for an instance, a host or a lane is open. */
@Tag("console")
class DrainDialogsIT {

	@Test
	void aDialogAsksAgainAboutWhatItHasNotShown(@TempDir Path folder) throws Exception {
		try (CallScene scene = new CallScene(folder);
				Chromium chromium = new Chromium();
				ConsolePage console = ConsolePage.open(chromium.browser(), scene.uri("/"))) {
			scene.connect();
			scene.register("maps", 8030);
			Http.post(scene.uri("/api/v1/services/maps/instances"),
					"{\"address\":\"127.0.0.2\",\"port\":8031,\"ttl\":\"1h\"}");

			console.go("hosts/127.0.0.2");
			console.button("Drain host").click();
			assertThat(console.dialog()).containsText("Will be drained: 1");
			confirmAfterEjection(scene, console, "Drain host");
			assertThat(console.dialog().getByLabel("I accept that requests to maps may fail")).not().isChecked();
			assertThat(console.dialog()).containsText("Most callers have ejected 127.0.0.1:8030.");
			console.agree("Cancel");

			scene.report("shop", 8000, CallScene.call("maps"));
			console.go("services/maps");
			assertThat(console.row(":8030")).not().containsText("ejected by");
			console.choose(console.row(":8031"), "Drain");
			confirmAfterEjection(scene, console, "Drain");
			assertThat(console.dialog()).containsText("requests to maps");
			console.agree("Drain");
			assertThat(console.row(":8031")).containsText("draining");
			console.choose(console.row(":8031"), "Send requests again");
			console.agree("Send requests again");

			takeBackTheShareOfAnEmptyLane(scene, console);
		}
	}

	private static void confirmAfterEjection(CallScene scene, ConsolePage console, String button) throws Exception {
		console.dialog().getByLabel("Reason").fill("patch day");
		scene.report("shop", 8000, CallScene.call("maps", 2, "FAILURES", "500", 8030));
		console.press(console.dialog(), button);
		assertThat(console.dialog()).containsText("Nothing was done");
	}

	private static void takeBackTheShareOfAnEmptyLane(CallScene scene, ConsolePage console) {
		Http.put(scene.uri("/api/v1/lanes/canary/share"), "{\"percent\":20}");
		console.go("overview");
		console.main().locator("li.finding:has-text('The lane canary') a").click();
		Locator lane = console.row("baggage: lane=canary");
		assertThat(lane).containsText("no instance");
		console.press(lane, "Set the share");
		console.dialog().getByLabel("Percent").fill("0");
		Http.put(scene.uri("/api/v1/lanes/canary/share"), "{\"percent\":50}");
		console.press(console.dialog(), "Set the share");
		assertThat(console.dialog()).containsText("The share is now 50%.");
		console.agree("Set the share");
		assertThat(lane).hasCount(0);
	}

}
