package io.roster.acceptance.console;

import java.util.Objects;
import java.util.stream.IntStream;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** The search across applications, their steps, and large steps in the audit trail. */
@NullMarked
@Tag("console")
class ConfigStepsIT extends AbstractConfigConsole {

	private static final int PHONE = 360;

	@Test
	void oneSearchFindsNamesKeysAndValues() {
		write("cart", "start", set("cache.host", "Redis2.example"), set("colour", "red"));
		write("stock,prod", "start", set("redis2.enabled", "<b>yes</b> (a+b)"));
		write("redis2-proxy", "start", set("port", "6379"));
		try (ConsolePage console = open("config/cart", OPERATOR)) {
			search(console).pressSequentially("redis2");
			assertThat(console.text("2 matching properties in 2 applications")).isVisible();
			assertThat(search(console)).isFocused();
			assertThat(console.main().locator(".applications a")).hasText(new String[] { "redis2-proxy" });
			assertThat(console.row("cart").locator("mark")).hasText("Redis2");
			assertThat(console.row("stock,prod")).containsText("<b>yes</b>");
			assertThat(console.findings()).isEmpty();

			link(console, "cart").click();
			assertThat(console.text("1 of 2 properties")).isVisible();
			console.page().goBack();
			assertThat(search(console)).hasValue("redis2");

			search(console).fill("(a+b");
			assertThat(console.main().locator("mark")).hasText(new String[] { "(a+b" });
			search(console).fill("nowhere");
			assertThat(console.text("No application name, property or value contains “nowhere”.")).isVisible();
			search(console).clear();
			assertThat(link(console, "stock")).hasAttribute("href", "#/config/stock%2Cprod");
		}
	}

	@Test
	void aStepIsUndoneAfterItsDifferenceIsShown() {
		write("orders", "start", set("limit", "10"), set("old", "kept"));
		String release = write("orders", "release 7", set("limit", "99"), set("new", "added"),
				"{\"key\":\"old\",\"delete\":true}");
		try (ConsolePage console = open("config/orders", OPERATOR)) {
			link(console, "Steps").click();
			assertThat(console.row("release 7")).containsText("ann");
			console.button("Undo step " + release).click();
			assertThat(console.dialog().locator(".minus")).containsText(new String[] { "99", "added" });
			assertThat(console.dialog().locator(".plus")).containsText(new String[] { "10", "kept" });
			assertThat(console.findings()).isEmpty();
			console.dialog().getByLabel("Reason").fill("it drops orders");
			console.agree("Undo the step");
			assertThat(console.row("it drops orders")).containsText("limit");

			link(console, "Properties").click();
			assertThat(console.main().locator(".values .value")).hasText(new String[] { "10", "kept" });
		}
	}

	@Test
	void aRollbackThatDeletesMostValuesWarnsAndIsMarked() {
		String good = write("fares", "start", set("limit", "10"));
		write("fares", "release", set("limit", "20"), set("a", "1"), set("b", "1"));
		write("fares", "hotfix", set("limit", "30"));
		try (ConsolePage console = open("config/fares?tab=steps", OPERATOR)) {
			console.button("Roll back to here: step " + good).click();
			assertThat(console.dialog()).containsText("This deletes most values of fares: 2 of 3.");
			assertThat(console.dialog().locator("button.danger")).hasText("Roll back the values");
			assertThat(console.dialog().locator(".plus")).containsText("10");
			assertThat(console.findings()).isEmpty();
			console.dialog().getByLabel("Reason").fill("as yesterday");
			console.agree("Roll back the values");
			assertThat(console.row("as yesterday")).containsText("rollback to " + good);

			console.button("Roll back to here: step " + good).click();
			assertThat(console.text("The application has these values already.")).isVisible();
			console.row("as yesterday").getByText("Undo").click();
			assertThat(console.dialog()).containsText("This step is itself a rollback.");
		}
	}

	@Test
	void aRefusalIsExplainedInChinese() {
		String first = write("tolls", "start", set("rate", "1"));
		write("tolls", "raise", set("rate", "2"));
		try (ConsolePage console = open("config/tolls?tab=steps", OPERATOR)) {
			assertThat(console.row("raise")).isVisible();
			console.page().getByText("中文").click();
			console.button("撤销变更 " + first).click();
			assertThat(console.row("未撤销任何内容。")).containsText("被再次写入或从备份恢复：tolls 的 rate。");
		}
	}

