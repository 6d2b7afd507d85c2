package io.roster.acceptance.console;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import io.roster.acceptance.Http;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Editing the values of an application as text. */
@NullMarked
@Tag("console")
class ConfigEditorIT extends AbstractConfigConsole {

	private static final long SEED = 20270103;

	private static final List<String> KEY_PARTS = List.of(" ", ":", "=", "#", "!", "\\", "/**", ".", ",", "u", "价",
			"\u00a0", "\u2028", "'", "${x}");

	private static final List<String> VALUE_PARTS = List.of(" ", "  ", "\t", "\n", "\r", "\r\n", "\f", "\0", "\u001b",
			"\u0085", "\u00a0", "\u2028", "\ufeff", "\uffff", "\\", "\\u", "\\n", "#", "!", "#---", "---", "=", ":",
			",", "${other}", "$&", " {cipher}", "\ud83d\udeb2", "\udb40\udc01", "价", "\"", "2.50", "a:\n  - b", "<b>");

	@Test
	void pastedYamlIsWrittenAsOneStepAndItsUseIsShown() throws Exception {
		write("fares", Map.of("ride.price", "2", "ride.unit", "EUR", "old", "x"));
		write("fares,dev", Map.of("debug", "true"));
		report("");
		try (ConsolePage console = edit("fares")) {
			assertThat(text(console)).hasValue("old=x\nride.price=2\nride.unit=EUR\n");
			assertThat(console.findings()).isEmpty();
			review(console, "ride:\n  price: 3\n  unit: EUR\n  zones: [north]\n");
			assertThat(console.dialog().locator(".minus")).containsText(new String[] { "x", "2" });
			assertThat(console.dialog().locator(".plus")).containsText(new String[] { "3", "north" });
			assertThat(console.findings()).isEmpty();
			confirm(console);
			assertThat(values("fares"))
				.isEqualTo(Map.of("ride.price", "3", "ride.unit", "EUR", "ride.zones[0]", "north"));
			assertThat(values("fares,dev")).isEqualTo(Map.of("debug", "true"));

			JsonNode stored = properties("fares");
			String version = stored.path("ride.price").path("version").asString();
			assertThat(stored.path("ride.zones[0]").path("version").asString()).isEqualTo(version);
			Locator result = console.main().locator(".editor-result");
			assertThat(result).containsText("Step " + version + " is written, with 3 changes.");
			assertThat(result).containsText("in use by 1 of 1");
			report("{\"context\": \"/config/fares\", \"property\": \"ride.zones[0]\", \"reason\": \"no zone\"}");
			assertThat(result).containsText("refused by 1 of 1");
			assertThat(result.getByText("no zone")).isVisible();

			assertThat(result.getByLabel("Undo: ride.zones[0]")).isVisible();
			console.main().locator("table.values").getByLabel("Undo: ride.zones[0]").click();
			assertThat(console.dialog()).containsText("Undo step " + version);
			console.dialog().getByLabel("Reason").fill("refused");
			console.agree("Undo the step");
			report("");
			assertThat(console.row("old")).containsText("in use by 1 of 1");
			assertThat(result).containsText("3 of its changes have been undone or replaced since.");
			assertThat(result).not().containsText("in use");
		}
	}

	@Test
	void theEventsOfAServiceSayThatItsStepsCannotBeReadAndRecover() {
		write("tolls", Map.of("toll.price", "2"));
		try (ConsolePage console = open("config/tolls", OPERATOR)) {
			console.page().route("**/history/steps?*", Route::abort);
			console.go("services/tolls?tab=events");
			assertThat(console.text("The changes of the configuration could not be read")).isVisible();
			assertThat(console.text("Nothing happened.")).hasCount(0);
			console.page().unrouteAll();
			assertThat(console.main().locator("ol.events")).containsText("toll.price");
			assertThat(console.text("could not be read")).hasCount(0);
		}
	}

