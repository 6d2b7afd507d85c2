package io.roster.benchmark;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

import io.roster.acceptance.RunningApplication;
import io.roster.benchmark.LoadProcess.Load;
import io.roster.benchmark.Outcomes.Told;

/**
 * Measures an application that takes five locks a second, beside Curator. The clients and
 * lock-service run in new JVMs, and get no warm-up. The time of the first lock includes
 * creating the client and connecting.
 */
final class LightLoadBenchmark {

	private static final Load LOAD = new Load(1, "light", 5);

	private static final Duration TURN = Duration.ofSeconds(5);

	private static final int TURNS = 4;

	private static final int NEW_CLIENTS = 5;

	private final String url;

	private final String connectString;

	private final Report report;

	private LightLoadBenchmark(String url, String connectString, Report report) {
		this.url = url;
		this.connectString = connectString;
		this.report = report;
	}

	static void run(String connectString, Path folder, Report report) throws Exception {
		try (RunningApplication service = RunningApplication.launchForSpeed("lock-service", folder,
				"spring.cloud.zookeeper.connect-string=" + connectString)) {
			String url = service.awaitReady().uri("").toString();
			LightLoadBenchmark benchmark = new LightLoadBenchmark(url, connectString, report);
			benchmark.compareFirstLocks("first lock of a new JVM and of a new lock-service", 1);
			benchmark.compareFirstLocks("first lock of a new JVM", NEW_CLIENTS);
			benchmark.compareLaterPairs();
		}
	}

	private void compareFirstLocks(String row, int clients) throws Exception {
		Samples ours = new Samples();
		Samples theirs = new Samples();
		for (int client = 0; client < clients; client++) {
			ours.add(timeFirstLock("client", this.url));
			theirs.add(timeFirstLock("curator", this.connectString));
		}
		this.report.times(row, "LockClient", ours, "Curator", theirs);
	}

	private static long timeFirstLock(String kind, String address) throws Exception {
		try (LoadProcess process = new LoadProcess(kind, address)) {
			return process.awaitReady().timeFirstLock(LOAD.locks());
		}
	}

	private void compareLaterPairs() throws Exception {
		try (LoadProcess client = new LoadProcess("client", this.url);
				LoadProcess curator = new LoadProcess("curator", this.connectString)) {
			// The first lock has its own rows.
			client.awaitReady().timeFirstLock(LOAD.locks());
			curator.awaitReady().timeFirstLock(LOAD.locks());
			for (int turn = 0; turn < TURNS; turn++) {
				client.run(LOAD, TURN);
				curator.run(LOAD, TURN);
			}
			Told ours = client.tell(LOAD);
			Told theirs = curator.tell(LOAD);
			this.report.row("a pair at " + LOAD.rate() + " pairs/s, in new JVMs", "`LockClient` " + describe(ours),
					"`Curator` " + describe(theirs),
					String.format(Locale.ROOT, "%.2f times the time", ours.median() / theirs.median()));
		}
	}

	private static String describe(Told pairs) {
		if (pairs.failedCalls() > 0) {
			throw new IllegalStateException(pairs.failedCalls() + " calls failed");
		}
		return Samples.text(pairs.median()) + ", " + Samples.text(pairs.p99()) + " (" + pairs.done() + ")";
	}

}
