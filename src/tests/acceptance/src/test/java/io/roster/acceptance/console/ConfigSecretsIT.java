package io.roster.acceptance.console;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.roster.acceptance.Http;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** Secrets are masked until an operator asks, and no edit loses one. */
@NullMarked
@Tag("console")
class ConfigSecretsIT extends AbstractConfigConsole {

	@Test
	void aTeamGetsTheButtonsAndSecretsOfItsOwnApplications() {
		for (String application : new String[] { "team-a,prod", "foreign" }) {
			write(application, "first", set("db.password", "sesame"), set("size", "1"));
		}
		try (ConsolePage console = open("config/team-a,prod", TEAM)) {
			console.button("Show secrets").click();
			assertThat(console.row("db.password")).containsText("sesame");
			assertThat(console.button("Add property")).isVisible();
			console.button("Edit as text").click();
			console.main().locator("textarea").fill("db.password: sesame\nsize: 2");
			console.button("Show the difference").click();
			console.dialog().getByLabel("Reason").fill("larger");
			console.agree("Write the step");
			assertThat(console.row("size")).containsText("2");

			console.go("config/team-a?tab=steps");
			assertThat(console.row("tom").getByRole(AriaRole.BUTTON)).hasCount(3);

			console.go("config/foreign");
			assertThat(console.row("db.password")).containsText("******");
			for (String button : new String[] { "Show secrets", "Add property", "Edit as text", "Edit: size" }) {
				assertThat(console.button(button)).hasCount(0);
			}
			console.go("config/foreign?tab=steps");
			assertThat(console.row("first").getByRole(AriaRole.BUTTON)).hasText("Difference");
		}
	}

	@Test
	void anOperatorSeesSecretsUntilLeavingThePage() {
		write("shown", "start", set("db.password", "s3cret"), set("db.url", "postgres://ann:s3cret@db/shop"));
		try (ConsolePage console = open("config/shown", OPERATOR)) {
			assertThat(console.row("db.url")).containsText("ann:******@db");
			console.button("Show secrets").click();
			assertThat(console.row("db.password")).containsText("s3cret");
			assertThat(console.findings()).isEmpty();

			console.page().evaluate("location.hash = '#/tree/config/shown/db.password'");
			assertThat(console.main().locator("pre.content")).containsText("******");
			assertThat(console.text("show its secrets first")).isVisible();
			console.button("Show secrets").click();
			assertThat(console.main().locator("pre.content")).containsText("s3cret");
			console.page().goBack();
			assertThat(console.row("db.password")).containsText("******");
		}
		try (ConsolePage console = open("config/shown", VIEWER)) {
			assertThat(console.row("db.password")).containsText("******");
			assertThat(console.text("hides each value that could be a secret")).isVisible();
			assertThat(console.button("Show secrets")).hasCount(0);
		}
	}

	@Test
	void theTextKeepsAMaskedSecretAndWritesANewOne() {
		write("text", "start", set("a.password", "s3cret-a"), set("b.password", "s3cret-b"), set("pool", "1"));
		try (ConsolePage console = open("config/text", OPERATOR)) {
			console.button("Edit as text").click();
			Locator text = console.main().locator("#editor-text");
			assertThat(text).hasValue("a.password=******\nb.password=******\npool=1\n");
			text.fill("a.password=******\nb.password=s3cret-new\npool=2\n");
			console.button("Show the difference").click();
			assertThat(console.dialog().locator(".plus")).containsText(new String[] { "******", "2" });
			console.dialog().getByLabel("Reason").fill("rotation");
			console.dialog().getByLabel("Reason").press("Enter");
			assertThat(console.main().locator(".editor-result")).containsText("with 2 changes");
		}
		assertThat(value("text", "a.password")).isEqualTo("s3cret-a");
		assertThat(value("text", "b.password")).isEqualTo("s3cret-new");
	}

	@Test
	void anOldSecretComesBackWithoutBeingShown() {
		write("old", "start", set("password", "s3cret-1"));
		write("old", "rotation", set("password", "s3cret-2"));
		try (ConsolePage console = open("config/old/password", OPERATOR)) {
			console.main().locator("#versions .acts button").click();
			assertThat(console.dialog()).containsText("the secrets behind them may differ");
			console.dialog().getByLabel("Reason").fill("too early");
			console.dialog().getByLabel("Reason").press("Enter");
			assertThat(console.main().locator("#versions")).containsText("too early");
			assertThat(console.main()).not().containsText("s3cret");
		}
		assertThat(value("old", "password")).isEqualTo("s3cret-1");
	}

	private String value(String application, String key) {
		return Http.send(request(application, OPERATOR)).json().path("properties").path(key).path("value").asString();
	}

}