	@Test
	void randomKeysAndValuesSurviveTheText() {
		Random random = new Random(SEED);
		Map<String, String> values = new HashMap<>(Map.of("[a: b]", "first", "max-wait", "1", "maxWait", "2", "list",
				"", "list[0]", "a", "list[7]", "b", "__proto__", "c", "constructor", "d"));
		for (int i = 0; i < 300; i++) {
			values.put("k" + i + "[x" + join(random, KEY_PARTS) + "]", join(random, VALUE_PARTS));
		}
		write("source", values);
		try (ConsolePage console = edit("source")) {
			String text = text(console).inputValue();
			review(console, text + "# Only a comment is new.");
			assertThat(console.text("The text changes no value.")).isVisible();

			console.go("config/copy").button("Edit as text").click();
			review(console, text);
			confirm(console);
			assertThat(values("copy")).as("seed %d", SEED).isEqualTo(values);
		}
	}

	@Test
	void aTextThatBeginsWithAnEscapedNameIsReadAsProperties() {
		write("escaped", Map.of("m[a: b]", "x: y"));
		try (ConsolePage console = edit("escaped")) {
			review(console, text(console).inputValue().replace("y", "z"));
			confirm(console);
			assertThat(values("escaped")).isEqualTo(Map.of("m[a: b]", "x: z"));
		}
	}

	@Test
	void valuesThatNoFileOrRuleAllowsStayAsTheyAre() throws Exception {
		Map<String, String> values = new HashMap<>(Map.of("spring.profiles", "dev", "spring.config.activate.on-profile",
				"dev", "a[]", "1,2", "a[0]", "3", "secret", "{cipher}abc", "loop", "${loop}", "#odd..name", "x"));
		for (Map.Entry<String, String> entry : values.entrySet()) {
			this.server.writeZnode("/config/legacy/" + entry.getKey(), entry.getValue());
		}
		await().atMost(Chromium.BOUND).until(() -> values("legacy").equals(values));
		try (ConsolePage console = edit("legacy")) {
			assertThat(console.text("A file cannot contain")).containsText("a[], spring.config.activate.on-profile");
			console.button("Show the difference").click();
			assertThat(console.text("The text changes no value.")).isVisible();
			review(console, text(console).inputValue() + "added=1");
			confirm(console);
			values.put("added", "1");
			assertThat(values("legacy")).isEqualTo(values);
		}
	}

	@Test
	void anErrorNamesItsLineAndKeepsTheText() {
		String profileDocument = "a: 1\n---\nspring.config.activate.on-profile: dev\na: 2";
		try (ConsolePage console = edit("typos")) {
			assertRefused(console, "a: 1\nb: c: d\n", "line 2", "b: c: d");
			assertRefused(console, "a=1\nb..c=\nd=1", "Line 2: key is", "b..c=");
			assertRefused(console, "a=1\n\nb=${b}", "Line 3: The placeholders", "b=${b}");
			assertRefused(console, "a=1\nb=C:\\users", "line 2", "b=C:\\users");
			assertRefused(console, "a=1\nserver:\n  port: 80", "Line 2 is YAML", "server:");
			console.go("config/typos,prod").button("Edit as text").click();
			assertRefused(console, profileDocument, "Line 3: this is the text of one profile",
					"spring.config.activate.on-profile: dev");
			console.text("Edit the text of typos").click();
			assertThat(text(console)).hasAttribute("aria-label", "Values of typos");
		}
	}

	@Test
	void twoValuesForAPropertyAreRefusedWithBothLines() {
		try (ConsolePage console = edit("twice")) {
			assertRefused(console, "ride.price=400\nb=1\nride.\\u0070rice : 2.50", "Lines 1 and 3 both set ride.price.",
					"ride.\\u0070rice : 2.50");
			assertRefused(console, "ride.price: 400\nride:\n  price: 2.50", "Lines 1 and 3 both set ride.price.",
					"  price: 2.50");
			review(console, "a=x\\\n  a=y\n# a=z\nb=1\nb=1\nc=1\n#---\nc=2");
			confirm(console);
			assertThat(values("twice")).isEqualTo(Map.of("a", "xa=y", "b", "1", "c", "2"));
		}
	}

