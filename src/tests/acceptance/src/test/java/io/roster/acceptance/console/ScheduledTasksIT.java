package io.roster.acceptance.console;

import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import io.roster.acceptance.Http;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** The claims and the runs of scheduled tasks in the command and in the console. */
@Tag("console")
class ScheduledTasksIT {

	private static final String MAIL = "task:Shop.mail:0123abcd";

	private static final String LONG = "task:" + "Settlement".repeat(8) + "." + "reconciles".repeat(8) + ":89abcdef";

	/** The claims of a task that belongs to its application, as it does by default. */
	private static final String OWN_MAIL = "task:bikesvc:Shop.mail:0123abcd";

	private static final String DUE = "2020-06-15T04:00:00Z";

	private static final String WRONG = "2999-06-15T04:00:00Z";

	@TempDir
	Path folder;

	@Test
	void tasksAreListedApartFromLocksAndAClaimCanBeRemoved() throws Exception {
		try (RunningApplication server = RunningApplication.launch("src/server", FreePorts.next(), this.folder,
				"roster.embedded.data-dir=" + this.folder.resolve("data"),
				"roster.embedded.client-port=" + FreePorts.next()); Chromium chromium = new Chromium()) {
			URI uri = server.awaitReady().uri("");
			DemoLocks locks = new DemoLocks(uri);
			locks.queue("task:import:20260131", "ann");
			locks.claim(MAIL, DUE);
			locks.claim(LONG, DUE);

			checkLayout(chromium.browser(), uri);
			try (ConsolePage console = ConsolePage.open(chromium.browser(), uri)) {
				checkConsole(console, locks);
			}
			InstalledCommand command = new InstalledCommand(this.folder, uri);
			checkCommand(command);

			locks.claim(OWN_MAIL, DUE);
			locks.report("Shop.mail", "SUCCEEDED", Instant.now().minusSeconds(30), 2000);
			locks.report("Shop.mail", "FAILED", Instant.now().minusSeconds(20), 120);
			locks.report("Shop.mail", "SKIPPED", Instant.now().minusSeconds(10), 0);
			try (ConsolePage console = ConsolePage.open(chromium.browser(), uri,
					new ConsolePage.Look("en", ColorScheme.DARK, 360))) {
				checkRuns(console, command);
				checkForgetting(console, locks);
			}
			locks.report("Shop.mail", "LOST", Instant.now(), 0);
			assertThat(command.output("tasks", "forget", "Shop.mail")).contains("Forgot the task Shop.mail");
			assertThat(command.run("status").output()).contains("All is well.");

			try (ConsolePage console = ConsolePage.open(chromium.browser(), uri)) {
				PlayedTask task = new PlayedTask(uri, "Billing.close");
				checkPausing(console, task);
				checkStopping(console, task);
				checkRunningNow(console, task);
				checkAuditTrail(console);
			}
		}
	}

	private static void checkPausing(ConsolePage console, PlayedTask task) {
		task.poll();
		console.show("tasks");
		assertThat(console.row("Billing.close")).containsText("No run yet");
		console.text("Billing.close").click();
		console.button("Pause").click();
		console.dialog().getByLabel("Reason").fill("<i>migration</i>");
		console.agree("Pause");
		assertThat(console.main().locator(".task-state")).containsText("<i>migration</i>");
		console.show("overview");
		assertThat(console.text("Billing.close of bikesvc has been paused")).containsText("<i>migration</i>");
		console.show("tasks/Billing.close");
		console.button("Resume").click();
		console.agree("Resume");
		assertThat(console.button("Pause")).isVisible();
	}

	private static void checkStopping(ConsolePage console, PlayedTask task) {
		task.poll();
		URI lease = task.hang();
		console.show("overview");
		assertThat(console.text("Billing.close of bikesvc has been running since"))
			.containsText("It runs on " + PlayedTask.PROCESS);
		console.text("Show task").click();
		assertThat(console.main().locator(".task-state")).containsText("If it hangs, stop the run.");
		assertThat(console.findings()).isEmpty();
		console.button("Stop run").click();
		assertThat(console.dialog()).containsText("not interrupted, and still occupies its scheduler thread");
		console.dialog().getByLabel("Reason").fill("waits for the bank");
		console.agree("Stop run");
		assertThat(console.main().locator(".task-outcome")).containsText("The lock is free within");
		Http.delete(lease);
	}

	private static void checkRunningNow(ConsolePage console, PlayedTask task) {
		task.poll();
		console.button("Run now").click();
		console.press(console.dialog(), "Run now");
		JsonNode request = task.accept();
		Locator outcome = console.main().locator(".task-outcome");
		assertThat(outcome).containsText(PlayedTask.PROCESS + " has accepted the run. Waiting");
		task.succeed(request);
		assertThat(outcome).containsText("succeeded");
		assertThat(console.row("requested by")).containsText(PlayedTask.PROCESS + " 127.0.0.1:8081");
		assertThat(console.findings()).isEmpty();
	}

	private static void checkAuditTrail(ConsolePage console) {
		console.show("audit?area=TASK");
		assertThat(console.row("Billing.close").locator(".pill"))
			.hasText(new String[] { "run requested", "run stopped", "resumed", "paused" });
		assertThat(console.row("run stopped")).containsText("waits for the bank");
		assertThat(console.row("forgotten")).hasCount(2);
		console.row("paused").locator("a").click();
		assertThat(console.button("Run now")).isVisible();
	}

