package io.roster.acceptance.console;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import io.roster.acceptance.Http;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * What an operator does and sees of a service, for {@link ConsoleIT} to run against its
 * demo.
 */
interface ServiceScenes {

	/** The colours of a chart that its legend does not have. */
	String UNEXPLAINED = """
			(main) => {
				const legend = [...main.querySelectorAll('.legend i')].map((one) => getComputedStyle(one).backgroundColor);
				return [...main.querySelectorAll('.timeline g rect, .lanes .mark')].map((one) => getComputedStyle(one).fill)
					.filter((colour) => !legend.includes(colour)).join('; ');
			}""";

	/** Opens the console at an address in a window of its own. */
	ConsolePage open(String address);

	/** Where the registry tells of a service with two instances. */
	URI bikesvc();

	@Test
	default void anInstanceIsDrainedAndPutBack() {
		try (ConsolePage console = open("services/bikesvc")) {
			JsonNode instance = Http.get(bikesvc()).json().path("instances").path(1);
			String id = instance.path("id").asString();
			Locator row = console.row(id);
			assertThat(console.text("Both stop new requests.")).isVisible();
			console.choose(row, "Drain");
			assertThat(console.dialog()).containsText("Drain 127.0.0.1:" + instance.path("port").asInt() + "?");
			console.dialog().getByLabel("Reason").fill("new disk");
			console.agree("Drain");
			assertThat(row).containsText("draining");
			assertThat(row).containsText("by anonymous · new disk");
			assertThat(row.locator("button.row-control")).isFocused();
			assertThat(console.main().locator("#instances")).containsText("1 of 2 up");
			assertThat(Http.get(bikesvc()).body()).contains("\"DRAINING\"");
			try (ConsolePage overview = open("overview")) {
				assertThat(overview.main().locator("ul.attention")).containsText(
						Pattern.compile("bikesvc 127.0.0.1:\\d+ is DRAINING since .+, by anonymous \\(new disk\\)"));
			}

			console.choose(console.main().locator("tbody tr").filter(new Locator.FilterOptions().setHasNotText(id)),
					"Drain");
			assertThat(console.dialog()).containsText("It is the only instance of bikesvc that stays up");
			console.press(console.dialog(), "Cancel");
			console.choose(row, "Send requests again");
			console.agree("Send requests again");
			assertThat(console.main().locator("#instances")).containsText("2 of 2 up");
			console.tab("Events").click();
			assertThat(console.main().locator("ol.events")).containsText("draining");
			console.tab("Instances").click();

			console.choose(row, "Take out of service");
			console.dialog().getByLabel("Reason").fill("disk full");
			patch(id, "{\"status\":\"OUT_OF_SERVICE\",\"reason\":\"somebody else was first\"}");
			console.press(console.dialog(), "Take out of service");
			assertThat(console.dialog()).containsText("Nothing was done");
			assertThat(console.dialog()).containsText("by anonymous (somebody else was first)");
			console.press(console.dialog(), "Cancel");
			assertThat(row).containsText("somebody else was first");
			console.choose(row, "Send requests again");
			console.agree("Send requests again");
			assertThat(console.main().locator("#instances")).containsText("2 of 2 up");

			drainWithoutTheApi("/servers/" + id);
			assertThat(row).containsText("draining");
			assertThat(row).not().containsText("by anonymous");
			console.choose(row, "Drain");
			console.dialog().getByLabel("Reason").fill("it must not come back by itself");
			console.agree("Drain");
			assertThat(row).containsText("by anonymous · it must not come back by itself");
			console.choose(row, "Send requests again");
			console.agree("Send requests again");
			assertThat(console.main().locator("#instances")).containsText("2 of 2 up");
		}
	}

	@Test
	default void aNormalStopIsNotRedAndEveryColourIsExplained() {
		URI instances = bikesvc().resolve("stopped/instances");
		List<String> ids = Stream.of(9911, 9912)
			.map((port) -> Http.post(instances, "{\"address\":\"127.0.0.1\",\"port\":" + port + ",\"ttl\":\"1h\"}"))
			.map((answer) -> answer.json().path("id").asString())
			.toList();
		try (ConsolePage console = open("services/stopped")) {
			assertThat(console.main().locator("#instances")).containsText("2 of 2 up");
			Http.delete(bikesvc().resolve("stopped/instances/" + ids.get(0)));
			assertThat(console.row(ids.get(0)).locator(".pill").first()).hasText("left");
			assertThat(console.main().locator(".pill.bad").count()).isZero();
			console.tab("Events").click();
			assertThat(console.main().locator("ol.events")).containsText("stopped normally");
			assertThat(console.main().locator(".pill.bad").count()).isZero();
			assertThat(console.main().getByLabel("The last hour: 2 joined, 1 left, 1 now")).isVisible();
			assertThat(console.main().evaluate(UNEXPLAINED)).isEqualTo("");
			console.go("overview");
			assertThat(console.main().locator("dl.lanes .mark")).not().hasCount(0);
			assertThat(console.main().evaluate(UNEXPLAINED)).isEqualTo("");
		}
		Http.delete(bikesvc().resolve("stopped/instances/" + ids.get(1)));
	}

