package io.roster.acceptance.console;

import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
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
 * Typing, searching, Back, bad addresses and failed reads. The instances are only
 * records: nothing connects to their addresses.
 */
@Tag("console")
class FindingIT {

	/** Types a letter, and the next one before the page is drawn for the first. */
	private static final String TYPE_AHEAD = """
			(field) => new Promise((drawn) => {
				field.focus();
				addEventListener('hashchange', () => {
					field.value = 'or';
					requestAnimationFrame(() => drawn(field.value));
				}, { once: true });
				document.execCommand('insertText', false, 'o');
			})""";

	@TempDir
	static Path folder;

	private static RunningApplication server;

	private static Chromium chromium;

	@BeforeAll
	static void start() {
		server = RunningApplication.launch("src/server", FreePorts.next(), folder,
				"roster.embedded.data-dir=" + folder.resolve("data"),
				"roster.embedded.client-port=" + FreePorts.next());
		chromium = new Chromium();
		server.awaitReady();
		register("orders", "127.1.1.1");
		register("orders@green", "127.1.1.2");
		for (String application : List.of("orders", "stock")) {
			write(application, "x".repeat(150) + "old");
		}
		write("orders", "x".repeat(150) + "new");
	}

	@AfterAll
	static void stop() {
		try (RunningApplication first = server; Chromium second = chromium) {
			// Each is closed, whatever happens to the other.
		}
	}

	@Test
	void aRedrawKeepsWhatWasTypedAndBackRestoresTheField() {
		try (ConsolePage console = open("services")) {
			for (String view : List.of("overview", "services", "services/orders", "hosts", "locks", "tree", "audit")) {
				console.show(view);
				assertThat(searchField(console).evaluate(TYPE_AHEAD)).as(view).isEqualTo("or");
			}
			console.show("services?q=first");
			console.show("services?q=second");
			searchField(console).press("x");
			console.page().goBack();
			assertThat(searchField(console)).isFocused();
			assertThat(searchField(console)).hasValue("first");
		}
	}

	@Test
	void theSearchFindsALaneAUrlAndAnAddressThatHasLeft() {
		String id = register("orders", "127.1.1.3");
		Http.send(HttpRequest.newBuilder(server.uri("/api/v1/services/orders/instances/" + id)).DELETE());
		try (ConsolePage console = open("services?q=orders@green")) {
			assertThat(console.main().locator("tbody th")).hasText("orders @green");
			searchField(console).fill("http://127.1.1.1:8000/orders/7 ");
			assertThat(console.main().locator("tbody th")).hasText("127.1.1.1:8000");
			searchField(console).fill("127.1.1.3");
			console.text("127.1.1.3:8000").click();
			assertThat(console.main().locator("ol.events")).containsText("127.1.1.3:8000");
		}
	}

	@Test
	void theAuditTrailRecoversFromAFailureAndShowsWhereLongValuesDiffer() {
		try (ConsolePage console = open("services")) {
			console.page().route("**/api/v1/changes?*", Route::abort);
			console.go("audit");
			assertThat(console.text("The audit trail cannot be read")).isVisible();
			assertThat(console.text("No entry matches")).hasCount(0);
			console.page().unrouteAll();
			searchField(console).fill("orders changed ");
			assertThat(console.main().locator("tbody tr")).containsText("xold → …" + "x".repeat(30) + "new");
			assertThat(console.text("The audit trail cannot be read")).hasCount(0);
		}
	}

	@Test
	void aStreamThatFailsIsNoEmptyPage() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), server.uri("/"))) {
			console.page().route("**/api/v1/console/stream", Route::abort);
			for (String view : List.of("overview", "services/orders?tab=calls", "services")) {
				console.show(view);
				assertThat(console.text("could not be loaded").first()).isVisible();
			}
			console.page().unrouteAll();
			assertThat(console.row("orders")).isVisible();
			assertThat(console.text("could not be loaded")).hasCount(0);
		}
	}

	@Test
	void backClosesADialog() {
		try (ConsolePage console = open("services")) {
			console.show("hosts/127.1.1.1");
			console.button("Drain host").click();
			assertThat(console.dialog()).isVisible();
			console.page().goBack();
			assertThat(console.dialog()).hasCount(0);
			assertThat(console.row("orders")).isVisible();
		}
	}

	@Test
	void aBadAddressNeitherThrowsNorLoadsForever() {
		List<String> errors = new ArrayList<>();
		try (ConsolePage console = open("services")) {
			console.page().onPageError(errors::add);
			for (String view : List.of("?from=abc", "?from=1e99&kind=x&around=x", "ensemble/x", "ensemble/elections/x",
					"ensemble/simulator?example=constructor", "ensemble/simulator?members=", "services/%25/x?tab=x",
					"services/orders?tab=x&status=x", "services/x%20y?tab=config", "services/x%20y?tab=events",
					"hosts/x%20y", "locks/x%20y", "config/x%20y/z", "tree/none", "audit?show=x&area=x",
					"ensemble/members")) {
				console.show(view);
				assertThat(errors).as(view).isEmpty();
			}
			assertThat(console.main().locator(".verdict")).isVisible();
			console.go("constructor");
			assertThat(console.text("This page does not exist.")).isVisible();
		}
	}

	private static ConsolePage open(String address) {
		ConsolePage console = ConsolePage.open(chromium.browser(), server.uri("/"));
		console.show(address);
		return console;
	}

	private static Locator searchField(ConsolePage console) {
		return console.main().locator("input[type=search]");
	}

	private static String register(String service, String host) {
		Http.Answer answer = Http.post(server.uri("/api/v1/services/" + service + "/instances"),
				"{\"address\":\"%s\",\"port\":8000,\"ttl\":\"1h\"}".formatted(host));
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		return answer.json().path("id").asString();
	}

	private static void write(String application, String value) {
		Http.Answer answer = Http.put(server.uri("/api/v1/config/" + application + "/text"),
				"{\"value\":\"%s\"}".formatted(value));
		assertThat(answer.status()).as(answer.body()).isIn(200, 201);
	}

}
