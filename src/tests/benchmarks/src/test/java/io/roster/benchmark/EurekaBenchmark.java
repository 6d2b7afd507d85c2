package io.roster.benchmark;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.roster.acceptance.RunningApplication;

/**
 * The same clients of Eureka at registry-server and at a Eureka server: processor time,
 * memory, and how long applications call an instance that was killed.
 * <p>
 * Both servers run side by side. ZooKeeper runs in this process, which does nothing else
 * while the load is measured.
 */
final class EurekaBenchmark {

	private static final String ROSTER = "registry-server";

	private static final String PEER = "Eureka server";

	private static final String HEAP = "512m";

	/** Eureka's default, and a tenth of it. */
	private static final Duration USUAL = Duration.ofSeconds(30);

	private static final Duration SHORT = USUAL.dividedBy(10);

	/** For the compilers, with a call of each kind and client in each second. */
	private static final Duration WARM_UP = Duration.ofSeconds(110);

	/** A Eureka server makes its next list in this time. */
	private static final Duration NEXT_LIST = Duration.ofSeconds(45);

	/** More than the longest time between two looks at a list. */
	private static final Duration ROUND = Duration.ofSeconds(36);

	private static final Duration BOUND = Duration.ofMinutes(8);

	private final String connectString;

	private final Path folder;

	private final Report report;

	EurekaBenchmark(String connectString, Path folder, Report report) {
		this.connectString = connectString;
		this.folder = folder;
		this.report = report;
	}

	/** Measures what clients cost that have registered long ago. */
	void atRest(int clients) throws Exception {
		try (EurekaSide roster = new EurekaSide(registryServer(), this.folder);
				EurekaSide peer = new EurekaSide(eurekaServer(), this.folder)) {
			for (EurekaSide side : List.of(roster, peer)) {
				side.awaitReady();
				side.launchClients(clients, 0);
				side.setInterval(USUAL);
			}
			loads(roster, peer, clients);
		}
	}

	/**
	 * Measures what a client costs that starts. The smaller number comes last, and so has
	 * the warmer compilers.
	 */
	void starts(int few, int many) throws Exception {
		try (RunningApplication server = registryServer()) {
			StartingEurekaClients clients = new StartingEurekaClients(server.awaitReady(), many);
			clients.millisPerStart(1_000);
			double amongMany = clients.millisPerStart(500);
			clients.keep(few);
			double amongFew = clients.millisPerStart(500);
			String text = "%.1f ms among %,d";
			this.report.row("a client of Eureka starts: CPU time of the server",
					String.format(Locale.ROOT, text, amongMany, many), String.format(Locale.ROOT, text, amongFew, few),
					ratio(amongMany, amongFew));
		}
	}

	private RunningApplication registryServer() {
		return RunningApplication.launchWithHeap(ROSTER, HEAP, this.folder,
				"spring.cloud.zookeeper.connect-string=" + this.connectString);
	}

	/**
	 * Measures how long a killed instance is called: for minutes, with Eureka's defaults.
	 * @param clients how many clients each server has
	 * @param kills how many instances are killed for each server and for each set of
	 * properties
	 */
	void kills(int clients, int kills) throws Exception {
		try (EurekaSide roster = new EurekaSide(registryServer(), this.folder);
				EurekaSide peer = new EurekaSide(eurekaServer(), this.folder)) {
			List<EurekaSide> sides = List.of(roster, peer);
			launch(sides, clients, kills);
			try (ChildProcess watch = watch(sides, kills)) {
				Map<String, Killed> killed = kill(sides, kills);
				while (!killed.isEmpty()) {
					called(next(watch, DeadInstanceWatch.LAST), killed);
				}
			}
			this.report.times("`kill -9` until the last call, Eureka's defaults", ROSTER, roster.usual().samples(),
					PEER, peer.usual().samples());
			this.report.times("`kill -9` until the last call, recommended properties", ROSTER,
					roster.recommended().samples(), PEER, peer.recommended().samples());
		}
	}

	/**
	 * With its default for how old a list may be, which the tests have changed. It names
	 * the changes of the last second, and not those of three minutes: all clients
	 * register shortly before they are measured.
	 */
	private RunningApplication eurekaServer() {
		return RunningApplication.launchWithHeap("src/tests/test-clients/eureka-server", HEAP, this.folder,
				"eureka.server.response-cache-update-interval-ms=30000",
				"eureka.server.retention-time-in-m-s-in-delta-queue=1000",
				"eureka.server.delta-retention-timer-interval-in-ms=1000");
	}