	@Test
	void yamlBelowPropertiesIsRefusedButOtherStylesAreNot() {
		try (ConsolePage console = edit("mixed")) {
			assertRefused(console, "a=1\n  redis:\n    host: cache", "Line 2 is YAML", "  redis:");
			assertRefused(console, "a=1\nb=2\n  host: cache\n  port: 1", "Line 3 is YAML", "  host: cache");
			assertRefused(console, "a=1\nsql: |\n  select 1", "Line 2 is YAML", "sql: |");
			review(console, "  a=1\n  b: 2\n  c: |\n  d:\n  e=x\\\n    f: y");
			confirm(console);
			assertThat(values("mixed")).isEqualTo(Map.of("a", "1", "b", "2", "c", "|", "d", "", "e", "xf: y"));
		}
	}

	@Test
	void anErrorWithoutALineIsShown() {
		try (ConsolePage console = edit("cycle")) {
			review(console, "a: &a [*a]");
			assertThat(console.main().locator(".editor").getByRole(AriaRole.ALERT)).containsText("refers to itself");
		}
	}

	@Test
	void aGapInAListIsClosedAndReviewedBeforeTheWrite() {
		Map<String, String> stored = Map.of("s[0].host", "a", "s[1].host", "b", "s[2].host", "c", "s[2].ports[0]", "1",
				"s[2].ports[1]", "2", "errors[404]", "x", "errors[500]", "y");
		write("lists", stored);
		try (ConsolePage console = edit("lists")) {
			review(console, "s[0].host=a\ns[2].host=c\ns[2].ports[1]=2\nerrors[500]=y");
			assertThat(console.dialog().getByRole(AriaRole.ALERT)).containsText("a gap at s[1], s[2].ports[0].");
			assertThat(console.findings()).isEmpty();
			console.press(console.dialog(), "Close the gaps");
			assertThat(console.dialog().locator(".added")).containsText("s[1].ports[0]");
			assertThat(values("lists")).isEqualTo(stored);
			confirm(console);
			assertThat(values("lists"))
				.isEqualTo(Map.of("s[0].host", "a", "s[1].host", "c", "s[1].ports[0]", "2", "errors[500]", "y"));
		}
	}

	@Test
	void theTableWarnsAboutAGapButNotAboutTheLastElement() {
		write("guests", Map.of("allowed[0]", "anna", "allowed[1]", "bob"));
		try (ConsolePage console = open("config/guests", OPERATOR)) {
			console.row("allowed[0]").getByTitle("Details").click();
			console.button("Delete: allowed[0]").click();
			assertThat(console.dialog().getByRole(AriaRole.ALERT)).containsText("a gap at allowed[0].");
			console.press(console.dialog(), "Cancel");
			console.row("allowed[1]").getByTitle("Details").click();
			console.button("Delete: allowed[1]").click();
			assertThat(console.dialog()).containsText("Delete allowed[1]?");
			assertThat(console.dialog().getByRole(AriaRole.ALERT)).hasCount(0);
		}
	}

	@Test
	void anUntouchedTextFollowsTheStoredValues() {
		write("pool", Map.of("a", "1", "size", "20"));
		try (ConsolePage console = edit("pool")) {
			write("pool", Map.of("size", "7777"));
			assertThat(text(console)).hasValue("a=1\nsize=7777\n");
			assertThat(text(console).evaluate("(area) => area.selectionEnd")).isEqualTo(0);
			review(console, "a: 1\nsize: 20");
			assertThat(console.dialog().locator(".conflict")).containsText("Written by bob");
			confirm(console);
			assertThat(values("pool")).containsEntry("size", "20");
		}
	}

