package io.roster.acceptance.console;

import java.net.URI;
import java.nio.file.Path;

import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** The actions on locks in the console and the command, while the queues move. */
@Tag("console")
class LockDialogsIT {

	@TempDir
	Path folder;

	@Test
	void anActionDoesWhatItHasShown() throws Exception {
		try (RunningApplication server = RunningApplication.launch("src/server", FreePorts.next(), this.folder,
				"roster.embedded.data-dir=" + this.folder.resolve("data"),
				"roster.embedded.client-port=" + FreePorts.next()); Chromium chromium = new Chromium()) {
			URI uri = server.awaitReady().uri("");
			DemoLocks locks = new DemoLocks(uri);
			try (ConsolePage console = ConsolePage.open(chromium.browser(), uri)) {
				checkWaiterThatGetsTheLock(console, locks);
				checkSharedHolder(console, locks);
				checkDeadlockAndSearch(console, locks);
			}
			checkCommand(new InstalledCommand(this.folder, uri), locks);
		}
	}

	private static void checkWaiterThatGetsTheLock(ConsolePage console, DemoLocks locks) {
		URI holder = locks.queue("moving", "ann");
		URI waiter = locks.queue("moving", "ben");
		console.show("locks/moving");
		console.press(console.waiters(), "Remove from queue");
		console.dialog().getByLabel("Reason").fill("deployed twice");
		locks.release(holder);
		assertThat(console.holders()).containsText("ben");
		console.press(console.dialog(), "Remove from queue");
		assertThat(console.dialog()).containsText("Nothing was done");
		assertThat(console.dialog()).containsText("Take moving away from ben now?");
		assertThat(locks.find(waiter).body()).contains("HELD");
		console.agree("Take away now");
		assertThat(locks.find(waiter).status()).isEqualTo(410);
	}

	private static void checkSharedHolder(ConsolePage console, DemoLocks locks) {
		locks.share("prices", "ann");
		locks.share("prices", "ben");
		locks.queue("prices", "cleo");
		console.show("locks/prices");
		console.press(console.holders().first(), "Take away now");
		assertThat(console.dialog()).containsText("Other shared holders keep the lock");
		console.dialog().getByLabel("Reason").fill("hangs");
		console.agree("Take away now");
		assertThat(console.holders()).containsText(new String[] { "ben" });
		assertThat(console.waiters()).containsText("cleo");
	}

	private static void checkDeadlockAndSearch(ConsolePage console, DemoLocks locks) {
		String first = "billing-service-7d9f8b6c5-x2k4";
		String second = "billing-service-7d9f8b6c5-m8q1";
		locks.queue("left", first);
		locks.queue("right", second);
		URI waiter = locks.queue("right", first);
		locks.queue("left", second);
		console.show("locks");
		assertThat(console.main().locator("svg text.owner"))
			.hasText(new String[] { "billing-…5-m8q1", "billing-…5-x2k4" });
		console.press(console.main().locator(".dead li:has-text('x2k4 waits')"), "Remove from queue");
		console.dialog().getByLabel("Reason").fill("deadlock");
		console.agree("Remove from queue");
		assertThat(locks.find(waiter).status()).isEqualTo(410);

		console.page().getByLabel("Search by lock or owner").fill("M8Q1  left ");
		assertThat(console.main().locator("tbody tr")).hasCount(1);
		assertThat(console.row("left")).containsText(second + ": waits");
	}

	private static void checkCommand(InstalledCommand command, DemoLocks locks) throws Exception {
		URI holder = locks.queue("job", "ann");
		URI granted = locks.queue("job", "ben");
		URI waiter = locks.queue("job", "cleo");
		locks.release(holder);
		InstalledCommand.Answer refused = command.run("revoke", "job", idOf(granted), "--waiter", "--why", "test");
		assertThat(refused.code()).isOne();
		assertThat(refused.output()).contains("holds the lock");
		assertThat(command.output("revoke", "job", idOf(waiter), "--waiter", "--why", "test"))
			.contains("cleo: RELEASED");
		assertThat(locks.find(granted).body()).contains("HELD");
	}

	private static String idOf(URI lease) {
		return lease.getPath().substring(lease.getPath().lastIndexOf('/') + 1);
	}

}
