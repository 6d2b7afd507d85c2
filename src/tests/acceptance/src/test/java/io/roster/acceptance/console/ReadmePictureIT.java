package io.roster.acceptance.console;

import java.nio.file.Path;
import java.util.Objects;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/** Takes {@code console.png}, to be copied to {@code src/docs/images}. */
@Tag("screenshots")
class ReadmePictureIT {

	@Test
	void capturesTheOverviewWithAFailingInstance(@TempDir Path folder) throws Exception {
		try (CallScene scene = new CallScene(folder);
				Chromium chromium = new Chromium();
				ConsolePage console = ConsolePage.open(chromium.browser(), scene.uri("/"))) {
			scene.begin();
			console.show("overview");
			assertThat(console.main().locator(".graph .service")).hasCount(7);
			assertThat(console.main().locator(".gaps")).hasCount(0);
			assertThat(console.main().locator("ul.attention > li")).containsText("3 of 3 callers");
			BoundingBox card = Objects.requireNonNull(console.main().locator(".calls").boundingBox());
			console.page()
				.screenshot(new Page.ScreenshotOptions().setClip(0, 0, console.width(), card.y + card.height + 15)
					.setPath(Repository.root().resolve("src/tests/acceptance/target/screenshots/console.png")));
		}
	}

}