	@Test
	void anUndoneEditReturnsAfterAColleaguesChange() {
		write("redo", Map.of("size", "20"));
		try (ConsolePage console = edit("redo")) {
			console.page().keyboard().insertText("a=1\n");
			console.page().keyboard().press("Control+Z");
			write("redo", Map.of("size", "7777"));
			console.button("Show the difference").click();
			assertThat(console.main().locator(".editor").getByRole(AriaRole.STATUS)).containsText("stay: size");
			text(console).press("Control+Shift+Z");
			assertThat(text(console)).hasValue("a=1\nsize=20\n");
		}
	}

	@Test
	void aReviewWithoutChangesNamesAColleaguesChange() {
		write("queue", Map.of("size", "20"));
		try (ConsolePage console = edit("queue")) {
			text(console).fill("size: 20");
			write("queue", Map.of("size", "7777"));
			console.button("Show the difference").click();
			assertThat(console.main().locator(".editor").getByRole(AriaRole.STATUS))
				.containsText("these changes stay: size");
		}
	}

	@Test
	void aNewApplicationBeginsWithAFileThatHasProfiles() {
		try (ConsolePage console = open("config/elsewhere", OPERATOR)) {
			console.button("New application").click();
			console.dialog().getByLabel("Application").fill("visits ");
			console.agree("Edit as text");
			review(console, "a: 1\n---\nspring.config.activate.on-profile: docker\na: 2\npassword: s3cret");
			assertThat(console.dialog()).containsText("3 properties are added");
			assertThat(console.dialog()).not().containsText("s3cret");
			confirm(console);
			assertThat(values("visits")).isEqualTo(Map.of("a", "1"));
			JsonNode secret = Http.send(request("visits,docker", OPERATOR)).json().path("properties").path("password");
			assertThat(secret.path("value").asString()).isEqualTo("s3cret");
			assertThat(secret.path("version")).isEqualTo(properties("visits").path("a").path("version"));
			assertThat(console.findings()).isEmpty();
			console.text("See who uses the profile docker").click();
			assertThat(console.row("password")).isVisible();
		}
	}

	@Test
	void aListThatChangesDuringAnEditIsAConflict() {
		write("routes", Map.of("r[0].id", "a", "r[1].id", "b", "r[1].timeout", "5"));
		try (ConsolePage console = open("config/routes", OPERATOR)) {
			console.button("Edit: r[1].timeout").click();
			console.dialog().getByLabel("Value").fill("9");
			write("routes", Map.of("r[0].id", "b", "r[1].id", "c"));
			console.press(console.dialog(), "Write");
			assertThat(console.dialog().locator(".plus")).containsText(new String[] { "r[0].id=b", "r[1].id=c" });
			assertThat(values("routes")).containsEntry("r[1].timeout", "5");
			assertThat(console.findings()).isEmpty();
			console.agree("Replace it with my value");
			assertThat(console.row("r[1].timeout")).containsText("9");

			console.button("Edit as text").click();
			review(console, "r[0].id=b\nr[1].id=c\nr[1].timeout=7");
			console.dialog().getByLabel("Reason").fill("faster");
			write("routes", Map.of("r[0].id", "c", "r[1].id", "d"));
			console.press(console.dialog(), "Write the step");
			assertThat(console.dialog()).containsText("Somebody changed the list r");
			console.agree("Write the step");
			assertThat(values("routes")).isEqualTo(Map.of("r[0].id", "b", "r[1].id", "c", "r[1].timeout", "7"));
		}
	}

	@Test
	void anUndoClosesItsGapAndEndsTheUseOfTheStep() {
		write("stops", Map.of("s[0]", "a"));
		try (ConsolePage console = edit("stops")) {
			review(console, "s[0]=a\ns[1]=b");
			confirm(console);
			String second = properties("stops").path("s[1]").path("version").asString();
			write("stops", Map.of("s[2]", "c"));
			console.go("config/stops?tab=steps").button("Undo step " + second).click();
			assertThat(console.dialog()).containsText("a gap at s[1].");
			console.press(console.dialog(), "Close the gap");
			assertThat(console.dialog()).containsText("The elements are renumbered.");
			console.dialog().getByLabel("Reason").fill("closed");
			console.agree("Undo the step");
			assertThat(values("stops")).isEqualTo(Map.of("s[0]", "a", "s[1]", "c"));
			assertThat(console.go("config/stops").main().locator(".editor-result")).containsText("undone or replaced");
		}
	}