	@Test
	default void aLaneIsShownWithItsServiceAndItsShareIsSet() {
		String id = Http
			.post(bikesvc().resolve("bikesvc@anna/instances"),
					"{\"address\":\"127.0.0.1\",\"port\":9913,\"ttl\":\"1h\"}")
			.json()
			.path("id")
			.asString();
		try (ConsolePage console = open("services/bikesvc")) {
			Locator lane = console.row("baggage: lane=anna");
			for (String percent : List.of("2.5", "0")) {
				console.press(lane, "Set the share");
				console.dialog().getByLabel("Percent").fill(percent);
				console.agree("Set the share");
				assertThat(lane).containsText(percent + "%");
			}
			assertThat(console.findings()).isEmpty();
			console.go("services");
			assertThat(console.row("bikesvc")).containsText("@anna");
			console.go("audit");
			assertThat(console.main()).containsText("2.5% → 0%");
			Http.send(HttpRequest.newBuilder(bikesvc().resolve("bikesvc@anna/instances/" + id))
				.header("Content-Type", "application/json")
				.method("PATCH", HttpRequest.BodyPublishers.ofString("{\"status\":\"OUT_OF_SERVICE\"}")));
			console.go("overview");
			assertThat(console.main()).containsText("bikesvc@anna");
			assertThat(console.main().locator("ul.attention").filter(new Locator.FilterOptions().setHasText("@anna")))
				.hasCount(0);
		}
		finally {
			Http.delete(bikesvc().resolve("bikesvc@anna/instances/" + id));
		}
	}

	/** As after a lost session, and with many changes of something else since. */
	@Test
	default void theAuthorOfAStatusStaysWithAnInstanceThatRegistersAgain() {
		JsonNode instance = Http.get(bikesvc()).json().path("instances").path(1);
		String place = "127.0.0.1:" + instance.path("port").asInt();
		patch(instance.path("id").asString(), "{\"status\":\"DRAINING\",\"reason\":\"a new disk\"}");
		// The application can keep only a status that it has read before the deletion.
		URI ownView = URI.create("http://" + place + "/actuator/roster/bikesvc");
		Awaitility.await("the status in the application")
			.atMost(Duration.ofSeconds(30))
			.until(() -> Http.get(ownView).body().contains("DRAINING"));
		Http.delete(bikesvc().resolve("/api/v1/znodes?force=true&path=" + instance.path("path").asString()));
		for (int i = 0; i < 200; i++) {
			Http.put(bikesvc().resolve("/api/v1/config/many/changes"), "{\"value\":\"" + i + "\"}");
		}
		try (ConsolePage console = open("services/bikesvc/" + place)) {
			Locator row = console.main().locator("tr[data-instance]");
			assertThat(console.main().locator("tr.details")).not().containsText(instance.path("id").asString());
			assertThat(row).containsText("by anonymous · a new disk");
			console.choose(row, "Send requests again");
			console.agree("Send requests again");
			assertThat(row).not().containsText("draining");
		}
	}

	@Test
	default void aDialogStaysUntilTheAnswerIsThere() {
		try (ConsolePage console = open("services/bikesvc")) {
			List<Route> requests = new ArrayList<>();
			console.page().route("**/bikesvc/instances/*", requests::add);
			console.choose(console.main().locator("tbody tr").first(), "Drain");
			console.dialog().getByLabel("Reason").fill("  ");
			assertThat(console.dialog().locator("input:invalid")).hasCount(1);
			console.dialog().getByLabel("Reason").fill("new disk");
			assertThat(console.dialog().locator("input:invalid")).hasCount(0);
			console.press(console.dialog(), "Drain");
			console.page().waitForCondition(() -> !requests.isEmpty());
			assertThat(console.button("Cancel")).isDisabled();
			console.page().keyboard().press("Escape");
			console.page().keyboard().press("Escape");
			assertThat(console.dialog()).hasCount(0);
			console.choose(console.main().locator("tbody tr").last(), "Take out of service");
			assertThat(console.button("Cancel")).isDisabled();
			requests.get(0)
				.fulfill(new Route.FulfillOptions().setStatus(503).setBody("{\"detail\":\"The ensemble is away.\"}"));
			assertThat(console.dialog()).containsText("The ensemble is away.");
			console.agree("Cancel");
		}
	}

	@Test
	default void aDialogCanBeClosedIfTheServerDoesNotAnswer() {
		try (ConsolePage console = open("services/bikesvc")) {
			List<Route> requests = new ArrayList<>();
			console.page().route("**/bikesvc/instances/*", requests::add);
			console.choose(console.main().locator("tbody tr").first(), "Drain");
			console.dialog().getByLabel("Reason").fill("new disk");
			console.page().clock().install();
			console.press(console.dialog(), "Drain");
			console.page().waitForCondition(() -> !requests.isEmpty());
			console.page().clock().fastForward(30_000);
			assertThat(console.dialog()).containsText("The server did not answer.");
			console.agree("Cancel");
		}
	}

	private void patch(String id, String body) {
		assertThat(Http
			.send(HttpRequest.newBuilder(bikesvc().resolve("bikesvc/instances/" + id))
				.header("Content-Type", "application/json")
				.method("PATCH", BodyPublishers.ofString(body)))
			.status()).isEqualTo(200);
	}

	/** Writes the status as the application itself does. */
	private void drainWithoutTheApi(String path) {
		URI znode = bikesvc().resolve("/api/v1/znodes?force=true&path=" + path);
		String data = Http.get(znode).json().path("data").asString();
		String drained = data.replace("\"instance_status\":\"UP\"", "\"instance_status\":\"DRAINING\"");
		assertThat(drained).isNotEqualTo(data);
		assertThat(Http
			.put(znode,
					"{\"encoding\":\"base64\",\"data\":\"%s\"}"
						.formatted(Base64.getEncoder().encodeToString(drained.getBytes(StandardCharsets.UTF_8))))
			.status()).isEqualTo(200);
	}

}
