package io.roster.acceptance.console;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** The table of values, for an application with many long keys. */
@NullMarked
@Tag("console")
class ConfigValuesIT {

	/** Returns the words in an element that are drawn on more than one line. */
	private static final String BROKEN_WORDS = """
			(element) => {
				const broken = [];
				const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
				while (texts.nextNode()) {
					for (const word of texts.currentNode.data.matchAll(/[a-z0-9]+/gi)) {
						const range = new Range();
						range.setStart(texts.currentNode, word.index);
						range.setEnd(texts.currentNode, word.index + word[0].length);
						if (range.getClientRects().length > 1) {
							broken.push(word[0]);
						}
					}
				}
				return broken;
			}""";

	private static CallScene server;

	private static ConfigScene scene;

	private static Chromium chromium;

	@BeforeAll
	static void start(@TempDir Path folder) throws Exception {
		server = new CallScene(folder);
		chromium = new Chromium();
		scene = new ConfigScene(server);
		scene.begin();
	}

	@AfterAll
	static void stop() {
		try (CallScene first = server; Chromium second = chromium) {
			// Closes both, even if one of them fails.
		}
	}

	@ParameterizedTest
	@CsvSource({ "en, 1280, 2800", "zh, 1280, 2800", "en, 360, 8000", "zh, 360, 8000" })
	void problemsAreOnTheFirstScreenAndNoWordIsBroken(String language, int width, double maxHeight) {
		try (ConsolePage console = open(language, width)) {
			Locator table = console.main().getByRole(AriaRole.TABLE);
			assertThat(console.text("is not a whole number")).isInViewport();
			assertThat(keys(console).nth(1)).hasText("server.shutdown");
			assertThat(table.locator(".pill")).hasCount(60);
			assertThat(Objects.requireNonNull(table.boundingBox()).height).isLessThan(maxHeight);

			console.row(ConfigScene.REFUSED).locator("[aria-expanded]").click();
			assertThat(console.text("127.0.0.1:8001")).isVisible();
			assertThat(table.evaluate(BROKEN_WORDS)).isEqualTo(List.of());
			assertThat(console.width()).isEqualTo(width);
		}
	}

	@Test
	void aHiddenListIsNamedOnceWhateverTheFilterShows() {
		try (ConsolePage console = open("en", 1280)) {
			Locator warning = console.text(ConfigScene.ROUTES + " hides 4 elements");
			assertThat(warning).hasCount(1);
			assertThat(warning).isInViewport();
			console.main().getByLabel("Filter by name or value").fill("jdbc");
			assertThat(keys(console)).hasCount(2);
			assertThat(warning).isInViewport();
		}
	}

	@Test
	void theFilterFindsNamesValuesAndStates() {
		try (ConsolePage console = open("en", 1280)) {
			Locator filter = console.main().getByLabel("Filter by name or value");
			filter.fill("routes[1] STRIPPREFIX");
			assertThat(keys(console)).hasText(new String[] { ConfigScene.ROUTES + "[1].filters[0]" });
			assertThat(console.text("1 of 60 properties")).isVisible();
			console.main().getByRole(AriaRole.COMBOBOX).selectOption("Refused (1)");
			assertThat(console.text("No property matches the filter.")).isVisible();
			filter.clear();
			assertThat(keys(console)).hasText(new String[] { ConfigScene.REFUSED });
			console.main().getByTitle("Details").click();
			assertThat(console.text("in use by 2 of 3")).isVisible();
			assertThat(console.findings()).isEmpty();
		}
	}

	@Test
	void theFilterTheFocusAndOpenDetailsSurviveUpdates() throws Exception {
		String key = "resilience4j.circuitbreaker.instances.visits.slidingWindowSize";
		try (ConsolePage console = open("en", 1280)) {
			Locator filter = console.main().getByLabel("Filter by name or value");
			filter.pressSequentially("sliding");
			scene.store(key + "=400");
			assertThat(console.row(key)).containsText("400");
			console.page().keyboard().type("window");
			assertThat(keys(console)).hasCount(5);

			Locator details = console.row(key).getByTitle("Details");
			details.press("Enter");
			scene.store(key + "=many");
			scene.refuse(key);
			assertThat(keys(console).first()).hasText(key);
			assertThat(console.row(key)).containsText("many");
			assertThat(console.text("127.0.0.1:8003: its value is not")).isVisible();
			assertThat(details).isFocused();
			assertThat(filter).hasValue("slidingwindow");
		}
		finally {
			scene.refuse(ConfigScene.REFUSED);
		}
	}

	@Test
	void theDetailsShowALongValueInFullAndCanDeleteIt() {
		try (ConsolePage console = open("en", 360)) {
			scene.store("banner=" + "x".repeat(5_000) + "end");
			assertThat(console.row("banner")).containsText("x…");
			console.row("banner").getByTitle("Details").click();
			assertThat(console.row("banner")).containsText("xend");
			assertThat(console.width()).isEqualTo(360);
			console.button("Delete: banner").click();
			console.dialog().getByLabel("Reason").fill("too long");
			console.agree("Delete");
			assertThat(keys(console)).hasCount(60);
		}
	}

	private static ConsolePage open(String language, int width) {
		ConsolePage.Look look = new ConsolePage.Look(language, ColorScheme.LIGHT, width);
		ConsolePage console = ConsolePage.open(chromium.browser(), server.uri(""), look).go("config/gateway");
		assertThat(keys(console).first()).hasText(ConfigScene.REFUSED);
		return console;
	}

	private static Locator keys(ConsolePage console) {
		return console.main().getByRole(AriaRole.ROWHEADER);
	}

}