	@Test
	void aNewPropertyGetsNoStraySpaceAndNoLineBreakByAccident() {
		write("typed", Map.of("ride.price", "1", "sign", "Zoo\n"));
		try (ConsolePage console = open("config/typed", OPERATOR)) {
			assertThat(console.row("sign").getByLabel("line break")).isVisible();
			console.button("Add property").click();
			console.dialog().getByLabel("Value").fill("2.75");
			console.dialog().getByLabel("Value").press("Enter");
			Map.of("ride.price ", "has the property ride.price already", "ride.z=3", "includes a value")
				.forEach((key, message) -> {
					console.dialog().getByLabel("Property").fill(key);
					console.press(console.dialog(), "Add");
					assertThat(console.dialog().getByRole(AriaRole.ALERT)).containsText(message);
				});
			console.dialog().getByLabel("Property").fill("ride.z ");
			console.agree("Add");
			assertThat(values("typed")).isEqualTo(Map.of("ride.price", "1", "sign", "Zoo\n", "ride.z", "2.75"));
		}
	}

	@Test
	void theReviewSaysOnceThatCommentsAreNotStored() {
		Map<String, Integer> notesByText = Map.of("# one\na=1\n! two", 1, "a: 1 # one", 1, "a=x #y\\\n  # z", 0,
				"a: 'x #y'\nb: |\n  # z", 0);
		try (ConsolePage console = edit("comments")) {
			notesByText.forEach((text, notes) -> {
				review(console, text);
				assertThat(console.dialog()).isVisible();
				assertThat(console.dialog().getByText("Comments and the order")).hasCount(notes);
				console.press(console.dialog(), "Cancel");
				assertThat(console.dialog()).hasCount(0);
			});
		}
	}

	@Test
	void aColleaguesChangesStayOrAreShown() {
		write("shared", Map.of("mine", "1", "theirs", "1", "both", "1", "dropped", "1", "gone", "1"));
		try (ConsolePage console = edit("shared")) {
			text(console).fill("mine=2\ntheirs=1\nboth=2\ngone=1\nfresh=2");
			write("shared", Map.of("theirs", "bob", "both", "bob", "dropped", "bob", "new", "bob"));
			send("shared", List.of(Map.of("key", "gone", "delete", true)));
			console.button("Show the difference").click();
			Locator conflicts = console.dialog().locator(".conflict li");
			assertThat(conflicts).containsText(new String[] { "both", "dropped" });
			assertThat(conflicts.first()).containsText("Written by bob");
			assertThat(console.dialog()).containsText("these changes stay: gone, theirs, new");

			write("shared", Map.of("fresh", "bob"));
			console.dialog().getByLabel("Reason").fill("first try");
			console.press(console.dialog(), "Write the step");
			assertThat(console.dialog()).containsText("Nothing was done");
			assertThat(conflicts).containsText(new String[] { "both", "dropped", "fresh" });
			assertThat(values("shared")).containsEntry("mine", "1").containsEntry("fresh", "bob");

			console.agree("Write the step");
			assertThat(values("shared"))
				.isEqualTo(Map.of("mine", "2", "theirs", "bob", "both", "2", "new", "bob", "fresh", "2"));
		}
	}

	@Test
	void deletingMostValuesWarnsAndTheTextOutlastsEscapeAndOtherViews() {
		write("stock", Map.of("a", "1", "b", "1", "c", "1"));
		try (ConsolePage console = edit("stock")) {
			review(console, "a=1");
			assertThat(console.dialog()).containsText("This deletes most values of stock: 2 of 3.");
			assertThat(console.dialog().locator("button.danger")).hasText("Write the step");
			console.page().keyboard().press("Escape");
			assertThat(console.dialog()).hasCount(0);
			text(console).press("Escape");
			console.show("audit");
			console.go("config/stock");
			assertThat(text(console)).hasValue("a=1");

			console.button("Cancel").click();
			console.agree("Discard");
			assertThat(console.text("3 of 3 properties")).isVisible();
		}
	}

