package io.roster.benchmark;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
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
 * looks and while one scrolls. The browser has no file of the console in its cache.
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

	private static final int WHEEL_TURNS = 20;

	private static final int WHEEL_PIXELS = 400;

	/** The tasks, and the names of their threads. */
	private static final List<String> TRACED = List.of("disabled-by-default-devtools.timeline", "__metadata");

	private static final List<View> VIEWS = List.of(new View("overview", "overview", ".overview-card .figures", 3),
			new View("what happened to services", "overview?kind=services", "ol.events li", 2),
			new View("services", "services", "tbody tr", 100),
			new View(String.format(Locale.ROOT, "a service with %,d instances", LARGE), "services/" + Fixtures.SERVICE,
					"tr[data-instance]", 100),
			new View("locks", "locks", "tbody tr", 100),
			new View("a lock with " + WAITERS + " waiters", "locks/" + QUEUE, ".queue .place", 100),
			new View("ensemble", "ensemble", ".member", 1),
			new View("tree", "tree/servers/" + Fixtures.SERVICE + "0000000000", "[role=treeitem]", 200),
			new View("audit trail", "audit?show=all", "tbody tr", 100));

	/** The addresses of the views that the factor does not enlarge. */
	private static final Set<String> WITHOUT_SIZE = Set.of("overview?kind=services", "ensemble", "audit?show=all");

	/** What the page sees of itself. */
	private static final String OBSERVER = """
			window.seen = { data: null, frames: [] };
			requestAnimationFrame(function look(at) {
				seen.frames.push(at);
				seen.data ??= document.querySelectorAll('%s').length >= %d ? performance.now() : null;
				requestAnimationFrame(look);
			});
			""";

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
			}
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
				add(seen.paint(), page, "[performance.getEntriesByName('first-contentful-paint')[0].startTime]");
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
		for (Object millis : (List<?>) page.evaluate(array)) {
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
