package io.roster.benchmark;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.console.Chromium;
import io.roster.acceptance.console.ConsolePage;
import io.roster.acceptance.console.DemoLocks;
import io.roster.coordination.Coordination;
import org.apache.curator.framework.CuratorFramework;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The console in a browser, with 10,000 instances and 1,000 locks, while some of them
 * come and go: how soon each view is there, and the time from frame to frame while one
 * looks and while one scrolls, and how soon a search shows its results. The browser has
 * no file of the console in its cache.
 * <p>
 * With {@code -Dbenchmark.console.peer=JAR}, the first paint is also compared with that
 * of another build of registry-server, such as the last release.
 * <p>
 * On a busy machine only the CPU time of the longest task is of use: the browser draws 60
 * frames per second if no task of the page's main thread takes longer than 16 ms.
 */
final class ConsoleBenchmark {

	private static final String ROOT = "/servers";

	/** So many of the instances belong to one service. */
	private static final int LARGE = Factor.multiply(1_000);

	/** The others do not grow: ZooKeeper lists about 40,000 names in one answer. */
	private static final int INSTANCES = LARGE + 9_000;

	private static final int SERVICES = Factor.multiply(100);

	private static final int LOCKS = Factor.multiply(1_000);

	private static final int WAITERS = Factor.multiply(100);

	private static final String QUEUE = "queue";

	private static final int ROUNDS = Factor.divide(5);

	private static final int WATCHED_MILLIS = 2_000;

	private static final int KEY_PAUSE_MILLIS = 200;

	private static final int WHEEL_TURNS = 20;

	private static final int WHEEL_PIXELS = 400;

	/** The tasks, and the names of their threads. */
	private static final List<String> TRACED = List.of("disabled-by-default-devtools.timeline", "__metadata");

	private static final List<View> VIEWS = List.of(new View("overview", "overview", ".overview-card .figures", 3),
			new View("what happened to services", "overview?kind=services", "ol.events li", 2),
			new View("services", "services", "tbody tr", 100),
			new View(String.format(Locale.ROOT, "a service with %,d instances", LARGE), "services/" + Fixtures.SERVICE,
					"tr[data-instance]", 100),
			new View("a host", "hosts/10.0.3.1", "tr[data-instance]", 1), new View("locks", "locks", "tbody tr", 100),
			new View("a lock with " + WAITERS + " waiters", "locks/" + QUEUE, ".queue .place", 100),
			new View("ensemble", "ensemble", ".member", 1),
			new View("tree", "tree/servers/" + Fixtures.SERVICE + "0000000000", "[role=treeitem]", 200),
			new View("audit trail", "audit?show=all", "tbody tr", 100));

	/** The addresses of the views that the factor does not enlarge. */
	private static final Set<String> WITHOUT_SIZE = Set.of("overview?kind=services", "hosts/10.0.3.1", "ensemble",
			"audit?show=all");

	/** What the page sees of itself. */
	private static final String OBSERVER = """
			window.seen = { data: null, frames: [] };
			requestAnimationFrame(function look(at) {
				seen.frames.push(at);
				seen.data ??= document.querySelectorAll('%s').length >= %d ? performance.now() : null;
				requestAnimationFrame(look);
			});
			""";

	/**
	 * What somebody types, one text after the other. The first one and the last two match
	 * all instances.
	 */
	private static final List<String> SEARCHES = List.of("1", "10.0.3", "10.0.3.1", "service-04 version=0", "zone",
			"zone=a");

	/**
	 * Returns the milliseconds from an input to the end of the frame with its results.
	 * The console draws them in the frame after the address has changed.
	 */
	private static final String SEARCH = """
			(text) => new Promise((resolve, reject) => {
				const start = performance.now();
				const finish = () => document.querySelector('tr[data-instance]')
					? resolve([performance.now() - start]) : reject(new Error('No instance matches ' + text));
				addEventListener('hashchange', () => requestAnimationFrame(() => setTimeout(finish)), { once: true });
				const input = document.querySelector('input[type=search]');
				input.value = text;
				input.dispatchEvent(new Event('input'));
			})""";

	private static final String FIRST_PAINT = "[performance.getEntriesByName('first-contentful-paint')[0].startTime]";

	private static final String PEER = System.getProperty("benchmark.console.peer", "");

	private static final int PEER_ROUNDS = 3 * ROUNDS;

	private static final JsonMapper JSON = JsonMapper.builder().build();

