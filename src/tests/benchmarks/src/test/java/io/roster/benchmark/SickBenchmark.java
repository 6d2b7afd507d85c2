package io.roster.benchmark;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.sun.management.OperatingSystemMXBean;
import io.roster.benchmark.Contender.Route;
import io.roster.benchmark.PoissonLoad.Result;
import org.apache.curator.framework.CuratorFramework;

/**
 * The failed requests and the 99% time while one of four instances is sick: Roster with
 * no settings, beside Spring Cloud LoadBalancer, HAProxy and nginx. All contenders run at
 * the same time, with the same arrivals, and each has instances of its own.
 * {@code -Dbenchmark.sick.seconds} sets the time of a row.
 * <p>
 * With a {@link Factor}, each service has more instances. Only Roster and HAProxy run, so
 * that all rows fit into one round.
 */
final class SickBenchmark {

	private static final Duration TIME = Duration.ofSeconds(Long.getLong("benchmark.sick.seconds", 120));

	/**
	 * With healthy instances, and not counted: the code is compiled, connections open.
	 */
	private static final Duration LEAD_IN = Duration.ofSeconds(10);

	/** All rows at once would be too much for two cores. */
	private static final Set<SickRow> FIRST_ROUND = EnumSet.of(SickRow.ERRORS, SickRow.RARE_ERRORS,
			SickRow.DEAD_BY_COOKIE, SickRow.DEAD_PREFERRED);

	private static final Set<SickRow> SECOND_ROUND = EnumSet.of(SickRow.SHEDDING, SickRow.FROZEN);

	/** Among many instances, rare requests would hardly reach the sick instance. */
	private static final List<SickRow> ROWS = Arrays.stream(SickRow.values())
		.filter((row) -> !Factor.ENLARGED || row.perSecond() >= 10)
		.toList();

	private final String connectString;

	private final Path folder;

	private final Report report;

	private final Deque<AutoCloseable> opened = new ArrayDeque<>();

	private final Map<Cell, String> figures = new HashMap<>();

	private final List<String> notes = new ArrayList<>();

	SickBenchmark(String connectString, Path folder, Report report) {
		this.connectString = connectString;
		this.folder = folder;
		this.report = report;
	}

	void run() throws Exception {
		try {
			List<Contender> contenders = contenders();
			CallerProcess outside = open(SpringContender.outsideCaller());
			List<Run> runs = new ArrayList<>();
			for (Contender contender : contenders) {
				runs.addAll(start(contender, "column" + contenders.indexOf(contender), outside));
			}
			load(runs, Duration.ZERO);
			for (Set<SickRow> round : rounds()) {
				measure(runs.stream().filter((run) -> round.contains(run.service.row())).toList());
			}
			report(contenders);
		}
		finally {
			for (AutoCloseable each : this.opened) {
				each.close();
			}
		}
	}

	private static List<Set<SickRow>> rounds() {
		Set<SickRow> rows = EnumSet.copyOf(ROWS);
		if (Factor.ENLARGED) {
			return List.of(rows);
		}
		// The last round has the calls that may never end.
		rows.removeAll(FIRST_ROUND);
		rows.removeAll(SECOND_ROUND);
		return List.of(FIRST_ROUND, SECOND_ROUND, rows);
	}

	private List<Contender> contenders() throws InterruptedException {
		CuratorFramework client = open(Fixtures.connect(this.connectString)).client();
		List<Contender> contenders = new ArrayList<>(List.of(SpringContender.roster(client)));
		List<ProxyContender> proxies = new ArrayList<>(List.of(new HaproxyContender(false, this.folder)));
		if (!Factor.ENLARGED) {
			contenders.addAll(List.of(SpringContender.plain(client), SpringContender.retrying(client)));
			proxies.addAll(List.of(new HaproxyContender(true, this.folder), new NginxContender(false, this.folder),
					new NginxContender(true, this.folder)));
		}
		for (ProxyContender proxy : proxies) {
			if (proxy.installed()) {
				contenders.add(proxy);
			}
			else {
				this.notes.add("Not measured: " + proxy.name() + ". There is no program " + proxy.program + ".");
			}
		}
		return contenders;
	}

	private List<Run> start(Contender contender, String prefix, CallerProcess outside) throws Exception {
		List<SickService> services = ROWS.stream()
			.filter(contender::appliesTo)
			.map((row) -> open(new SickService(prefix + "-row" + row.number(), row, TIME)))
			.toList();
		open(contender).start(services);
		return services.stream().map((each) -> new Run(contender, each, contender.route(each, outside))).toList();
	}

	private void measure(List<Run> runs) throws Exception {
		load(runs, LEAD_IN);
		OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
		// Each call gives the load since the call before.
		system.getCpuLoad();
		for (Run run : runs) {
			// The load starts at once, so that no health check has a head start.
			run.service.begin();
			if (run.service.row() == SickRow.STARTING) {
				run.contender.addStartingInstance(run.service);
			}
			run.start(TIME);
		}
		for (Run run : runs) {
			this.figures.put(new Cell(run.contender, run.service.row()), text(run.service, run.await(TIME)));
		}
		this.notes.add("The processors were " + percent(system.getCpuLoad()) + " busy during the rows "
				+ runs.stream().map((run) -> run.service.row().number()).distinct().toList() + ".");
	}

	private void load(List<Run> runs, Duration time) throws Exception {
		for (Run run : runs) {
			run.start(time);
		}
		for (Run run : runs) {
			Result result = run.await(time);
			if (result.failed() > 0) {
				this.notes.add("Not valid: row " + run.service.row().number() + " of " + run.contender.name() + ". "
						+ result.failed() + " calls failed while all instances were healthy.");
			}
		}
	}

	private static String text(SickService service, Result result) {
		String open = (result.open() > 0) ? "over " : "";
		String text = percent((double) result.failed() / result.calls()) + " (" + result.failed() + "), "
				+ ((result.open() * 100 > result.calls()) ? open : "") + Samples.text(result.p99());
		return text + switch (service.row()) {
			case LIGHT, SHEDDING -> "; share " + percent(service.share(SickService.SPECIAL));
			case SILENT -> "; slowest " + open + Samples.text(result.slowest());
			case POST -> "; most arrivals " + service.mostArrivalsOfAPost();
			case STARTING -> IntStream.range(0, SickService.QUARTERS)
				.mapToObj((quarter) -> percent(service.share(SickService.SPECIAL, quarter)))
				.collect(Collectors.joining(", ", "; share by quarter ", ""));
			default -> "";
		};
	}

	private void report(List<Contender> contenders) {
		String corner = "one of " + SickService.INSTANCES + " instances, for " + TIME.toSeconds()
				+ " s: failed (how many), p99";
		List<List<String>> rows = ROWS.stream()
			.map((row) -> line(row.toString(),
					contenders.stream().map((each) -> this.figures.getOrDefault(new Cell(each, row), "-"))))
			.toList();
		this.report.table(line(corner, contenders.stream().map(Contender::name)), rows, this.notes);
	}

	private static List<String> line(String first, Stream<String> others) {
		return Stream.concat(Stream.of(first), others).toList();
	}

	private static String percent(double share) {
		return String.format(Locale.ROOT, "%.1f%%", 100 * share);
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.opened.push(resource);
		return resource;
	}

	private record Cell(Contender contender, SickRow row) {
	}

	private record Run(Contender contender, SickService service, Route route) {

		void start(Duration time) throws IOException {
			this.route.caller().start(this.service.row(), this.route.url(), time);
		}

		Result await(Duration time) throws InterruptedException {
			return this.route.caller().await(this.route.url(), time);
		}

	}

}
