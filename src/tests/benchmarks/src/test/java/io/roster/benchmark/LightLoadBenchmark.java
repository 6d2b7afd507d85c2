package io.roster.benchmark;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import io.roster.acceptance.RunningApplication;

/**
 * Measures an application that takes five locks a second, beside Curator. The clients and
 * lock-service run in new JVMs, and are measured at two ages. The time of the first lock
 * includes creating the client and connecting. At each age, the contenders alternate for
 * 100 pairs. The pairs between the two ages run at full speed.
 */
final class LightLoadBenchmark {

	private static final String ONE_NAME = "light";

	private static final String NEW_NAMES = "invoice*";

	/** The two contenders alternate, with one pair in each turn. */
	private static final Duration TURN = Duration.ofMillis(100);

	private static final int PAIRS = 100;

	/** The number of pairs before the second measurement. */
	private static final int LATER_AGE = 2_000;

	private static final int NEW_CLIENTS = 5;

	private final String url;

	private final String connectString;

	private final Report report;

	private LightLoadBenchmark(RunningApplication service, String connectString, Report report) {
		this.url = service.awaitReady().uri("").toString();
		this.connectString = connectString;
		this.report = report;
	}

	static void run(String connectString, Path folder, Report report) throws Exception {
		try (RunningApplication service = launchService(connectString, folder)) {
			LightLoadBenchmark benchmark = new LightLoadBenchmark(service, connectString, report);
			benchmark.compareFirstLocks("first lock of a new JVM and of a new lock-service", 1);
			benchmark.compareFirstLocks("first lock of a new JVM", NEW_CLIENTS);
			benchmark.comparePairs("one name", ONE_NAME);
		}
		try (RunningApplication service = launchService(connectString, folder)) {
			new LightLoadBenchmark(service, connectString, report).comparePairs("new names", NEW_NAMES);
		}
	}

	private static RunningApplication launchService(String connectString, Path folder) {
		return RunningApplication.launchForSpeed("lock-service", folder,
				"spring.cloud.zookeeper.connect-string=" + connectString);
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
			return process.awaitReady().timeFirstLock(ONE_NAME);
		}
	}

	private void comparePairs(String names, String lock) throws Exception {
		try (LoadProcess client = new LoadProcess("client", this.url);
				LoadProcess curator = new LoadProcess("curator", this.connectString)) {
			String row = "a pair at 5 pairs/s, " + names;
			// The first lock has its own rows.
			client.awaitReady().timeLastPair(lock, 1);
			curator.awaitReady().timeLastPair(lock, 1);
			takeTurns(row + ", in new JVMs", lock, client, curator);
			client.timeLastPair(lock, LATER_AGE - PAIRS - 1);
			curator.timeLastPair(lock, LATER_AGE - PAIRS - 1);
			takeTurns(String.format(Locale.ROOT, "%s, after %,d pairs", row, LATER_AGE), lock, client, curator);
		}
	}

	private void takeTurns(String row, String lock, LoadProcess client, LoadProcess curator) throws Exception {
		Samples ours = new Samples();
		Samples theirs = new Samples();
		for (int pair = 0; pair < PAIRS; pair++) {
			ours.add(takeTurn(client, lock));
			theirs.add(takeTurn(curator, lock));
		}
		this.report.times(row, "LockClient", ours, "Curator", theirs);
	}

	private static long takeTurn(LoadProcess process, String lock) throws Exception {
		long nanos = process.timeLastPair(lock, 1);
		TimeUnit.NANOSECONDS.sleep(TURN.toNanos() - nanos);
		return nanos;
	}

}