	private static void launch(List<EurekaSide> sides, int clients, int kills) throws Exception {
		sides.forEach(EurekaSide::awaitReady);
		List<RealEurekaClients> applications = sides.stream().flatMap((side) -> side.applications().stream()).toList();
		for (RealEurekaClients each : applications) {
			each.launchServices(kills);
			each.awaitReady();
		}
		for (EurekaSide side : sides) {
			side.launchClients(clients, kills);
			side.setInterval(USUAL);
		}
		// Their first lists have the services.
		applications.forEach(RealEurekaClients::launchCaller);
		applications.forEach(RealEurekaClients::awaitReady);
	}

	/** Returns when each application has called both instances of each service. */
	private static ChildProcess watch(List<EurekaSide> sides, int kills) throws Exception {
		List<String> calls = new ArrayList<>();
		for (EurekaSide side : sides) {
			for (RealEurekaClients each : side.applications()) {
				for (int number = 0; number < kills; number++) {
					calls.add(each.call(number).toString());
				}
			}
		}
		ChildProcess watch = ChildProcess.launch(DeadInstanceWatch.class, calls.toArray(String[]::new));
		for (int i = 0; i < calls.size(); i++) {
			next(watch, DeadInstanceWatch.CALLED);
		}
		return watch;
	}

	private static ChildProcess.Line next(ChildProcess watch, String word) throws InterruptedException {
		ChildProcess.Line line = watch.next(BOUND);
		if (line == null || !line.text().startsWith(word)) {
			watch.close();
			throw new IllegalStateException("expected '" + word + "' in " + BOUND + ", and got " + line);
		}
		return line;
	}

	/** Spread over one round of the caches. */
	private static Map<String, Killed> kill(List<EurekaSide> sides, int kills) throws InterruptedException {
		Map<String, Killed> killed = new HashMap<>();
		for (int number = 0; number < kills; number++) {
			for (EurekaSide side : sides) {
				for (RealEurekaClients each : side.applications()) {
					killed.put(each.call(number).toString(), new Killed(System.nanoTime(), each.samples()));
					each.kill(number);
				}
			}
			pause(ROUND.dividedBy(kills));
		}
		return killed;
	}

	private static void called(ChildProcess.Line line, Map<String, Killed> killed) {
		String[] words = line.text().split(" ", 3);
		Killed one = killed.remove(words[1]);
		if (one == null) {
			throw new IllegalStateException("nobody was killed: " + line.text());
		}
		one.samples().add(line.nanos() - TimeUnit.MILLISECONDS.toNanos(Long.parseLong(words[2])) - one.at());
	}

	private void loads(EurekaSide roster, EurekaSide peer, int clients) throws Exception {
		roster.setInterval(Duration.ofSeconds(1));
		peer.setInterval(Duration.ofSeconds(1));
		pause(SHORT);
		roster.change();
		peer.change();
		pause(WARM_UP);
		roster.setInterval(SHORT);
		peer.setInterval(SHORT);
		roster.change();
		peer.change();
		pause(NEXT_LIST);
		load(String.format(Locale.ROOT, "%,d clients, every %d s", clients, SHORT.toSeconds()), roster, peer, false);
		roster.setInterval(USUAL);
		peer.setInterval(USUAL);
		// Until then, registry-server need not write most heartbeats.
		pause(USUAL);
		String usual = String.format(Locale.ROOT, "%,d clients, every %d s", clients, USUAL.toSeconds());
		load(usual, roster, peer, false);
		load(usual + ", one instance changes every second", roster, peer, true);
		long ours = roster.liveHeap();
		long theirs = peer.liveHeap();
		this.report.row(String.format(Locale.ROOT, "heap with %,d clients", clients), megabytes(ours),
				megabytes(theirs), ratio(ours, theirs));
	}

	private void load(String what, EurekaSide roster, EurekaSide peer, boolean changing) throws Exception {
		long own = ProcessHandle.current().pid();
		EurekaSide.Usage ours = roster.usage();
		EurekaSide.Usage theirs = peer.usage();
		Duration zooKeeper = EurekaSide.processorTime(own);
		for (long second = 0; second < USUAL.toSeconds(); second++) {
			pause(Duration.ofSeconds(1));
			if (changing) {
				roster.change();
				peer.change();
			}
		}
		zooKeeper = EurekaSide.processorTime(own).minus(zooKeeper);
		ours = roster.usage().since(ours);
		theirs = peer.usage().since(theirs);
		this.report.row(what,
				String.format(Locale.ROOT, "%s; ZooKeeper %.2f%% of a processor", ours,
						100.0 * zooKeeper.toNanos() / ours.at()),
				theirs.toString(), ratio(ours.processors(), theirs.processors()));
	}

	private static String megabytes(long bytes) {
		return String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
	}

	private static String ratio(double ours, double theirs) {
		return String.format(Locale.ROOT, "%.2f of it", ours / theirs);
	}

	private static void pause(Duration time) {
		long end = System.nanoTime() + time.toNanos();
		for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
			LockSupport.parkNanos(left);
		}
	}

	/** An instance that was killed. */
	private record Killed(long at, Samples samples) {
	}

}
