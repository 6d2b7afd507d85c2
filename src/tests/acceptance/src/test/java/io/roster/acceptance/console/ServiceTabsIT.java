package io.roster.acceptance.console;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import io.roster.acceptance.Http;
import io.roster.acceptance.InstalledCommand;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/** The tabs of a service's page, and the difference between planned work and trouble. */
@NullMarked
@Tag("console")
class ServiceTabsIT {

	private static CallScene scene;

	private static Chromium chromium;

	private final List<String> scriptErrors = new CopyOnWriteArrayList<>();

	@BeforeAll
	static void start(@TempDir Path folder) throws Exception {
		scene = new CallScene(folder);
		chromium = new Chromium();
		scene.begin();
		new ConfigScene(scene).fill();
	}

	@AfterAll
	static void stop() {
		try (CallScene first = scene; Chromium second = chromium) {
			// Closes both, even if one of them fails.
		}
	}

	@AfterEach
	void noScriptHasFailed() {
		assertThat(this.scriptErrors).isEmpty();
	}

	@Test
	void eachTabHasItsOwnUrlAndACountOrAMark() {
		try (ConsolePage console = open("services/bikesvc")) {
			assertThat(console.main().locator("nav.tabs a")).containsText(
					new String[] { "Instances 3", "Calls 3", "Configuration 0", "Locks 0", "Tasks 0", "Events 3" });
			assertThat(console.tab("Instances")).containsText("needs attention");
			assertThat(console.tab("Calls")).containsText("needs attention");
			assertThat(console.tab("Configuration")).not().containsText("needs attention");

			console.tab("Events").click();
			assertThat(console.page()).hasURL(Pattern.compile("#/services/bikesvc\\?tab=events$"));
			console.page().reload();
			assertThat(console.tab("Events")).hasAttribute("aria-current", "page");
			assertThat(console.main().locator("ol.events")).isInViewport();
			assertThat(console.findings()).isEmpty();
			console.page().goBack();
			assertThat(console.row(":8082")).isVisible();
		}
	}

	@Test
	void aRefusedValueMarksItsTab() {
		try (ConsolePage console = open("services/gateway")) {
			assertThat(console.tab("Configuration")).containsText(Pattern.compile("60.*needs attention"));
			console.tab("Configuration").click();
			assertThat(console.main().locator("table.values tbody tr").first()).containsText(ConfigScene.REFUSED);
			assertThat(console.findings()).isEmpty();
		}
	}

	@Test
	void aProfileIsAChoiceAndNoFurtherApplication() {
		store("maps", "zoom", "3");
		store("maps,prod", "zoom", "7");
		try (ConsolePage console = open("services/maps?tab=config")) {
			assertThat(console.row("zoom").locator(".value")).hasText("3");
			link(console, "prod").click();
			assertThat(console.row("zoom").locator(".value")).hasText("7");
			console.press(console.row("zoom"), "Edit: zoom");
			console.dialog().locator("textarea").fill("8");
			console.dialog().getByLabel("Reason").fill("closer");
			console.dialog().locator("input").last().press("Enter");
			assertThat(console.row("zoom").locator(".value")).hasText("8");
			link(console, "Steps").click();
			assertThat(console.row("closer")).isVisible();
			assertThat(console.page()).hasURL(Pattern.compile("#/services/maps\\?tab=config&profile=prod&show=steps"));

			console.show("config");
			assertThat(console.main().locator(".applications a").filter(new Locator.FilterOptions().setHasText("maps")))
				.hasText(new String[] { "maps" });
			console.show("config/maps,prod");
			link(console, "Without a profile").click();
			assertThat(console.row("zoom").locator(".value")).hasText("3");
		}
	}

	@Test
	void theLocksAreThoseWhoseOwnerNamesTheService() {
		scene.register("billing-export", 8025);
		DemoLocks locks = new DemoLocks(scene.uri("/"));
		// The lock service may become available after the server is ready.
		Awaitility.await().atMost(Chromium.BOUND).untilAsserted(() -> locks.queue("held", "billing@vm-1:41"));
		locks.queue("awaited", "stock@vm-2:42");
		locks.queue("awaited", "billing-1");
		locks.queue("of-a-longer-name", "billing-export@vm-3:43");
		locks.queue("billing", "rebilling@vm-4:44");
		try (ConsolePage console = open("services/billing?tab=locks")) {
			assertThat(console.main().locator("tbody th a")).hasText(new String[] { "awaited", "held" });
			assertThat(console.tab("Locks")).hasText("Locks 2");
			console.show("services/accounts?tab=locks");
			assertThat(console.text("accounts holds no lock, and waits for none.")).isVisible();
		}
	}

	@Test
	void aLongWaitOfTheOverviewMarksTheTabOfItsHolderAndItsWaiter(@TempDir Path folder) throws Exception {
		DemoLocks locks = new DemoLocks(scene.uri("/"));
		Awaitility.await().atMost(Chromium.BOUND).untilAsserted(() -> locks.queue("tiles", "maps@vm-1:51"));
		// The second candidate waits longer than the waiter for the tiles.
		List.of("first", "second").forEach((candidate) -> locks.standBy("election", candidate));
		locks.queue("tiles", "consumer@vm-2:52");
		locks.queue("routes", "gateway@vm-3:53");
		try (ConsolePage console = open("services/maps")) {
			assertThat(console.tab("Locks")).containsText("needs attention",
					new LocatorAssertions.ContainsTextOptions().setTimeout(Duration.ofMinutes(3).toMillis()));
			console.show("overview");
			assertThat(console.main().locator("ul.attention")).containsText("maps@vm-1:51 holds the lock tiles");
			assertThat(console.main().locator("ul.attention")).not().containsText("election");
			assertThat(console.main().locator("rect.lasts:has-text('tiles')")).hasCount(1);
			assertThat(console.main().locator("rect.lasts:has-text('election')")).hasCount(0);
			assertThat(new InstalledCommand(folder, scene.uri("/")).run("status").output())
				.contains("maps@vm-1:51 holds the lock tiles")
				.doesNotContain("election");
			console.show("services/consumer");
			assertThat(console.tab("Locks")).containsText("needs attention");
			console.show("services/gateway");
			assertThat(console.tab("Locks")).hasText("Locks 1");
		}
	}

