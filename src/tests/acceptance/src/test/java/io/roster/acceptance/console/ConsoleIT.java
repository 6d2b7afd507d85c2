package io.roster.acceptance.console;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.RunningDemo;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.TcpProxy;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * What an operator does and sees in the console, against one running demo. What stops
 * members comes last, and leaves the demo as the next test needs it.
 */
@Tag("console")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT implements LockScenes, ServiceScenes {

	private static final int PHONE = 360;

	private static final double TWO_ROWS = 110;

	private static final int FEW_EVENTS = 5;

	/** How often the console reads the configuration. */
	private static final Duration POLL = Duration.ofSeconds(5);

	private static final int VIEWER = Order.DEFAULT + 1;

	private static final int DEATH = Order.DEFAULT + 2;

	private static final int LOCKLESS = Order.DEFAULT + 3;

	private static final int ELECTION = Order.DEFAULT + 4;

	private static final int OUTAGE = Order.DEFAULT + 5;

	private static final String HIDE = """
			(hidden) => {
				Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
				document.dispatchEvent(new Event('visibilitychange'));
			}""";

	/** Holds the first answer back until the test calls {@code answer}. */
	private static final String DELAY = """
			(part) => {
				const send = window.fetch;
				window.fetch = async (url, options) => {
					const response = await send(url, options);
					if (window.answer || !url.includes(part)) {
						return response;
					}
					const text = await response.text();
					await new Promise((held) => {
						window.answer = () => {
							held();
							return new Promise((drawn) => setTimeout(() => requestAnimationFrame(() => requestAnimationFrame(drawn))));
						};
					});
					return new Response(text);
				};
			}""";

	/**
	 * The times that somebody may take for times of today. An axis has its date above.
	 */
	private static final String UNDATED = """
			(main) => {
				const texts = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
				const found = [];
				while (texts.nextNode()) {
					const { data, parentElement } = texts.currentNode;
					found.push(...(parentElement.closest('.axis, pre') ? [] : data.match(/(?<!\\d, |–\\s?|[\\d:T])\\d\\d:\\d\\d.*/g) ?? []));
				}
				return found.join('; ');
			}""";

	private static final String KEY = ApiKeys.random();

	@TempDir
	static Path folder;

	private static RunningDemo demo;

	/**
	 * A registry server that asks for credentials. It starts while the other tests run.
	 */
	private static RunningApplication closed;

	/** The one that a test starts in the place of the demo's. */
	private static @Nullable RunningApplication lockService;

	private static DemoLocks locks;

	private static Chromium chromium;

	@BeforeAll
	static void start() {
		demo = RunningDemo.start(folder);
		closed = RunningApplication.launch("registry-server", FreePorts.next(), folder, Stream
			.concat(Stream.of("roster.history.max-events=" + FEW_EVENTS),
					Stream
						.of(ApiKeys.properties(demo.connectString(), "viewer", KEY, demo.uri("lock-service", 0, "/"))))
			.toArray(String[]::new));
		chromium = new Chromium();
		locks = new DemoLocks(demo.uri("lock-service", 0, "/"));
		List.of("billing-1", "billing-2", "billing-3").forEach((owner) -> locks.queue(ConsolePage.QUEUE, owner));
	}

	@AfterAll
	static void stop() {
		try (RunningDemo first = demo;
				RunningApplication second = closed;
				RunningApplication third = lockService;
				Chromium fourth = chromium) {
			// Each is closed, whatever happens to the other.
		}
	}

	@Test
	void aZnodeIsCreatedEditedAndDeleted() {
		try (ConsolePage console = open("tree")) {
			console.button("Create below").click();
			console.dialog().getByLabel("Name below").fill("console");
			console.dialog().getByLabel("Data", exactly()).fill("{\"made\":\"here\"}");
			console.agree("Create");
			assertThat(console.page()).hasURL(server("/#/tree/console").toString());
			assertThat(console.text("\"made\": \"here\"")).isVisible();

			console.button("Edit").click();
			console.dialog().getByLabel("Data", exactly()).fill("mine");
			Http.put(server("/api/v1/znodes?path=/console"), "{\"data\":\"somebody else's\"}");
			console.dialog().getByText("Write", new Locator.GetByTextOptions().setExact(true)).click();
			assertThat(console.dialog().getByText("Somebody wrote version 1")).isVisible();
			console.agree("Replace it with my data");
			assertThat(console.main().locator("pre")).hasText("mine");

			Http.post(server("/api/v1/znodes"), "{\"path\":\"/console/below\"}");
			assertThat(console.page().getByRole(AriaRole.LINK, named("below"))).isVisible();
			console.button("Delete").click();
			console.agree("Delete 2 znodes");
			assertThat(console.page().getByRole(AriaRole.TREEITEM, named("console"))).hasCount(0);
			assertThat(Http.get(server("/api/v1/znodes?path=/console")).status()).isEqualTo(404);
		}
	}

	@Test
	void aBackupIsSavedComparedAndRestored() {
		Http.post(server("/api/v1/znodes"), "{\"path\":\"/saved\",\"data\":\"before\"}");
		try (ConsolePage console = open("ensemble")) {
			Path backup = folder.resolve("console.snapshot");
			console.page().waitForDownload(() -> console.button("Save a backup").click()).saveAs(backup);
			Http.put(server("/api/v1/znodes?path=/saved"), "{\"data\":\"after\"}");
			console.button("Restore a backup").click();
			console.dialog().getByLabel("File", exactly()).setInputFiles(backup);
			console.press(console.dialog(), "Compare");
			assertThat(console.dialog().getByText("/saved")).isVisible();
			console.agree("Restore a backup");
			assertThat(console.text("The backup was restored.")).isVisible();
			assertThat(Http.get(server("/api/v1/znodes?path=/saved")).body()).contains("before");
		}
	}

	@Test
	@Order(DEATH)
	void aKilledInstanceLeavesWithoutAReload() {
		String killed = Http.get(demo.uri("demo-bikesvc", 1, "/bikes")).json().path("servedBy").asString();
		try (ConsolePage tree = open("tree/servers");
				ConsolePage service = open("services/bikesvc");
				ConsolePage asked = open("services/bikesvc");
				ConsolePage overview = open("overview")) {
			List.of(tree, service, overview).forEach(ConsolePage::mark);
			assertThat(tree.page().getByRole(AriaRole.LINK, exactly(killed))).isVisible();
			assertThat(service.row(killed)).hasCount(1);
			asked.choose(asked.row(killed), "Drain");
			asked.dialog().getByLabel("Reason").fill("does not answer");
			kill("demo-bikesvc", 1);
			assertThat(service.row(killed)).hasCount(0);
			service.tab("Events").click();
			assertThat(service.main().locator("ol.events")).containsText("session ended");
			assertThat(overview.text("bikesvc: 1 of 2 instances has died (session ended).")).isVisible();
			asked.press(asked.dialog(), "Drain");
			assertThat(asked.dialog()).containsText("Nothing was changed: no instance is registered at 127.0.0.1:");
			assertThat(tree.main().locator("ul.happened")).containsText("deleted");
			assertThat(tree.main().locator("ul.found").getByRole(AriaRole.LINK)).hasCount(1);
			assertThat(List.of(tree, service, overview)).allMatch(ConsolePage::isMarked);
		}
	}

	@Test
	@Order(LOCKLESS)
	void theLockServiceGoesAndComesBack() {
		try (ConsolePage console = open("locks/" + ConsolePage.QUEUE)) {
			console.mark();
			assertThat(console.waiters()).containsText(new String[] { "billing-2", "billing-3" });
			kill("lock-service", 0);
			assertThat(console.text("The lock service does not answer.")).isVisible();
			console.page().getByRole(AriaRole.LINK, named("Overview")).click();
			assertThat(console.main().locator("ul.attention")).containsText("The lock service does not work");
			console.page().goBack();
			RunningApplication again = RunningApplication.launch("lock-service",
					demo.uri("lock-service", 0, "/").getPort(), folder,
					"spring.cloud.zookeeper.connect-string=" + demo.connectString());
			lockService = again;
			again.awaitReady();
			assertThat(console.waiters()).containsText(new String[] { "billing-2", "billing-3" });
			assertThat(console.isMarked()).isTrue();
		}
	}

	@Test
	void theTreeIsWalkedByKeys() {
		try (ConsolePage console = open("tree/servers")) {
			Locator servers = console.page().getByRole(AriaRole.TREEITEM, exactly("servers"));
			assertThat(servers).hasAttribute("aria-selected", "true");
			servers.focus();
			servers.press("ArrowRight");
			assertThat(servers).hasAttribute("aria-expanded", "true");
			Locator first = console.page().getByRole(AriaRole.TREEITEM, named("bikesvc0000000000"));
			assertThat(first).isVisible();
			console.page().keyboard().press("ArrowDown");
			assertThat(first).isFocused();
			console.page().keyboard().press("Enter");
			assertThat(console.page()).hasURL(server("/#/tree/servers/bikesvc0000000000").toString());
			assertThat(console.text("ephemeral").first()).isVisible();
			assertThat(console.text("sequential").first()).isVisible();
		}
	}

	@Test
	void aSearchInTheTreeIsOneRequest() {
		try (ConsolePage console = open("tree")) {
			assertThat(console.page().getByRole(AriaRole.TREEITEM, exactly("servers"))).isVisible();
			List<String> requests = new CopyOnWriteArrayList<>();
			console.page().onRequest((request) -> requests.add(request.url()));
			console.page().getByLabel("Search by path").fill("BIKESVC00");
			assertThat(console.main().locator("ul.found mark").first()).hasText("bikesvc00");
			assertThat(requests).filteredOn((url) -> url.contains("/znodes"))
				.singleElement()
				.asString()
				.contains("/search?");
		}
	}

	@Test
	void buttonsOnAPhoneAreAtLeast44PixelsHigh() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), server("/"),
				new ConsolePage.Look("en", ColorScheme.LIGHT, PHONE))) {
			for (String view : console.views()) {
				console.show(view);
				Locator names = console.main().locator("table.stack th > a, table.values th > a");
				for (Locator button : console.page().getByRole(AriaRole.BUTTON).or(names).all()) {
					assertThat(Objects.requireNonNull(button.boundingBox()).height).as(view + ": " + button.innerText())
						.isGreaterThanOrEqualTo(44);
				}
			}
		}
	}

	@Test
	void aChangedValueReachesTheRunningApplication() {
		try (ConsolePage console = open("config/bikesvc")) {
			console.button("Add property").click();
			console.dialog().getByLabel("Application").fill("bikesvc");
			console.dialog().getByLabel("Property").fill("ride.price");
			console.dialog().getByLabel("Value").fill("3.25");
			console.agree("Add");
			assertThat(console.row("ride.price")).containsText("3.25");
			awaitPrice("3.25");

			console.button("Edit: ride.price").click();
			console.dialog().getByLabel("Value").fill("9.75");
			console.dialog().getByLabel("Reason").fill("a new tariff for the marathon, until the last bike is back");
			console.agree("Write");
			awaitPrice("9.75");
			console.row("ride.price").getByTitle("Details").click();
			assertThat(console.text("a new tariff")).isVisible();

			Http.put(server("/api/v1/config/bikesvc/bikesvc.max-wait"), "{\"value\":\"soon\"}");
			assertThat(console.row("bikesvc.max-wait")).containsText("'soon' is not a duration such as 30s");
			console.go("overview");
			assertThat(console.text("bikesvc: bikesvc.max-wait is refused by")).isVisible();
			console.go("config/bikesvc");
			Http.delete(server("/api/v1/config/bikesvc/bikesvc.max-wait"));

			URI sign = server("/api/v1/config/bikesvc/sign");
			Http.put(sign, "{\"value\":\"Harbour\\r\\nZoo\"}");
			console.button("Edit: sign").click();
			console.agree("Write");
			assertThat(Http.get(server("/api/v1/config/bikesvc")).body()).contains("\"Harbour\\r\\nZoo\"");
			Http.delete(sign);

			console.page().getByRole(AriaRole.LINK, named("History: ride.price")).click();
			console.button("Roll back to this").last().click();
			console.agree("Roll back");
			awaitPrice("3.25");
			assertThat(console.row("ride.price").first()).containsText("3.25");
			assertThat(console.page().getByLabel("From")).containsText("anonymous");
			console.page().setViewportSize(PHONE, 900);
			assertThat(Objects.requireNonNull(console.text("until the last bike").first().boundingBox()).x)
				.as("beside its label")
				.isGreaterThan(100);
		}
	}

	@Test
	void manyConfiguredApplicationsAreReadWithOneRequest() {
		for (int i = 0; i < 120; i++) {
			Http.put(server("/api/v1/config/many-" + i + "/colour"), "{\"value\":\"red\"}");
		}
		try (ConsolePage console = open("")) {
			console.page().clock().install();
			List<String> requests = new CopyOnWriteArrayList<>();
			console.page().onRequest((request) -> requests.add(request.url()));
			long opened = System.nanoTime();
			console.go("config/many-7");
			assertThat(console.row("colour")).containsText("red");
			console.page().evaluate(HIDE, true);
			console.page().clock().fastForward("00:31");
			Http.put(server("/api/v1/config/many-7/colour"), "{\"value\":\"blue\"}");
			console.page().evaluate(HIDE, false);
			assertThat(console.row("colour")).containsText("blue");
			long rounds = Duration.ofNanos(System.nanoTime() - opened).dividedBy(POLL);
			assertThat(requests).filteredOn((url) -> url.contains("/api/v1/config"))
				.as("one at first, one for the new value, and one in each round")
				.hasSizeLessThanOrEqualTo(2 + (int) rounds);
		}
	}

	@Test
	void aLateResponseDoesNotReplaceNewerData() {
		URI colour = server("/api/v1/config/late/colour");
		Http.put(colour, "{\"value\":\"red\"}");
		try (ConsolePage console = open("")) {
			console.page().evaluate(DELAY, "selected=late");
			console.go("config/late");
			console.page().waitForFunction("() => window.answer");
			Http.put(colour, "{\"value\":\"blue\"}");
			assertThat(console.row("colour")).containsText("blue");
			console.page().evaluate("() => window.answer()");
			assertThat(console.row("colour").textContent()).contains("blue");
		}
	}

	/**
	 * A line begins with its oldest event. One replica forgets that event while nobody
	 * looks, and the other one knows it.
	 */
	@Test
	@Order(VIEWER)
	void eachEventIsShownOnceWhateverHappensToTheStream() {
		try (TcpProxy balancer = new TcpProxy(closed.awaitReady().uri("/").getAuthority());
				ConsolePage console = ConsolePage.open(chromium.browser(),
						URI.create("http://" + balancer.connectString()))) {
			IntStream.rangeClosed(9921, 9926).forEach(ConsoleIT::registerOnce);
			console.page().clock().install();
			console.go("services/once?tab=events");
			console.signIn(KEY);
			Locator lines = console.main().locator("ol.events li");
			assertThat(lines.filter(new Locator.FilterOptions().setHasText(":9926"))).hasCount(1);

			console.page().evaluate(HIDE, true);
			console.page().clock().fastForward("00:31");
			IntStream.rangeClosed(9927, 9928).forEach(ConsoleIT::registerOnce);
			console.page().evaluate(HIDE, false);
			assertThat(lines.filter(new Locator.FilterOptions().setHasText("9928"))).hasCount(1);
			assertThat(lines.filter(new Locator.FilterOptions().setHasText(":9926"))).hasCount(1);

			balancer.redirect(server("/").getAuthority());
			balancer.breakConnections();
			registerOnce(9929);
			assertThat(lines.filter(new Locator.FilterOptions().setHasText(":9929"))).hasCount(1);
			assertThat(lines.filter(new Locator.FilterOptions().setHasText(":9928"))).hasCount(1);
		}
		URI service = server("/api/v1/services/once");
		Http.get(service)
			.json()
			.path("instances")
			.forEach((one) -> Http.delete(service.resolve("once/instances/" + one.path("id").asString())));
	}

	private static void registerOnce(int port) {
		Http.post(server("/api/v1/services/once/instances"),
				"{\"address\":\"127.0.0.1\",\"port\":" + port + ",\"ttl\":\"1h\"}");
	}

	/** As if somebody looked five days later. */
	@Test
	void aTimeOfAnotherDayHasItsDate() {
		try (ConsolePage console = open("")) {
			Instant now = Instant.now();
			console.page().clock().setFixedTime(Date.from(now.plus(Duration.ofDays(5))));
			List<String> views = new ArrayList<>(console.views());
			views.add("overview?from=" + now.truncatedTo(ChronoUnit.HOURS).toEpochMilli());
			for (String view : views) {
				console.show(view);
				assertThat(console.main().evaluate(UNDATED)).as(view).isEqualTo("");
			}
			assertThat(console.main().locator("h2#lanes")).containsText(Pattern.compile("/.+, \\d\\d:00"));
		}
	}

	@Test
	@Order(VIEWER)
	void theHeaderOnAPhoneIsCompactAndItsMenuOpensEveryView() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), closed.awaitReady().uri("/"),
				new ConsolePage.Look("en", ColorScheme.LIGHT, PHONE))) {
			console.go("overview");
			console.signIn(KEY);
			Locator header = console.page().locator("header");
			assertThat(header.locator("nav a")).hasCount(9);
			for (Locator link : header.locator("nav a").all()) {
				console.button("Menu").click();
				assertThat(console.width()).isLessThanOrEqualTo(PHONE);
				link.click();
				assertThat(link).hasAttribute("aria-current", "page");
				assertThat(link).isHidden();
				assertThat(Objects.requireNonNull(header.boundingBox()).height).as("two rows").isLessThan(TWO_ROWS);
			}
			console.button("Menu").click();
			assertThat(console.button("Light or dark")).isInViewport();
			console.button("Sign out").click();
			assertThat(console.page().getByLabel("API key or token")).isVisible();
		}
	}

	@Test
	void theElectionSimulatorShowsTheLeaderOrThatThereIsNone() {
		try (ConsolePage console = open("ensemble/simulator")) {
			console.button("One lags").click();
			assertThat(console.main().locator(".verdict")).containsText("Member 2 leads");
			console.page().getByLabel("Member 2 takes part").uncheck();
			assertThat(console.text("member 1").first()).isVisible();
			console.button("Half is no majority").click();
			assertThat(console.main().locator(".verdict")).containsText("there is no leader");
		}
	}

	@Test
	void noViewHasASeriousFindingOfAccessibility() {
		try (ConsolePage console = open("")) {
			for (String view : console.views()) {
				console.show(view);
				assertThat(console.findings()).as(view).isEmpty();
				// In the dark only the colours are others.
				console.page().emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
				assertThat(console.findings("color-contrast")).as(view + ", dark").isEmpty();
				console.page().emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
			}
		}
	}

	@Test
	void noViewIsWiderThanAPhone() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), server("/"),
				new ConsolePage.Look("zh", ColorScheme.LIGHT, PHONE))) {
			for (String view : console.views()) {
				console.show(view);
				assertThat(console.width()).as(view).isLessThanOrEqualTo(PHONE);
			}
		}
	}

	@Test
	@Order(VIEWER)
	void aViewerSignsInAndSeesNoButtonThatChangesSomething() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), closed.awaitReady().uri("/"))) {
			console.go("tree/servers");
			console.signIn(ApiKeys.random());
			assertThat(console.text("The server does not accept these credentials.")).isVisible();
			console.signIn(KEY.substring(0, 9) + "\u200b" + KEY.substring(9));
			assertThat(console.text("Character 10 is U+200B")).isVisible();
			console.signIn(KEY);
			assertThat(console.page().getByRole(AriaRole.TREEITEM, exactly("servers"))).isVisible();
			assertThat(console.text("numChildren")).isVisible();
			assertThat(console.page().getByText("viewer", new Page.GetByTextOptions().setExact(true))).isVisible();
			assertThat(console.main().getByRole(AriaRole.BUTTON)).hasCount(0);
			console.go("tree/locks");
			assertThat(console.text("is shown to the role operator alone")).isVisible();
			console.go("config/bikesvc");
			assertThat(console.page().getByRole(AriaRole.HEADING, exactly("Applications"))).isVisible();
			console.main().getByTitle("Details").all().forEach(Locator::click);
			assertThat(console.main().locator("button:not([aria-expanded])")).hasCount(0);
			console.go("services/bikesvc");
			assertThat(console.row("bikesvc0000000000")).containsText("up");
			assertThat(console.main().getByRole(AriaRole.BUTTON)).hasCount(0);
			console.go("hosts/127.0.0.1");
			assertThat(console.row("bikesvc").first()).containsText("up");
			assertThat(console.main().getByRole(AriaRole.BUTTON)).hasCount(0);
			console.go("locks/" + ConsolePage.QUEUE);
			assertThat(console.holders()).containsText("billing-1");
			assertThat(console.main().getByRole(AriaRole.BUTTON)).hasCount(0);
			console.button("Sign out").click();
			assertThat(console.page().getByLabel("API key or token")).isVisible();
		}
	}

	@Test
	@Order(ELECTION)
	void theElectionIsShownAfterTheLeaderStops() {
		try (ConsolePage console = open("ensemble")) {
			console.mark();
			assertThat(console.text("3 of 3 members answer; 2 are needed. One member may fail.")).isVisible();
			int leader = demo.awaitLeader();
			demo.member("stop", leader);
			assertThat(console.text("2 of 3 members answer; 2 are needed.")).isVisible();
			assertThat(console.text("was elected")).isVisible();
			assertThat(console.text("Before, member " + leader + " led")).isVisible();
			try (ConsolePage settings = open("ensemble/configuration")) {
				assertThat(settings.text("Settings are missing: no answer from member " + leader + ".")).isVisible();
				assertThat(settings.text("tickTime").first()).isVisible();
			}
			demo.member("start", leader);
			assertThat(console.text("3 of 3 members answer; 2 are needed. One member may fail.")).isVisible();
			assertThat(console.isMarked()).isTrue();
		}
	}

	@Test
	@Order(OUTAGE)
	void aLostQuorumIsShown() {
		try (ConsolePage console = open("ensemble")) {
			assertThat(console.main().locator(".verdict")).containsText("There is a quorum.");
			demo.member("stop", 1);
			demo.member("stop", 2);
			assertThat(console.main().locator(".verdict")).containsText("No quorum");
			assertThat(console.page().getByText("ZooKeeper does not answer")).isVisible();
			console.go("tree/servers");
			assertThat(console.page().getByText("ZooKeeper does not answer")).isVisible();
		}
		try (RunningApplication unread = RunningApplication.launch("registry-server", FreePorts.next(), folder,
				"spring.cloud.zookeeper.connect-string=" + demo.connectString())) {
			Awaitility.await()
				.atMost(Duration.ofMinutes(5))
				.until(() -> Http.get(unread.uri("/actuator/health/liveness")).is(200));
			try (ConsolePage console = ConsolePage.open(chromium.browser(), unread.uri("/")).go("services")) {
				assertThat(console.page().getByText("ZooKeeper does not answer")).isVisible();
				assertThat(console.text("the server cannot reach ZooKeeper")).isVisible();
				console.go("overview");
				assertThat(console.text("The server has not read its data from ZooKeeper yet")).isVisible();
			}
		}
	}

	private static void awaitPrice(String price) {
		Awaitility.await("the price of a ride")
			.atMost(Chromium.BOUND)
			.untilAsserted(
					() -> assertThat(Http.get(demo.uri("demo-bikesvc", 0, "/bikes")).json().path("price").asString())
						.isEqualTo(price));
	}

	@Override
	public ConsolePage open(String address) {
		return ConsolePage.open(chromium.browser(), server("/")).go(address);
	}

	@Override
	public URI bikesvc() {
		return server("/api/v1/services/bikesvc");
	}

	@Override
	public DemoLocks locks() {
		return locks;
	}

	private static URI server(String path) {
		return demo.uri("registry-server", 0, path);
	}

	private static void kill(String application, int number) {
		long pid = Http.get(demo.uri(application, number, "/actuator/info"))
			.json()
			.path("process")
			.path("pid")
			.asLong();
		assertThat(ProcessHandle.of(pid).orElseThrow().destroyForcibly()).isTrue();
	}

	private static Page.GetByRoleOptions named(String name) {
		return new Page.GetByRoleOptions().setName(name);
	}

	private static Page.GetByRoleOptions exactly(String name) {
		return named(name).setExact(true);
	}

	private static Locator.GetByLabelOptions exactly() {
		return new Locator.GetByLabelOptions().setExact(true);
	}

}