	@Test
	void oneOfManyValuesIsChanged() {
		for (int from = 0; from < 1500; from += 500) {
			write("large",
					IntStream.range(from, from + 500)
						.boxed()
						.collect(Collectors.toMap((n) -> "rules.rule-" + n, (n) -> "value of rule " + n + ".")));
		}
		try (ConsolePage console = edit("large")) {
			text(console).press("End");
			text(console).pressSequentially(" More.");
			console.button("Show the difference").click();
			assertThat(console.dialog().getByRole(AriaRole.LISTITEM)).hasCount(1);
			confirm(console);
			assertThat(values("large")).hasSize(1500).containsEntry("rules.rule-0", "value of rule 0. More.");
		}
	}

	@Test
	void aColleaguesChangesOfAProfileStayOrAreShown() {
		write("tariffs,prod", Map.of("mine", "1", "theirs", "1", "both", "1", "gone", "1"));
		try (ConsolePage console = open("config/tariffs", OPERATOR)) {
			console.page()
				.waitForResponse("**/config/tariffs%2Cprod", () -> console.main().locator("#editor-open").click());
			write("tariffs,prod", Map.of("theirs", "bob", "both", "bob", "new", "bob"));
			send("tariffs,prod", List.of(Map.of("key", "gone", "delete", true)));
			review(console, "spring.config.activate.on-profile: prod\nmine: 2\ntheirs: 1\nboth: 2\ngone: 1");
			assertThat(console.dialog().locator(".conflict li")).containsText("Written by bob");
			assertThat(console.dialog()).containsText("stay: gone (profile prod), theirs (profile prod), new (");
			confirm(console);
			assertThat(values("tariffs,prod"))
				.isEqualTo(Map.of("mine", "2", "theirs", "bob", "both", "2", "new", "bob"));
		}
	}

	@Test
	void aPastedPasswordConflictsWithARotation() {
		write("rotated", Map.of("db.password", "sesame", "db.user", "ann", "size", "1"));
		try (ConsolePage console = edit("rotated")) {
			write("rotated", Map.of("db.password", "fresh", "size", "2"));
			assertThat(text(console)).hasValue("db.password=******\ndb.user=ann\nsize=2\n");
			review(console, "db.password: sesame\ndb.user: sesame\nsize: 2");
			assertThat(console.dialog().locator(".conflict li")).containsText("db.password");
			assertThat(console.dialog().locator(".conflict li")).not().containsText("sesame");
			assertThat(console.dialog().locator(".changed .plus")).containsText("sesame");
		}
	}

	@Test
	void aDocumentReplacesItsProfileAndOtherProfilesStay() {
		for (String profile : List.of("dev", "prod", "test")) {
			write("zones," + profile, Map.of("a", "1", "b", "1"));
		}
		try (ConsolePage console = edit("zones")) {
			review(console,
					"spring.config.activate.on-profile: prod\na: 1\n---\n" + "spring.config.activate.on-profile: test");
			assertThat(console.dialog()).containsText("no document for the profile dev, so its values stay.");
			assertThat(console.dialog()).containsText("This deletes most values of zones,test: 2 of 2.");
			confirm(console);
			assertThat(values("zones,prod")).isEqualTo(Map.of("a", "1"));
			assertThat(values("zones,test")).isEmpty();
			assertThat(values("zones,dev")).hasSize(2);
		}
	}

	@Test
	void aTeamAddsItsFirstValueFromThePageOfAnotherApplication() {
		write("neighbour", Map.of("a", "1"));
		try (ConsolePage console = open("config/neighbour", TEAM)) {
			console.button("New application").click();
			console.dialog().getByLabel("Application").fill("team-orders");
			console.agree("Edit as text");
			review(console, "a=2");
			confirm(console);
			assertThat(values("team-orders")).isEqualTo(Map.of("a", "2"));
		}
	}