	@Test
	void aMatchAtTheEndOfALongValueIsShown() {
		write("ledger", "start", set("url", "option=1&".repeat(60) + "host=db-77"));
		try (ConsolePage console = open("config/ledger", OPERATOR)) {
			search(console).fill("db-77");
			assertThat(console.row("ledger").locator("mark")).hasText("db-77");
			link(console, "ledger").click();
			assertThat(console.main().locator(".values .preview")).containsText("host=db-77");
		}
	}

	@Test
	void aRefusalNamesItsCauseBeforeAndAfterThePreview() {
		String first = write("billing", "start", set("rate", "1"));
		String second = write("billing", "raise", set("rate", "2"));
		try (ConsolePage console = open("config/billing?tab=steps", OPERATOR)) {
			console.button("Undo step " + first).click();
			assertThat(console.row("Nothing was undone.")).containsText("rate");
			assertThat(console.dialog()).hasCount(0);

			console.button("Undo step " + second).click();
			console.dialog().getByLabel("Reason").fill("too high");
			write("billing", "meanwhile", set("rate", "3"));
			console.press(console.dialog(), "Undo the step");
			assertThat(console.dialog().getByRole(AriaRole.ALERT)).containsText("rate");
			console.agree("Cancel");
			link(console, "Properties").click();
			assertThat(console.main().locator(".values .value")).hasText("3");
		}
	}

	@Test
	void aViewerPagesThroughTheStepsAndSeesOnlyTheirDifferences() {
		IntStream.rangeClosed(1, 26).forEach((n) -> write("maps", "level " + n + ".", set("zoom-" + n, "on")));
		try (ConsolePage console = open("config/maps?tab=steps", VIEWER)) {
			assertThat(console.text("The latest 25 of 26 steps")).isVisible();
			console.button("Show older steps").click();
			assertThat(console.row("level 1.")).isVisible();
			assertThat(console.row("level 1.").getByRole(AriaRole.BUTTON)).hasText("Difference");
			console.row("level 1.").getByRole(AriaRole.BUTTON).click();
			assertThat(console.main().locator(".plus")).containsText("on");
			assertThat(console.findings()).isEmpty();
		}
	}

	@Test
	void largeStepsStayReadableAndHideNoEarlierChange() {
		write("prices", "before the imports", set("currency", "EUR"));
		importRules("import 1");
		importRules("import 2");
		String last = importRules("import 3");
		try (ConsolePage console = open("audit", OPERATOR)) {
			assertThat(console.row("before the imports")).isInViewport();
			assertThat(console.row("import 1").locator("summary")).containsText("At least");
			assertThat(console.row("import 3").locator("summary")).hasText("400 properties in one step");
			console.row("import 3").locator("summary").click();
			assertThat(console.row("import 3").getByRole(AriaRole.LISTITEM)).hasCount(400);
			assertThat(console.findings()).isEmpty();

			console.page().setViewportSize(PHONE, 900);
			link(console, "prices").first().click();
			assertThat(console.text("A step is one change")).isVisible();
			console.row("import 3").locator("summary").click();
			assertThat(console.row("import 3").getByRole(AriaRole.LISTITEM)).hasCount(400);
			assertThat(Objects.requireNonNull(console.row("import 3").boundingBox()).height).isLessThan(600);
			assertThat(console.width()).isEqualTo(PHONE);
			console.button("Undo step " + last).click();
			assertThat(console.dialog()).containsText("400 properties get their earlier value");
			assertThat(console.button("Undo the step")).isInViewport();
		}
	}

	private static Locator search(ConsolePage console) {
		return console.main().getByLabel("Search applications");
	}

	private static Locator link(ConsolePage console, String name) {
		return console.main().getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(name).setExact(true));
	}

	private String importRules(String name) {
		return write("prices", name,
				IntStream.range(0, 400).mapToObj((n) -> set("rules.rule-" + n, name + "/" + n)).toArray(String[]::new));
	}

}
