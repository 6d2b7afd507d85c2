package io.roster.acceptance.console;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The search, the page of a large service, and the drain of a host. The instances are
 * only records: nothing connects to their addresses. Each drain has a host of its own.
 */
@Tag("console")
class ManyInstancesIT {

	private static final int ORDERS = 40;

	private static final int PHONE = 360;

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
		for (int i = ORDERS; i > 0; i--) {
			register("orders", "127.1.1." + i, 8000, "\"zone\":\"%s\",\"version\":\"2.%d\",\"rack\":\"<b>r%d</b>\""
				.formatted((i % 2 == 0) ? "east" : "west", (i <= 10) ? 15 : 14, i));
		}
		register("orders@anna", "127.1.1.3", 8001, "");
		register("stock", "127.1.1.3", 8002, "");
	}

	@AfterAll
	static void stop() {
		try (RunningApplication first = server; Chromium second = chromium) {
			// Each is closed, whatever happens to the other.
		}
	}

	@Test
	void aWholeAddressFindsTheInstancesOfItsHostAndLinksToIt() {
		try (ConsolePage console = open("services")) {
			console.page().getByLabel("Search by service").fill(" 127.1.1.3 ");
			assertThat(addresses(console))
				.hasText(new String[] { "127.1.1.3:8000", "127.1.1.3:8001", "127.1.1.3:8002" });
			Locator hosts = console.main().getByRole(AriaRole.NAVIGATION).getByRole(AriaRole.LINK);
			assertThat(hosts).hasCount(11);
			assertThat(hosts.first()).hasText("127.1.1.3 3 instances");
			hosts.first().click();
			assertThat(console.page()).hasURL(server.uri("/#/hosts/127.1.1.3").toString());
			assertThat(console.main().locator("tr[data-instance] th"))
				.hasText(new String[] { "orders", "orders@anna", "stock" });
			assertThat(console.page().locator("header nav [aria-current]")).hasText("Hosts");
		}
	}

	@Test
	void theSearchFindsMetadataAndShowsItAsText() {
		try (ConsolePage console = open("services")) {
			Locator search = console.page().getByLabel("Search by service");
			search.fill("RACK=<b>r7<");
			assertThat(addresses(console)).hasText(new String[] { "127.1.1.7:8000" });
			assertThat(console.row("127.1.1.7")).containsText("rack=<b>r7</b>");
			search.fill("orders version=2.15 east");
			assertThat(addresses(console)).hasCount(5);
			search.fill("stock");
			assertThat(console.text("Found 1 service, 0 hosts and 0 instances")).isVisible();
			search.fill("zone=");
			assertThat(addresses(console)).hasCount(25);
			console.button("Show more").click();
			assertThat(addresses(console)).hasCount(ORDERS);
			search.fill("nowhere");
			assertThat(console.text("No service name, address or metadata matches")).isVisible();
		}
	}

	@Test
	void theSpellingOfAHostDoesNotMatter() {
		register("spelled", "0:0:0:0:0:0:0:1", 8000, "");
		register("spelled", "Web-1.invalid", 8000, "");
		try (ConsolePage console = open("")) {
			for (String host : List.of("%5B::1%5D", "WEB-1.invalid.")) {
				console.show("hosts/" + host);
				assertThat(console.row("spelled")).hasCount(1);
			}
			console.show("hosts/web-1");
			assertThat(console.text("No instance is registered on web-1.")).isVisible();
			assertThat(console.button("Drain host")).hasCount(0);
		}
	}

	@Test
	void aServiceBeginsWithOneLineForEachInstanceInTheOrderOfNumbers() {
		try (ConsolePage console = open("services/orders")) {
			assertThat(addresses(console)).hasCount(ORDERS);
			assertThat(addresses(console).nth(1)).hasText("127.1.1.2:8000");
			assertThat(addresses(console).nth(9)).hasText("127.1.1.10:8000");
			assertThat(addresses(console).nth(14)).isInViewport();
			assertThat(console.row("127.1.1.2:").locator(".zone, .version")).hasText(new String[] { "east", "2.15" });

			console.main().getByRole(AriaRole.NAVIGATION).getByText("2.15").click();
			assertThat(addresses(console)).hasCount(10);
			console.page().getByLabel("Filter by address").fill("west r9");
			assertThat(addresses(console)).hasText(new String[] { "127.1.1.9:8000" });
			console.page().getByLabel("Show all metadata").check();
			assertThat(console.main().locator("tr.details")).containsText("rack=<b>r9</b>");
			console.page().reload();
			assertThat(console.text("1 of 40 match")).isVisible();
			assertThat(addresses(console)).hasAttribute("href", "#/hosts/127.1.1.9");
			console.main().getByLabel("Actions for 127.1.1.9:8000").click();
			console.main().getByText("Details", new Locator.GetByTextOptions().setExact(true)).click();
			assertThat(console.main().locator("h1")).containsText("orders 127.1.1.9:8000");
			assertThat(console.main().locator("tr.details")).containsText("HTTP");
		}
	}

	@Test
	void aDrainedHostIsOneFindingWithOneLink() {
		String host = "127.3.1.1";
		for (String service : List.of("north", "south")) {
			register(service, host, 8000, "");
			register(service, "127.3.1.2", 8000, "");
		}
		try (ConsolePage console = open("hosts/" + host)) {
			assertThat(addresses(console)).hasCount(2);
			Http.post(server.uri("/api/v1/hosts/" + host + "/drain"), "{\"reason\":\"new kernel\"}");
			console.show("overview");
			Locator finding = console.main()
				.locator("ul.attention > li")
				.filter(new Locator.FilterOptions().setHasText("new kernel"));
			assertThat(finding).containsText(host);
			assertThat(finding).not().containsText("north");
			assertThat(finding).not().containsClass("warn");
			assertThat(console.main().locator(".figure.planned")).containsText("drained");
			assertThat(finding.getByRole(AriaRole.LINK)).hasCount(1);
		}
		finally {
			Http.post(server.uri("/api/v1/hosts/" + host + "/undrain"), "{}");
		}
	}

	@Test
	void aHostIsDrainedAfterAPreviewAndBroughtBack() {
		String host = "127.2.1.1";
		for (String service : List.of("maps", "mail")) {
			register(service, host, 8000, "");
			register(service, "127.2.1.10", 8000, "");
		}
		takeOutOfService("maps", register("maps", host, 8001, ""));
		try (ConsolePage console = open("hosts/" + host)) {
			console.button("Drain host").click();
			assertThat(console.dialog().getByLabel("Will be drained: 2").locator("li")).hasCount(2);
			assertThat(console.dialog().getByLabel("Will stay as they are: 1")).containsText(host + ":8001");
			assertThat(console.dialog().getByRole(AriaRole.CHECKBOX)).hasCount(0);
			assertThat(statuses(host)).containsExactly("UP", "UP", "OUT_OF_SERVICE");
			console.dialog().getByLabel("Reason").fill("patch day");
			console.agree("Drain host");
			assertThat(console.row("patch day")).hasCount(2);
			assertThat(statuses(host)).containsExactly("DRAINING", "DRAINING", "OUT_OF_SERVICE");
			assertThat(statuses("127.2.1.10")).containsOnly("UP");

			console.button("Send requests to host again").click();
			console.agree("Send requests to host again");
			assertThat(console.text("2 of 3 up")).isVisible();
			console.button("Send requests to host again").click();
			assertThat(console.dialog()).containsText("No instance would change.");
			console.dialog().getByLabel("Include the instances that are out of service").check();
			console.agree("Send requests to host again");
			assertThat(console.text("3 of 3 up")).isVisible();
		}
	}

	@Test
	void eachServiceThatLosesItsLastInstanceMustBeAccepted() {
		String host = "127.2.2.1";
		register("lonely", host, 8000, "");
		register("pair", host, 8001, "");
		String partner = register("pair", "127.2.2.2", 8001, "");
		try (ConsolePage console = open("hosts/" + host)) {
			console.button("Take host out of service").click();
			console.dialog().getByLabel("Reason").fill("broken disk");
			Locator accept = console.dialog().getByLabel("I accept that requests to lonely may fail");
			assertThat(accept.and(console.page().locator(":invalid"))).hasCount(1);
			accept.check();

			takeOutOfService("pair", partner);
			console.press(console.dialog(), "Take host out of service");
			assertThat(console.dialog()).containsText("Nothing was done, because the state has changed");
			assertThat(statuses(host)).containsOnly("UP");
			Locator acceptBoth = console.dialog().getByLabel("I accept that requests to lonely, pair may fail");
			assertThat(acceptBoth).not().isChecked();
			assertThat(console.findings()).isEmpty();
			acceptBoth.check();
			console.agree("Take host out of service");
			assertThat(console.text("0 of 2 up")).isVisible();
			assertThat(statuses(host)).containsOnly("OUT_OF_SERVICE");
		}
	}

	@Test
	void aDrainIsRefusedIfItsInstanceHasBecomeTheLastOneSinceThePreview() {
		String host = "127.2.3.1";
		register("twins", host, 8000, "");
		String twin = register("twins", "127.2.3.2", 8000, "");
		try (ConsolePage console = open("hosts/" + host)) {
			console.button("Drain host").click();
			assertThat(console.dialog()).containsText("Will be drained: 1");
			console.dialog().getByLabel("Reason").fill("patch day");
			takeOutOfService("twins", twin);
			console.press(console.dialog(), "Drain host");
			assertThat(console.dialog().getByLabel("I accept that requests to twins may fail")).not().isChecked();
			assertThat(statuses(host)).containsOnly("UP");
		}
	}

	@Test
	void anInstanceThatCouldNotBeChangedIsNamed() {
		String host = "127.2.4.1";
		for (String service : List.of("bills", "carts")) {
			register(service, host, 8000, "");
			register(service, "127.2.4.2", 8000, "");
		}
		try (ConsolePage console = open("hosts/" + host)) {
			console.button("Drain host").click();
			assertThat(console.dialog()).containsText("Will be drained: 2");
			console.page()
				.route(Pattern.compile("/drain\\?fingerprint="), ManyInstancesIT::reportTheFirstInstanceAsFailed);
			console.dialog().getByLabel("Reason").fill("patch day");
			console.press(console.dialog(), "Drain host");
			assertThat(console.dialog().getByRole(AriaRole.ALERT)).containsText("1 instance was changed, but 1 could");
			assertThat(console.dialog().getByLabel("Could not be changed: 1").locator("li > :not(.pill)"))
				.hasText(new String[] { "bills", host + ":8000", "ZooKeeper did not answer." });
			assertThat(console.dialog()).containsText("No instance would change.");
		}
	}

	@Test
	void aDrainedHostIsListedAndIsOneRowOfTheAuditTrail() {
		String host = "127.2.5.1";
		for (String service : List.of("ferries", "trains", "trams", "buses")) {
			register(service, host, 8000, "");
		}
		drain(host, "new firmware");
		try (ConsolePage console = open("services")) {
			console.page().locator("header nav").getByText("Hosts").click();
			assertThat(console.row(host)).containsText("0 of 4 up");
			assertThat(console.row(host)).containsText("new firmware");
			assertThat(console.findings()).isEmpty();
			console.show("audit");
			assertThat(console.row("new firmware")).hasCount(1);
			assertThat(console.row("new firmware")).containsText("4 instances");
			console.go("overview?q=" + host);
			assertThat(console.main().locator("ol.events li", new Locator.LocatorOptions().setHasText("new firmware")))
				.containsText("Host " + host + " 4 services");
		}
		finally {
			// The overview merges the findings of many drained hosts.
			Http.post(server.uri("/api/v1/hosts/" + host + "/undrain"), "{}");
		}
	}

	@Test
	void aClientOfEurekaIsFoundByItsIpAddress() {
		try (ConsolePage console = open("services?q=127.2.6.1")) {
			Http.post(server.uri("/eureka/apps/named"),
					"{\"instance\":{\"hostName\":\"vm-6.invalid\",\"ipAddr\":\"127.2.6.1\",\"port\":81}}");
			assertThat(console.row("vm-6.invalid")).containsText("named");
			console.show("hosts/127.2.6.1");
			assertThat(console.row("named")).hasCount(1);
		}
	}

	@Test
	void thePageOfADeadHostShowsWhatRanThereAndClearsItsStatus() {
		String host = "127.2.7.1";
		for (String service : List.of("invoices", "receipts")) {
			Http.post(server.uri("/api/v1/services/" + service + "/instances"),
					"{\"address\":\"%s\",\"port\":8000,\"ttl\":\"10s\"}".formatted(host));
			drain(host, "because of " + service);
		}
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> Http.get(server.uri("/api/v1/hosts/" + host)).status() == 404);
		try (ConsolePage console = open("hosts/" + host)) {
			assertThat(console.main()).containsText("2 absent instances keep the status");
			assertThat(console.findings()).isEmpty();
			console.button("Send requests to host again").click();
			assertThat(console.dialog().locator(".different-reasons")).containsText("because of invoices");
			console.agree("Send requests to host again");
			assertThat(console.main()).not().containsText("absent");
			assertThat(console.row("receipts").locator("time")).isVisible();
		}
	}

	@Test
	void theNameOfALockHasItsSlashes() {
		String name = "job/cart/daily";
		DemoLocks locks = new DemoLocks(server.uri("/"));
		locks.queue("job%2Fcart%2Fdaily", "cron-1");
		try (ConsolePage console = open("locks")) {
			console.page().getByLabel("Search by lock").fill("job/cart");
			console.page().getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name)).click();
			assertThat(console.page()).hasTitle(name + " · Locks · Roster");
			for (String link : List.of(name, "job%2Fcart%2Fdaily", "job%252Fcart%252Fdaily")) {
				console.show("locks/" + link);
				assertThat(console.main().locator("h1")).containsText(name);
				assertThat(console.holders()).containsText("cron-1");
			}
			console.button("Take away now").click();
			assertThat(console.dialog()).containsText("Take " + name + " away");
			console.dialog().getByLabel("Reason").fill("stuck");
			console.agree("Take away now");
			assertThat(console.text("Nobody holds " + name)).isVisible();
			console.go("overview?q=job/cart");
			assertThat(console.main().locator("ol.events")).containsText(name);
		}
	}

	@Test
	void theViewsAreReadableOnAPhoneAndByAScreenReader() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), server.uri("/"),
				new ConsolePage.Look("zh", ColorScheme.DARK, PHONE))) {
			for (String view : List.of("services?q=127.1.1", "services/orders?version=2.15&details=all",
					"hosts/127.1.1.3")) {
				console.show(view);
				assertThat(console.width()).as(view).isLessThanOrEqualTo(PHONE);
				assertThat(console.findings()).as(view).isEmpty();
			}
		}
	}

	private static void reportTheFirstInstanceAsFailed(Route route) {
		JsonNode result = JsonMapper.shared().readTree(route.fetch().text());
		((ObjectNode) result.path("instances").path(0)).put("outcome", "FAILED")
			.put("problem", "ZooKeeper did not answer.");
		route.fulfill(new Route.FulfillOptions().setBody(result.toString()));
	}

	private static ConsolePage open(String address) {
		return ConsolePage.open(chromium.browser(), server.uri("/")).go(address);
	}

	private static Locator addresses(ConsolePage console) {
		return console.main().locator("tr[data-instance] th a");
	}

	private static String register(String service, String host, int port, String metadata) {
		Http.Answer answer = Http.post(server.uri("/api/v1/services/" + service + "/instances"),
				"{\"address\":\"%s\",\"port\":%d,\"ttl\":\"1h\",\"metadata\":{%s}}".formatted(host, port, metadata));
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		return answer.json().path("id").asString();
	}

	private static void takeOutOfService(String service, String id) {
		Http.Answer answer = Http
			.send(HttpRequest.newBuilder(server.uri("/api/v1/services/" + service + "/instances/" + id))
				.header("Content-Type", "application/json")
				.method("PATCH", BodyPublishers.ofString("{\"status\":\"OUT_OF_SERVICE\"}")));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
	}

	private static void drain(String host, String reason) {
		Http.Answer answer = Http.post(server.uri("/api/v1/hosts/" + host + "/drain"),
				"{\"force\":true,\"reason\":\"%s\"}".formatted(reason));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
	}

	private static List<String> statuses(String host) {
		return Http.get(server.uri("/api/v1/hosts/" + host))
			.json()
			.path("instances")
			.valueStream()
			.map((instance) -> instance.path("status").asString())
			.toList();
	}

}