	private final String connectString;

	private final Path folder;

	private final Report report;

	ConsoleBenchmark(String connectString, Path folder, Report report) {
		this.connectString = connectString;
		this.folder = folder;
		this.report = report;
	}

	void run() throws Exception {
		if (!Chromium.isInstalled()) {
			this.report.row("console", "not measured: there is no Chromium", "", "");
			return;
		}
		String ensemble = "spring.cloud.zookeeper.connect-string=" + this.connectString;
		try (Coordination coordination = Fixtures.connect(this.connectString);
				RunningApplication locks = RunningApplication.launchForSpeed("lock-service", this.folder, ensemble);
				RunningApplication server = RunningApplication.launchWithHeap("registry-server", "1g", this.folder,
						ensemble, "roster.console.lock-service=" + locks.uri(""))) {
			locks.awaitReady();
			server.awaitReady();
			DemoLocks queues = new DemoLocks(locks.uri("/"));
			List<String> services = fill(coordination.client(), queues);
			try (Churn churn = new Churn(coordination.client(), ROOT, INSTANCES, services, queues);
					Chromium chromium = new Chromium()) {
				// The server compiles its code.
				measure(chromium.browser(), server.uri("/"), VIEWS.get(0));
				for (View view : VIEWS) {
					if (!Factor.ENLARGED || !WITHOUT_SIZE.contains(view.address())) {
						measure(chromium.browser(), server.uri("/"), view).report(this.report, view);
					}
				}
				measureSearch(chromium.browser(), server.uri("/"));
				if (!PEER.isEmpty()) {
					compareFirstPaint(chromium.browser(), ensemble, "roster.console.lock-service=" + locks.uri(""));
				}
			}
		}
	}

	private void measureSearch(Browser browser, URI server) {
		Samples first = new Samples();
		Samples later = new Samples();
		for (int i = 0; i < ROUNDS; i++) {
			try (ConsolePage console = ConsolePage.open(browser, server).go("services")) {
				Page page = console.page();
				page.locator("tbody tr").first().waitFor();
				page.waitForTimeout(WATCHED_MILLIS);
				for (String text : SEARCHES) {
					Samples samples = text.equals(SEARCHES.get(0)) ? first : later;
					add(samples, page, "(%s)('%s')".formatted(SEARCH, text));
					page.waitForTimeout(KEY_PAUSE_MILLIS);
				}
			}
		}
		this.report.row(String.format(Locale.ROOT, "console, a search in %,d instances", INSTANCES),
				"the first key " + first + "; later keys " + later, "", "");
	}

	/** Both servers are new, so that they have compiled equally much of their code. */
	private void compareFirstPaint(Browser browser, String... properties) {
		try (RunningApplication ours = RunningApplication.launchWithHeap("registry-server", "1g", this.folder,
				properties);
				RunningApplication peer = RunningApplication.launchWithHeap("registry-server", Path.of(PEER), "1g",
						this.folder, properties)) {
			ours.awaitReady();
			peer.awaitReady();
			Samples warmUp = new Samples();
			Samples ourPaints = new Samples();
			Samples peerPaints = new Samples();
			for (int i = -ROUNDS; i < PEER_ROUNDS; i++) {
				addFirstPaint((i < 0) ? warmUp : ourPaints, browser, ours.uri("/"));
				addFirstPaint((i < 0) ? warmUp : peerPaints, browser, peer.uri("/"));
			}
			this.report.times("console, first paint of the overview", "this build", ourPaints, "the other build",
					peerPaints);
		}
	}

	private static void addFirstPaint(Samples samples, Browser browser, URI server) {
		try (ConsolePage console = ConsolePage.open(browser, server).go("overview")) {
			console.page().locator(".overview-card .figures").first().waitFor();
			console.page().waitForFunction("() => performance.getEntriesByName('first-contentful-paint').length");
			add(samples, console.page(), FIRST_PAINT);
		}
	}

