package io.roster.acceptance.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The links of findings, the list of hosts, a row's menu, and a narrow window. The
 * instances are only records: nothing connects to their addresses.
 */
@Tag("console")
class OnCallIT {

	private static final int TABLET = 820;

	@TempDir
	static Path folder;

	private static RunningApplication server;

	private static Chromium chromium;

	@BeforeAll
	static void start() throws IOException {
		server = launch("plain", "");
		chromium = new Chromium();
		server.awaitReady();
	}

	@AfterAll
	static void stop() {
		try (RunningApplication first = server; Chromium second = chromium) {
			// Each is closed, whatever happens to the other.
		}
	}

	@Test
	void withoutAManualAFindingHasItsRemedyAndNoLinkLeavesTheConsole() {
		try (ConsolePage console = open("overview")) {
			assertThat(openAccess(console)).containsText("roster.zookeeper.own-ensemble=true");
			assertThat(console.page().locator("a:not([href^='#'])")).hasCount(0);
		}
	}

	@Test
	void aFindingLinksToTheConfiguredManual() throws IOException {
		try (RunningApplication other = launch("manual", "https://docs.invalid/roster/");
				ConsolePage console = ConsolePage.open(chromium.browser(), other.awaitReady().uri("/"))) {
			assertThat(openAccess(console.go("overview")).getByRole(AriaRole.LINK)).hasAttribute("href",
					"https://docs.invalid/roster/how-to/secure.md");
		}
	}

	@Test
	void aDeadHostStaysInTheListBeforeADrainedHost() {
		register("maps", "127.4.1.1", "1h");
		register("maps", "127.4.1.2", "1h");
		Http.post(server.uri("/api/v1/hosts/127.4.1.2/drain"), "{}");
		register("maps", "127.4.1.3", "1s");
		try (ConsolePage console = open("hosts?q=127.4.1.")) {
			assertThat(console.row("127.4.1.3").locator(".pill.warn")).hasText("last instance lost");
			assertThat(console.row("127.4.1.2").locator(".pill:not(.warn, .bad)")).hasText("drained");
			assertThat(console.main().locator("tbody th a"))
				.hasText(new String[] { "127.4.1.3", "127.4.1.2", "127.4.1.1" });

			register("maps", "127.4.1.3", "1h");
			assertThat(console.row("127.4.1.3")).containsText("in service");
		}
	}

	@Test
	void allPagesGiveALossTheColourOfItsFinding() {
		register("halved", "127.4.8.1", "1h");
		register("halved", "127.4.8.2", "1s");
		for (int i = 1; i <= 4; i++) {
			register("dented", "127.4.9." + i, "1h");
		}
		register("dented", "127.4.9.5", "1s");
		try (ConsolePage console = open("overview")) {
			assertThat(console.main().locator(".finding.warn:has-text('halved')")).hasCount(1);
			assertThat(console.main().locator(".finding.notice:has-text('dented')")).hasCount(1);
			console.go("services");
			assertThat(console.row("halved").locator(".pill.warn")).hasText("only 1 up");
			assertThat(console.row("dented").locator(".pill:not(.good, .warn, .bad)")).hasText("lacks a few instances");
			assertThat(console.go("services/halved").main().locator("h1 .pill.warn")).hasText("only 1 up");
			console.go("hosts?q=127.4.");
			assertThat(console.row("127.4.8.2").locator(".pill.warn")).hasText("last instance lost");
			assertThat(console.row("127.4.9.5").locator(".pill:not(.warn, .bad)")).hasText("last instance lost");
		}
	}

	@Test
	void theMenuOfARowObeysTheKeyboard() {
		register("keys", "127.4.2.1", "1h");
		try (ConsolePage console = open("hosts/127.4.2.1")) {
			Locator button = console.row("keys").locator("button.row-control");
			Locator items = console.row("keys").locator(".row-menu > :is(a, button:enabled)");
			Keyboard keyboard = console.page().keyboard();
			button.press("ArrowDown");
			assertThat(items.first()).isFocused();
			keyboard.press("ArrowDown");
			assertThat(items.nth(1)).isFocused();
			keyboard.press("Home");
			assertThat(items.first()).isFocused();
			keyboard.press("ArrowUp");
			assertThat(items.last()).isFocused();
			keyboard.press("ArrowDown");
			assertThat(items.first()).isFocused();
			keyboard.press("End");
			assertThat(items.last()).isFocused();
			keyboard.press("Escape");
			assertThat(items.first()).isHidden();
			assertThat(button).isFocused();
		}
	}

	@Test
	void theMenuOfARowClosesWhenTheRowMoves() {
		register("trams", "127.4.3.1", "1h");
		try (ConsolePage console = open("hosts/127.4.3.1")) {
			Locator button = console.row("trams").locator("button.row-control");
			Locator menu = console.row("trams").locator(".row-menu");
			button.press("ArrowDown");
			assertThat(menu).isVisible();
			register("buses", "127.4.3.1", "1h");
			assertThat(menu).isHidden();
			assertThat(button).isFocused();
		}
	}

	@Test
	void aNarrowWindowShowsTheWaitersOfALockWithALongName() {
		String lock = "settlement-reconciliation-of-the-international-payment-providers-2027";
		DemoLocks locks = new DemoLocks(server.uri("/"));
		List.of("1", "2").forEach((id) -> locks.queue(lock, "settlement-reconciliation-worker-7d9f8b6c5d-x2k4" + id));
		try (ConsolePage console = ConsolePage.open(chromium.browser(), server.uri("/"),
				new ConsolePage.Look("en", ColorScheme.LIGHT, TABLET))) {
			assertThat(console.go("locks").row(lock).locator("td.number strong"))
				.isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
		}
	}

	/** With a ZooKeeper user, the server warns that the znode / is open. */
	private static RunningApplication launch(String name, String manual) throws IOException {
		Path own = Files.createDirectory(folder.resolve(name));
		return RunningApplication.launch("src/server", FreePorts.next(), own,
				"roster.embedded.data-dir=" + own.resolve("data"), "roster.embedded.client-port=" + FreePorts.next(),
				"roster.zookeeper.username=roster", "roster.zookeeper.password=test-only",
				"roster.console.manual=" + manual);
	}

	private static Locator openAccess(ConsolePage console) {
		return console.main()
			.locator("ul.attention > li", new Locator.LocatorOptions().setHasText("The znode / is open"));
	}

	private static ConsolePage open(String address) {
		return ConsolePage.open(chromium.browser(), server.uri("/")).go(address);
	}

	private static void register(String service, String host, String ttl) {
		Http.Answer answer = Http.post(server.uri("/api/v1/services/" + service + "/instances"),
				"{\"address\":\"%s\",\"port\":8000,\"ttl\":\"%s\"}".formatted(host, ttl));
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
	}

}
