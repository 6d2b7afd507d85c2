package io.roster.acceptance.console;

import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.microsoft.playwright.options.AriaRole;
import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** Rollbacks beside a colleague, from the page of a profile, and to before a step. */
@NullMarked
@Tag("console")
class ConfigRollbackIT {

	private static final String OPERATOR = ApiKeys.random();

	private static CallScene server;

	private static Chromium chromium;

	private final List<String> scriptErrors = new CopyOnWriteArrayList<>();

	@BeforeAll
	static void start(@TempDir Path folder) {
		server = new CallScene(folder, ApiKeys.properties(0, "ann", "operator", OPERATOR).toArray(String[]::new));
		chromium = new Chromium();
		server.connect();
	}

	@AfterAll
	static void stop() {
		try (CallScene first = server; Chromium second = chromium) {
			// Closes both, even if one of them fails.
		}
	}

	@AfterEach
	void noScriptHasFailed() {
		assertThat(this.scriptErrors).isEmpty();
	}

	@Test
	void aColleaguesValueIsShownBeforeItIsDeleted() {
		String good = write("pay", "start", set("limit", "10"), set("mode", "fast"));
		write("pay", "release", set("limit", "20"));
		try (ConsolePage console = open("config/pay?tab=steps")) {
			console.button("Roll back to here: step " + good).click();
			console.dialog().getByLabel("Reason").fill("as yesterday");
			write("pay", "meanwhile", set("payments.enabled", "false"));
			console.press(console.dialog(), "Roll back the values");
			assertThat(console.dialog().getByRole(AriaRole.ALERT)).containsText("Nothing was rolled back.");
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
		try (ConsolePage console = open("config/maps,prod?tab=steps")) {
			assertThat(console.row("start of prod")).isVisible();
			assertThat(console.row("shared change")).isVisible();
		}
	}

	@Test
	void aRefusedUndoOffersTheValuesFromBeforeItsStep() {
		write("tolls", "start", set("rate", "1"));
		String bad = write("tolls", "bad release", set("rate", "2"));
		write("tolls", "hotfix", set("rate", "3"));
		try (ConsolePage console = open("config/tolls?tab=steps")) {
			console.button("Undo step " + bad).click();
			console.button("Roll back to before step " + bad).click();
			assertThat(console.dialog().locator(".plus")).containsText("1");
			console.dialog().getByLabel("Reason").fill("both were wrong");
			console.agree("Roll back the values");
			assertThat(console.row("both were wrong")).containsText("rollback to before " + bad);
		}
	}

	private ConsolePage open(String address) {
		ConsolePage console = ConsolePage.open(chromium.browser(), server.uri(""));
		console.page().onPageError(this.scriptErrors::add);
		console.go(address).signIn(OPERATOR);
		return console;
	}

	private static String set(String key, String value) {
		return "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(key, value);
	}

	/** Writes a step, and returns its version. */
	private static String write(String application, String reason, String... changes) {
		String json = "{\"reason\":\"%s\",\"changes\":[%s]}".formatted(reason, String.join(",", changes));
		Http.Answer answer = Http.send(HttpRequest.newBuilder(server.uri("/api/v1/config/" + application))
			.header("Authorization", "Bearer " + OPERATOR)
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(json)));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return answer.json().path("version").asString();
	}

}