	/** The services, the large one first. */
	private static List<String> fill(CuratorFramework client, DemoLocks locks) throws Exception {
		Fixtures.fill(client, ROOT, LARGE);
		List<String> others = IntStream.range(0, SERVICES).mapToObj("service-%02d"::formatted).toList();
		int rest = INSTANCES - LARGE;
		for (int i = 0; i < SERVICES; i++) {
			Fixtures.fill(client, ROOT, others.get(i), LARGE + i * rest / SERVICES, LARGE + (i + 1) * rest / SERVICES);
		}
		Parallel.forEach(IntStream.range(1, LOCKS), (number) -> locks.queue("lock-" + number, "owner-" + number % 50));
		Parallel.forEach(IntStream.rangeClosed(0, WAITERS), (number) -> locks.queue(QUEUE, "waiter-" + number));
		Parallel.forEach(IntStream.rangeClosed(1, WAITERS), (number) -> locks.queue("lock-" + number, "waiter"));
		return Stream.concat(Stream.of(Fixtures.SERVICE), others.stream()).toList();
	}

	private static Seen measure(Browser browser, URI server, View view) {
		Seen seen = new Seen(new Samples(), new Samples(), new Samples(), new Samples(), new Samples());
		for (int i = 0; i < ROUNDS; i++) {
			try (ConsolePage console = ConsolePage.open(browser, server)) {
				Page page = console.page();
				page.addInitScript(OBSERVER.formatted(view.data(), view.count()));
				console.go(view.address());
				page.waitForFunction("() => seen.data !== null");
				add(seen.paint(), page, FIRST_PAINT);
				add(seen.data(), page, "[seen.data]");
				browser.startTracing(page, new Browser.StartTracingOptions().setCategories(TRACED));
				frames(seen.watched(), page, () -> page.waitForTimeout(WATCHED_MILLIS));
				frames(seen.scrolled(), page, () -> scroll(page));
				seen.longestTask().add(longestTask(browser.stopTracing()));
			}
		}
		return seen;
	}

	private static void frames(Samples samples, Page page, Runnable meanwhile) {
		page.evaluate("() => { seen.frames = []; }");
		meanwhile.run();
		add(samples, page, "seen.frames.slice(1).map((at, i) => at - seen.frames[i])");
	}

	/** Down, and up again. */
	private static void scroll(Page page) {
		page.mouse().move(640, 450);
		for (int turn = 0; turn < WHEEL_TURNS; turn++) {
			page.mouse().wheel(0, (turn < WHEEL_TURNS / 2) ? WHEEL_PIXELS : -WHEEL_PIXELS);
			page.waitForTimeout((double) WATCHED_MILLIS / WHEEL_TURNS);
		}
	}

	/** The CPU time in nanoseconds. */
	private static long longestTask(byte[] trace) {
		List<JsonNode> events = JSON.readTree(trace).path("traceEvents").valueStream().toList();
		Set<String> mainThreads = events.stream()
			.filter((event) -> event.path("args").path("name").asString("").equals("CrRendererMain"))
			.map(ConsoleBenchmark::thread)
			.collect(Collectors.toSet());
		return events.stream()
			.filter((event) -> event.path("name").asString("").equals("RunTask") && mainThreads.contains(thread(event)))
			.mapToLong((event) -> event.path("tdur").asLong(0) * 1_000)
			.max()
			.orElseThrow();
	}

	private static String thread(JsonNode event) {
		return event.path("pid") + " " + event.path("tid");
	}

	/** Adds the milliseconds of an array that the page has. */
	private static void add(Samples samples, Page page, String array) {
		for (Object millis : (List<?>) Objects.requireNonNull(page.evaluate(array))) {
			samples.add((long) (((Number) millis).doubleValue() * 1e6));
		}
	}

	/**
	 * A view of the console.
	 *
	 * @param address behind the {@code #}
	 * @param data a selector of what it shows of the data
	 * @param count how many of them there are at least
	 */
	private record View(String name, String address, String data, int count) {
	}

	/**
	 * What was measured of one view.
	 *
	 * @param paint until something is painted
	 * @param data until the data are there
	 * @param watched from one frame to the next
	 * @param scrolled the same while one scrolls
	 * @param longestTask the CPU time of the longest task of the page in each round,
	 * while one looks and scrolls
	 */
	private record Seen(Samples paint, Samples data, Samples watched, Samples scrolled, Samples longestTask) {

		void report(Report report, View view) {
			String size = Factor.ENLARGED ? String.format(Locale.ROOT, " (%,d instances, %,d services, %,d locks)",
					INSTANCES, SERVICES + 1, LOCKS) : "";
			report.row("console" + size + ", " + view.name(),
					String.format(Locale.ROOT,
							"first paint %s; data %s; frame to frame %s; while scrolling %s; longest task %s",
							this.paint, this.data, this.watched, this.scrolled, this.longestTask),
					"", "");
		}

	}

}
