package io.roster.acceptance.console;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import com.microsoft.playwright.Locator;
import io.roster.acceptance.Http;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Opens each view of the console, with data, and fails on an error of its scripts. This
 * is the only test with a browser that runs for each change.
 */
@Tag("script-errors")
class ScriptErrorsIT {

	/** Only a failing test waits this long. */
	private static final Duration BOUND = Duration.ofMinutes(3);

	private static final List<View> VIEWS = List.of(new View("overview", ".graph .service"),
			new View("services", "svg.curve"), new View("services?q=127.0.0", "tr[data-instance]"),
			new View("services/bikesvc", "tr[data-instance]"), new View("services/bikesvc?tab=calls", ".calls li"),
			new View("services/bikesvc?tab=config", ":text('ride.price')"),
			new View("services/billing?tab=locks", "tbody tr"), new View("services/bikesvc?tab=events", "ol.events"),
			new View("services/bikesvc/127.0.0.1:8081", "tr.details"), new View("locks", "tbody tr"),
			new View("locks/" + ConsolePage.QUEUE, "ul.queue > li"), new View("config", ":text('bikesvc')"),
			new View("config/bikesvc", ":text('ride.price')"), new View("config/bikesvc/ride.price", ":text('2.75')"),
			new View("ensemble", ".member"), new View("ensemble/elections", "h1"),
			new View("ensemble/simulator", ".verdict"), new View("ensemble/configuration", ":text('tickTime')"),
			new View("tree", "[role=treeitem]"), new View("tree/servers", ":text('numChildren')"),
			new View("tasks", "svg.runs"), new View("tasks/Shop.mail", "svg.runs"),
			new View("services/bikesvc?tab=tasks", "svg.runs"), new View("audit", "tbody tr"),
			new View("hosts", ".host-table"), new View("hosts/127.0.0.1", "tr[data-instance]"));

	private final List<String> errors = new ArrayList<>();

	@Test
	void eachViewOpensWithoutAScriptError(@TempDir Path folder) throws Exception {
		try (CallScene scene = new CallScene(folder);
				Chromium chromium = new Chromium();
				ConsolePage console = ConsolePage.open(chromium.browser(), scene.uri("/"))) {
			fill(scene);
			console.page().setDefaultTimeout(BOUND.toMillis());
			console.page().onPageError(this.errors::add);
			console.page().onResponse((response) -> {
				if (response.status() == 404 && response.request().resourceType().equals("script")) {
					this.errors.add("There is no " + response.url());
				}
			});

			for (View view : VIEWS) {
				console.go(view.address());
				awaitWithoutError(view.address(), console.main().locator(view.data()));
			}
			console.button("Drain host").click();
			awaitWithoutError("the preview of a drain", console.dialog().locator(".host-preview li"));

			assertThat(VIEWS).extracting(View::address).containsAll(console.sections());
		}
	}

	private static void fill(CallScene scene) throws Exception {
		scene.begin();
		// The lock service may become available after the server is ready.
		Awaitility.await()
			.atMost(BOUND)
			.untilAsserted(() -> new DemoLocks(scene.uri("/")).queue(ConsolePage.QUEUE, "billing-1"));
		new DemoLocks(scene.uri("/")).report("Shop.mail", "FAILED", Instant.now(), 40);
		Http.Answer written = Http.put(scene.uri("/api/v1/config/bikesvc/ride.price"), "{\"value\":\"2.75\"}");
		assertThat(written.status()).as(written.body()).isIn(200, 201);
	}

	/** After an error, the data may never appear. */
	private void awaitWithoutError(String view, Locator data) {
		Locator loading = data.page().locator(".reading");
		Awaitility.await(view)
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(50))
			.atMost(BOUND)
			.until(() -> (data.count() > 0 && loading.count() == 0) || !this.errors.isEmpty());
		assertThat(this.errors).as("the script errors of %s", view).isEmpty();
	}

	/**
	 * A view of the console.
	 *
	 * @param address the part of its URL after {@code #/}
	 * @param data a selector of something that appears with its data
	 */
	private record View(String address, String data) {
	}

}