	private static void checkLayout(Browser browser, URI server) {
		Map.of(new ConsolePage.Look("en", ColorScheme.LIGHT, 1280), "Tasks without recorded runs",
				new ConsolePage.Look("zh", ColorScheme.DARK, 360), "没有执行记录的任务")
			.forEach((look, title) -> {
				try (ConsolePage console = ConsolePage.open(browser, server, look)) {
					console.show("tasks");
					assertThat(console.main().locator(".tasks h2")).hasText(title);
					assertThat(console.width()).isLessThanOrEqualTo(look.width());
					assertThat(console.findings()).isEmpty();
					console.show("locks/" + LONG);
					assertThat(console.width()).isLessThanOrEqualTo(look.width());
					assertThat(console.findings()).isEmpty();
				}
			});
	}

	private static void checkConsole(ConsolePage console, DemoLocks locks) {
		console.show("overview");
		assertThat(console.main().locator(".figures").last())
			.containsText(Pattern.compile("1\\s*lock in use\\s*1\\s*holder"));
		console.show("locks");
		assertThat(console.text("1 lock in use")).isVisible();
		assertThat(console.row("task:import:20260131")).containsText("ann");
		console.show("tasks");
		assertThat(console.row("Shop.mail")).containsText("Claimed by <i>shop</i>");
		Locator due = console.row("Shop.mail").locator("time");
		assertThat(due).hasAttribute("datetime", DUE);

		locks.claim(MAIL, WRONG);
		assertThat(due).hasAttribute("datetime", WRONG);

		console.text("Shop.mail").click();
		assertThat(console.holders()).hasCount(2);
		assertThat(console.text("Claimed by <i>shop</i>")).isVisible();
		console.press(console.holders().last(), "Remove claim");
		console.dialog().getByLabel("Reason").fill("wrong clock");
		console.agree("Remove claim");
		console.show("locks?q=mail");
		assertThat(due).hasAttribute("datetime", DUE);
		assertThat(console.main().locator("tbody tr")).hasCount(1);

		console.show("locks/task:import:20260131");
		assertThat(console.button("Take away now")).isVisible();
		assertThat(console.text("Nobody waits.")).isVisible();
	}

	private static void checkRuns(ConsolePage console, InstalledCommand command) throws Exception {
		console.show("overview");
		console.text("Show task").click();
		assertThat(console.main().locator("h1")).hasText("Shop.mail");
		for (String view : List.of("tasks", "services/bikesvc?tab=tasks", "tasks/Shop.mail")) {
			console.show(view);
			assertThat(console.main().locator("svg.runs rect")).hasCount(3);
			assertThat(console.text("No success since a failed run")).isVisible();
			assertThat(console.width()).isLessThanOrEqualTo(360);
			assertThat(console.findings()).isEmpty();
		}
		console.show("tasks");
		assertThat(console.main().locator(".tasks tbody tr")).hasCount(1);
		console.show("tasks/Shop.mail");
		assertThat(console.row("skipped")).containsText("The lock was held by <i>ann</i>.");
		assertThat(console.row("java.io.IOException").locator("a")).hasAttribute("href",
				"#/services/bikesvc/127.0.0.1%3A8081");
		console.text("Claimed runs").click();
		assertThat(console.button("Remove claim")).isVisible();

		assertThat(command.output("tasks")).containsSubsequence("Shop.mail", "bikesvc", "skipped, failed");
		assertThat(command.output("tasks", "Shop.mail")).containsSubsequence("skipped: the lock was held by", "120ms",
				"127.0.0.1:8081", "failed: java.io.IOException", "succeeded");
		assertThat(command.run("status").output())
			.contains("2 scheduled tasks", "Shop.mail of bikesvc: skipped", "The task Shop.mail of bikesvc has failed")
			.doesNotContain("Shop.mail: last due", "All is well.");
	}

	private static void checkForgetting(ConsolePage console, DemoLocks locks) {
		console.show("tasks/Shop.mail");
		console.button("Forget task").click();
		assertThat(console.dialog()).containsText("Last run: skipped");
		locks.report("Shop.mail", "SUCCEEDED", Instant.now(), 50);
		console.dialog().locator("button.danger").click();
		assertThat(console.dialog()).containsText("the state has changed");
		assertThat(console.dialog()).containsText("Last run: succeeded");
		console.agree("Forget task");
		assertThat(console.text("No run is recorded.")).isVisible();
	}

	private static void checkCommand(InstalledCommand command) throws Exception {
		assertThat(command.run("status").output()).contains("1 held, 0 waiting", "2 scheduled tasks",
				"Shop.mail: last due 2020-06-1");
		assertThat(command.output("locks")).containsSubsequence("task:import:20260131", "LAST DUE", MAIL)
			.containsOnlyOnce(MAIL);
		assertThat(command.output("locks", MAIL)).contains("Scheduled task Shop.mail", "claim  " + DUE);
		assertThat(command.output("locks")).containsSubsequence("APPLICATION", MAIL, "<i>shop</i>");

		command.output("revoke", MAIL, "--force", "--why", "wrong clock");

		assertThat(command.run("status", "--json").output()).contains(LONG).doesNotContain(MAIL);
	}

}