	@Test
	void passwordsMoveWithTheirElementsWhenAGapIsClosed() {
		write("users", Map.of("u[0].name", "a", "u[0].password", "of-a", "u[1].name", "b", "u[1].password", "of-b",
				"u[2].name", "c", "u[2].password", "of-c"));
		try (ConsolePage console = edit("users")) {
			review(console, text(console).inputValue().replaceAll("u\\[0].*\n", ""));
			console.press(console.dialog(), "Close the gap");
			assertThat(console.dialog()).containsText("The elements are renumbered.");
			assertThat(console.dialog()).not().containsText("of-b");
			confirm(console);
			assertThat(values("users")).isEqualTo(
					Map.of("u[0].name", "b", "u[0].password", "of-b", "u[1].name", "c", "u[1].password", "of-c"));
		}
	}

	@Test
	void theSignInFormAndADialogNameTheInstallation() {
		try (ConsolePage console = ConsolePage.open(this.chromium.browser(), this.server.uri(""))) {
			console.go("config/named");
			assertThat(console.page().locator(".sign-in .installation")).hasText("staging-eu");
			console.signIn(OPERATOR);
			console.button("Add property").click();
			assertThat(console.dialog().locator(".installation")).hasText("staging-eu");
			assertThat(console.findings()).isEmpty();
		}
	}

	@Test
	void aViewerHasNoEditor() {
		write("viewed", Map.of("a", "1"));
		try (ConsolePage console = open("config/viewed", VIEWER)) {
			assertThat(console.text("1 of 1 property")).isVisible();
			assertThat(console.button("Edit as text")).hasCount(0);
		}
	}

	private ConsolePage edit(String application) {
		ConsolePage console = open("config/" + application, OPERATOR);
		console.main().locator("#editor-open").click();
		assertThat(text(console)).isFocused();
		return console;
	}

	private static Locator text(ConsolePage console) {
		return console.main().locator("textarea");
	}

	private static void review(ConsolePage console, String text) {
		// Playwright's fill inserts line by line, which is slow for a long text.
		text(console).evaluate("(area, text) => { area.value = text; }", text);
		text(console).dispatchEvent("input");
		console.button("Show the difference").click();
	}

	private static void confirm(ConsolePage console) {
		console.dialog().getByLabel("Reason").fill("as agreed");
		console.agree("Write the step");
	}

	private static void assertRefused(ConsolePage console, String text, String message, String line) {
		review(console, text);
		assertThat(console.main().locator(".editor").getByRole(AriaRole.ALERT)).containsText(message);
		assertThat(text(console)).hasValue(text);
		assertThat(text(console)).isFocused();
		assertThat(text(console).evaluate("(area) => area.value.slice(area.selectionStart, area.selectionEnd)"))
			.isEqualTo(line);
	}

	private static String join(Random random, List<String> parts) {
		return random.ints(random.nextInt(6), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
	}

	private void report(String refused) throws Exception {
		this.server.writeReport(8001, """
				{"application": "fares", "instance": "127.0.0.1:8001", "revision": "%d", "contexts": ["/config/fares"],
				 "evidence": true, "publicReasons": true, "refused": [%s]}""".formatted(Long.MAX_VALUE, refused));
	}

	private void write(String application, Map<String, String> values) {
		send(application,
				values.entrySet()
					.stream()
					.map((entry) -> Map.of("key", entry.getKey(), "value", entry.getValue()))
					.toList());
	}

	private void send(String application, List<?> changes) {
		String json = JsonMapper.shared().writeValueAsString(Map.of("changes", changes));
		post(application, COLLEAGUE, json);
	}

	private JsonNode properties(String application) {
		return Http.send(request(application, OPERATOR)).json().path("properties");
	}

	private Map<String, String> values(String application) {
		Map<String, String> values = new HashMap<>();
		properties(application).forEachEntry((key, property) -> values.put(key, property.path("value").asString()));
		return values;
	}

}
