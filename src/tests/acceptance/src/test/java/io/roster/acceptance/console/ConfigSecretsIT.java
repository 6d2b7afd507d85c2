package io.roster.acceptance.console;

import com.microsoft.playwright.Locator;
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
