package io.roster.acceptance.console;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

import com.microsoft.playwright.Locator;
import io.roster.acceptance.Http;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** The pages of a service, an instance and a host list each event with its own time. */
@Tag("console")
class EventsIT {

	@TempDir
	static Path folder;

	private static CallScene scene;

	private static Chromium chromium;

	@BeforeAll
	static void start() {
		scene = new CallScene(folder);
		chromium = new Chromium();
		scene.connect();
	}

	@AfterAll
	static void stop() {
		try (CallScene first = scene; Chromium second = chromium) {
			// Each is closed, whatever happens to the other.
		}
	}

	@Test
	void theNewestRowIsTheLastEvent() {
		try (ConsolePage console = open("services/maps/127.5.0.1:80")) {
			Locator lines = console.main().locator("ol.events > li");
			String id = register("maps", "127.5.0.1", "1h");
			assertThat(lines).hasCount(1);
			Http.delete(scene.uri("/api/v1/services/maps/instances/" + id));
			assertThat(lines).hasCount(2);
			register("maps", "127.5.0.1", "1h");
			assertThat(lines).containsText(new String[] { "joined", "stopped normally", "joined" });
			assertThat(console.go("overview?q=maps").main().locator("ol.events > li").first()).containsText("joined");

			console.go("hosts/127.5.0.1");
			int count = 3;
			for (String action : new String[] { "drain", "undrain", "drain" }) {
				String body = action.equals("drain") ? "{\"reason\":\"patch\",\"force\":true}" : "{}";
				Http.post(scene.uri("/api/v1/hosts/127.5.0.1/" + action), body);
				assertThat(lines).hasCount(++count);
			}
			for (String view : new String[] { "hosts/127.5.0.1", "services/maps?tab=events", "overview?q=maps" }) {
				console.show(view);
				assertThat(lines.first()).containsText("draining · by anonymous · patch");
			}
		}
	}

	@Test
	void aLaterDepartureHasItsOwnTimeAndARestartLeavesATrace() {
		try (ConsolePage console = open("services/pay?tab=events")) {
			Locator lines = console.main().locator("ol.events > li");
			Locator losses = lines.filter(new Locator.FilterOptions().setHasText("session ended"));
			register("pay", "127.5.2.1", "5s");
			assertThat(losses).hasCount(1);
			Instant secondStart = Instant.now();
			register("pay", "127.5.2.2", "5s");
			assertThat(losses).hasCount(2);
			console.show("services/pay/127.5.2.2:80");
			assertThat(losses).hasCount(1);
			assertThat(Instant.parse(losses.locator("time").getAttribute("datetime"))).isAfter(secondStart);

			register("pay", "127.5.2.2", "1h");
			console.show("hosts/127.5.2.2");
			assertThat(lines).containsText(new String[] { "joined", "session ended", "joined" });
		}
	}

	@Test
	void eachOfManyExpiredInstancesHasItsHostAndItsOwnTime() {
		for (int i = 1; i <= 60; i++) {
			register("many", "127.5.1." + i, "5s");
		}
		try (ConsolePage console = open("hosts?q=127.5.1.")) {
			assertThat(console.row("left at")).hasCount(60);
			for (String host : new String[] { "127.5.1.9", "127.5.1.60" }) {
				JsonNode left = Http.get(scene.uri("/api/v1/hosts/" + host + "/history")).json().at("/events/0");
				console.show("services/many/" + host + ":80");
				Locator line = console.main().locator("ol.events > li").first();
				assertThat(line).containsText("session ended");
				assertThat(Instant.parse(line.locator("time").getAttribute("datetime")))
					.isEqualTo(Instant.parse(left.path("at").asString()).truncatedTo(ChronoUnit.MILLIS));
			}
		}
	}

	@Test
	void theServerFiltersChangesAndRevocations() {
		Http.put(scene.uri("/api/v1/config/stock,prod/a"), "{\"value\":\"1\"}");
		Http.put(scene.uri("/api/v1/config/stock2/a"), "{\"value\":\"1\"}");
		Awaitility.await().atMost(Chromium.BOUND).untilAsserted(() -> {
			assertThat(read("/changes?name=stock&within=1h").findValuesAsString("name")).containsExactly("stock,prod");
			assertThat(read("/changes?name=stock&within=1ms").findValuesAsString("name")).isEmpty();
			new DemoLocks(scene.uri("/")).queue("job", "billing-1");
		});
		assertThat(read("/lock-service/audit?lock=job&within=1h").findValuesAsString("lock")).contains("job");
		assertThat(read("/lock-service/audit?lock=other").get("records").size()).isZero();
		assertThat(read("/lock-service/audit?within=0").get("records").size()).isZero();
	}

	private static JsonNode read(String path) {
		return Http.get(scene.uri("/api/v1" + path)).json();
	}

	private static String register(String service, String address, String ttl) {
		Http.Answer answer = Http.post(scene.uri("/api/v1/services/" + service + "/instances"),
				"{\"address\":\"%s\",\"port\":80,\"ttl\":\"%s\"}".formatted(address, ttl));
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		return answer.json().path("id").asString();
	}

	private static ConsolePage open(String address) {
		return ConsolePage.open(chromium.browser(), scene.uri("/")).go(address);
	}

}
