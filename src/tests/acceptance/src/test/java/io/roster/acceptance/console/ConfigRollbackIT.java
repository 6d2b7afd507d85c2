package io.roster.acceptance.console;

import com.microsoft.playwright.options.AriaRole;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** Rollbacks beside a colleague, from the page of a profile, and to before a step. */
@NullMarked
@Tag("console")
class ConfigRollbackIT extends AbstractConfigConsole {

	@Test
	void aColleaguesValueIsShownBeforeItIsDeleted() {
		String good = write("pay", "start", set("limit", "10"), set("mode", "fast"));
		write("pay", "release", set("limit", "20"));
		try (ConsolePage console = open("config/pay?tab=steps", OPERATOR)) {
			console.button("Roll back to here: step " + good).click();
			console.dialog().getByLabel("Reason").fill("as yesterday");
			write("pay", "meanwhile", set("payments.enabled", "false"));
			console.press(console.dialog(), "Roll back the values");
			assertThat(console.dialog().getByRole(AriaRole.ALERT)).containsText("Nothing was done");
			assertThat(console.dialog()).containsText("payments.enabled");
			assertThat(console.dialog().getByLabel("Reason")).hasValue("as yesterday");

			console.agree("Roll back the values");
			assertThat(console.main().locator("#step-result")).containsText("1 changed · 1 deleted");
			assertThat(console.findings()).isEmpty();
			console.go("audit");
			assertThat(console.row("as yesterday").first()).containsText("rollback to " + good);
		}
	}

	@Test
	void thePageOfAProfileListsAllStepsThatARollbackReverses() {
		write("maps,prod", "start of prod", set("zoom", "1"));
		write("maps", "shared change", set("tiles", "2"));
		try (ConsolePage console = open("config/maps,prod?tab=steps", OPERATOR)) {
			assertThat(console.row("start of prod")).isVisible();
			assertThat(console.row("shared change")).isVisible();
		}
	}

	@Test
	void aRefusedUndoOffersTheValuesFromBeforeItsStep() {
		write("tolls", "start", set("rate", "1"));
		String bad = write("tolls", "bad release", set("rate", "2"));
		write("tolls", "hotfix", set("rate", "3"));
		try (ConsolePage console = open("config/tolls?tab=steps", OPERATOR)) {
			console.button("Undo step " + bad).click();
			console.button("Roll back to before step " + bad).click();
			assertThat(console.dialog().locator(".plus")).containsText("1");
			console.dialog().getByLabel("Reason").fill("both were wrong");
			console.agree("Roll back the values");
			assertThat(console.row("both were wrong")).containsText("rollback to before " + bad);
		}
	}

}