	@Test
	void theEventsHaveOneLineForEachStepOfTheConfiguration() {
		scene.register("orders", 8060);
		store("orders-export", "format", "csv");
		Http.Answer answer = Http.post(scene.uri("/api/v1/config/orders"), """
				{"reason": "<b>first</b> import", "changes": [{"key": "a", "value": "1"}, {"key": "b", "value": "1"},
				 {"key": "c", "value": "1"}, {"key": "d", "value": "1"}]}""");
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		try (ConsolePage console = open("services/orders?tab=events")) {
			Locator lines = console.main().locator("ol.events > li");
			assertThat(lines).containsText(new String[] { "4 properties by anonymous · <b>first</b> import", ":8060" });

			store("orders,prod", "redis.host", "cache-2");
			assertThat(lines.first()).containsText("configuration changed redis.host (profile prod)");
			assertThat(lines).hasCount(3);
			assertThat(console.tab("Events")).hasText("Events 3");
			assertThat(console.findings()).isEmpty();
			link(console, "4 properties").click();
			assertThat(console.row("<b>first</b> import")).isVisible();

			console.show("services/orders/127.0.0.1:8060");
			assertThat(lines).hasCount(1);
		}
	}

	@Test
	void aDrainIsNeutralUnlessNoInstanceStaysUp() {
		scene.register("work-all", 8100);
		scene.register("work-one", 8101);
		scene.register("work-one", 8102);
		scene.register("work-none", 8103);
		drainOneInstance("work-one");
		drainOneInstance("work-none");
		try (ConsolePage console = open("services?q=work-")) {
			Locator states = console.main().locator("td[data-label=State] .pill");
			assertThat(states).hasText(new String[] { "none up", "1 drained", "all up" });
			assertThat(states).hasClass(new String[] { "pill bad", "pill ", "pill good" });
			console.show("services/work-one");
			assertThat(console.main().locator("h1")).containsText("1 drained");
			assertThat(console.main().locator(".pill.warn, .pill.bad")).hasCount(0);
		}
	}

	@Test
	void aPlainClientThatHasStoppedIsGreyOnAllPages() throws Exception {
		String grey = ".pill:not(.good, .warn, .bad)";
		try (CuratorFramework staying = connect();
				CuratorFramework leaving = connect();
				ConsolePage console = open("services")) {
			registerPlainly(staying, "127.4.7.1");
			ServiceDiscovery<Void> second = registerPlainly(leaving, "127.4.7.2");
			assertThat(console.row("plain").first()).containsText("2 of 2 up");
			second.close();
			assertThat(console.row("plain").first().locator(grey)).hasText("lacks a few instances");
			console.show("overview");
			assertThat(console.main().locator(".finding.notice:has-text('plain')"))
				.containsText("1 of 2 instances has stopped or died");
			console.show("hosts?q=127.4.7.");
			assertThat(console.row("127.4.7.2").locator(grey)).hasText("stopped or died");
		}
	}

	@Test
	void aSickInstanceComesFirstInALongTable() throws Exception {
		for (int port = 8200; port < 8212; port++) {
			scene.register("crowd", port);
		}
		scene.report("watcher", 8220, CallScene.call("crowd", 12, "FAILURES", "500", 8211));
		scene.report("watcher", 8221, CallScene.call("crowd", 12, "FAILURES", "500", 8211));
		try (ConsolePage console = open("services/crowd")) {
			assertThat(console.main().locator("tr[data-instance]").first()).containsText(":8211");
		}
	}

	private ConsolePage open(String address) {
		ConsolePage console = ConsolePage.open(chromium.browser(), scene.uri("/"));
		console.page().onPageError(this.scriptErrors::add);
		return console.go(address);
	}

	private static Locator link(ConsolePage console, String name) {
		return console.main().getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(name));
	}

	private static CuratorFramework connect() {
		CuratorFramework client = CuratorFrameworkFactory.newClient(scene.connectString(), new RetryOneTime(100));
		client.start();
		return client;
	}

	private static ServiceDiscovery<Void> registerPlainly(CuratorFramework client, String host) throws Exception {
		ServiceDiscovery<Void> discovery = ServiceDiscoveryBuilder.builder(Void.class)
			.client(client)
			.basePath("/services")
			.thisInstance(ServiceInstance.<Void>builder().name("plain").address(host).port(80).build())
			.build();
		discovery.start();
		return discovery;
	}

	private static void store(String application, String key, String value) {
		Http.Answer answer = Http.put(scene.uri("/api/v1/config/" + application + "/" + key),
				"{\"value\":\"" + value + "\"}");
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
	}

	private static void drainOneInstance(String service) {
		String path = "/api/v1/services/" + service;
		String id = Http.get(scene.uri(path)).json().path("instances").path(0).path("id").asString();
		Http.Answer answer = Http.send(HttpRequest.newBuilder(scene.uri(path + "/instances/" + id))
			.header("Content-Type", "application/json")
			.method("PATCH", BodyPublishers.ofString("{\"status\":\"DRAINING\"}")));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
	}

}
