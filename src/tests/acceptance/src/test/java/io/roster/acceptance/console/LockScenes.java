package io.roster.acceptance.console;

import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import org.junit.jupiter.api.Test;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * What an operator does and sees of the locks, for {@link ConsoleIT} to run against its
 * demo.
 */
interface LockScenes {

	/** Opens the console at an address in a window of its own. */
	ConsolePage open(String address);

	DemoLocks locks();

	@Test
	default void aQueueMovesWithoutAReload() {
		URI first = locks().queue("moving", "ann");
		URI second = locks().queue("moving", "ben");
		URI third = locks().queue("moving", "cleo");
		try (ConsolePage console = open("locks/moving")) {
			console.mark();
			assertThat(console.holders()).containsText("ann");
			assertThat(console.waiters()).containsText(new String[] { "ben", "cleo" });
			locks().release(first);
			assertThat(console.holders()).containsText("ben");
			assertThat(console.waiters()).containsText(new String[] { "cleo" });
			locks().release(third);
			assertThat(console.text("Nobody waits.")).isVisible();
			locks().release(second);
			assertThat(console.text("Nobody holds moving or waits for it.")).isVisible();
			assertThat(console.isMarked()).isTrue();
		}
	}

	@Test
	default void aWaiterIsRemovedAndALockTakenAwayEachWithAReason() {
		URI holder = locks().queue("stuck", "ann");
		URI waiter = locks().queue("stuck", "ben");
		URI next = locks().queue("stuck", "cleo");
		try (ConsolePage console = open("locks?q=stu")) {
			console.page()
				.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("stuck").setExact(true))
				.click();
			console.press(console.waiters().first(), "Remove from queue");
			assertThat(console.dialog()).containsText("Remove ben from the queue of stuck?");
			console.dialog().getByLabel("Reason (required)").fill("deployed twice");
			console.agree("Remove from queue");
			assertThat(console.waiters()).containsText(new String[] { "cleo" });
			assertThat(locks().find(waiter).status()).isEqualTo(410);

			console.press(console.holders(), "Take away now");
			assertThat(console.dialog()).containsText("The next waiter gets the lock at once.");
			console.dialog().getByLabel("Reason").fill("its host has gone");
			console.agree("Take away now");
			assertThat(console.holders()).containsText("cleo");
			assertThat(locks().find(holder).status()).isEqualTo(410);
			assertThat(locks().trail("stuck")).contains("deployed twice", "its host has gone");
			console.go("audit?q=stuck");
			assertThat(console.row("deployed twice")).containsText("removed from queue");
			assertThat(console.row("its host has gone")).containsText("taken away");
		}
		locks().release(next);
	}

	@Test
	default void aDeadlockCanBeResolvedFromItsDiagram() {
		URI one = locks().queue("dead-1", "dora");
		URI other = locks().queue("dead-2", "emil");
		URI waits = locks().queue("dead-2", "dora");
		URI alsoWaits = locks().queue("dead-1", "emil");
		try (ConsolePage console = open("overview")) {
			assertThat(console.main().locator("ol.events > li").filter(new Locator.FilterOptions().setHasText("dora")))
				.containsText("deadlock");
			console.page()
				.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Locks").setExact(true))
				.first()
				.click();
			Locator drawn = console.main()
				.locator(".bad-edge")
				.filter(new Locator.FilterOptions().setHasText("dora waits for dead-2 behind emil"));
			assertThat(drawn.getByRole(AriaRole.IMG)).isVisible();
			console.press(drawn.locator("li").filter(new Locator.FilterOptions().setHasText("dora waits")),
					"Remove from queue");
			assertThat(console.dialog())
				.containsText("The others continue when dora releases the locks that it holds.");
			console.dialog().getByLabel("Reason").fill("waits in a circle");
			console.agree("Remove from queue");
			assertThat(drawn).hasCount(0);
			Locator remains = console.main()
				.locator(".remains")
				.filter(new Locator.FilterOptions().setHasText("dora still holds dead-1. Others have waited for it"));
			console.page().reload();
			console.press(remains, "Take away now");
			console.dialog().getByLabel("Reason").fill("does not release it");
			console.agree("Take away now");
			assertThat(remains).hasCount(0);
			assertThat(locks().find(one).status()).isEqualTo(410);
			assertThat(locks().find(waits).status()).isEqualTo(410);
			assertThat(locks().trail("dead-2")).contains("waits in a circle");
		}
		List.of(other, alsoWaits).forEach(locks()::release);
	}

	@Test
	default void anOperatorStopsTheRenewalOfALease() {
		URI lease = locks().queue("revoked", "ann");
		try (ConsolePage console = open("locks/revoked")) {
			console.press(console.holders(), "Stop renewing");
			assertThat(console.dialog()).containsText("Stop renewing revoked for ann?");
			console.dialog().getByLabel("Reason").fill("maintenance");
			console.agree("Stop renewing");
			assertThat(console.holders()).containsText("renewal stopped: maintenance");
		}
		locks().release(lease);
	}

	@Test
	default void theSearchFindsLocksBeyondTheLimitOfTheList() {
		List<URI> leases = IntStream.range(0, 500).mapToObj((i) -> locks().queue("many-" + i, "ann")).toList();
		URI last = locks().queue("zz-last", "zoe");
		try (ConsolePage console = open("locks")) {
			assertThat(console.main()).containsText("Only the 500 locks with the longest waits are listed.");
			console.page().getByLabel("Search by lock or owner").fill("ZZ-la");
			assertThat(console.main().locator("tbody tr")).hasCount(1);
			assertThat(console.row("zz-last")).containsText("zoe");
		}
		locks().release(last);
		leases.forEach(locks()::release);
	}

	@Test
	default void theListShowsHoldersAndTheSearchFindsWaiters() {
		URI holder = locks().queue("listed", "holder-of-listed");
		URI waiter = locks().queue("listed", "waiter-of-listed");
		try (ConsolePage console = open("locks")) {
			console.page().getByLabel("Search by lock or owner").fill("WAITER-of");
			assertThat(console.main().locator("tbody tr")).hasCount(1);
			assertThat(console.row("listed")).containsText("holder-of-listed");
			assertThat(console.row("listed")).containsText("waiter-of-listed: waits, number 1 in the queue");
			assertThat(console.row("listed").locator(".wait")).hasCount(1);
		}
		List.of(waiter, holder).forEach(locks()::release);
	}

	@Test
	default void theAuditTrailSaysWhatOperatorsDidAndWhy() {
		URI holder = locks().queue("audited", "ann");
		try (ConsolePage console = open("locks/audited")) {
			console.press(console.holders(), "Take away now");
			console.dialog().getByLabel("Reason").fill("its disk is full");
			console.agree("Take away now");
			console.page().getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Audit trail")).click();
			assertThat(console.text("This server does not ask users to sign in")).isVisible();
			console.page().getByLabel("Search by name").fill("disk is full");
			assertThat(console.main().locator("tbody tr")).hasCount(1);
			assertThat(console.row("audited")).containsText("taken away");
			console.page()
				.getByRole(AriaRole.COMBOBOX, new Page.GetByRoleOptions().setName("Show"))
				.selectOption("GRANTED");
			assertThat(console.text("No entry matches.")).isVisible();
			console.page().getByLabel("Search by name").fill("audited");
			assertThat(console.row("audited")).containsText("granted");
		}
		assertThat(locks().find(holder).status()).isEqualTo(410);
	}

}
