package io.roster.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.acceptance.RunningApplication;
import io.roster.benchmark.LoadProcess.Load;
import io.roster.benchmark.Outcomes.Told;

/**
 * Acquire and give back, as fast as the clients can, and then at a fixed rate:
 * {@code LockClient}, and plain HTTP with a connection for each client, against Curator's
 * {@code InterProcessMutex} on the same ensemble, and against the locks of etcd. Each
 * load runs in a process of its own, in turn.
 */
final class MutexBenchmark {

	private static final int ROUNDS = 5;

	private static final Duration ROUND = Duration.ofSeconds(4);

	/** Of the warm-up. It ends when a round is hardly faster than the one before. */
	private static final Duration WARM_UP_ROUND = Duration.ofSeconds(10);

	private static final double FASTER = 1.05;

	private static final int PERMITS = 8;

	private static final Load OWN_LOCKS = new Load(64, "own*", 0);

	private static final Load ONE_LOCK = new Load(64, "one", 0);

	private static final Load SEMAPHORE = new Load(64, "semaphore", 0);

	/** About a third of what the slowest of them can do on two cores. */
	private static final Load STEADY = new Load(64, "own*", 500);

	private static final Map<String, Load> LOADS = new LinkedHashMap<>();

	static {
		LOADS.put("1 client", new Load(1, "own*", 0));
		LOADS.put("64 clients, own locks", OWN_LOCKS);
		LOADS.put("512 clients, own locks", new Load(512, "own*", 0));
		LOADS.put("64 clients, one lock", ONE_LOCK);
		LOADS.put("64 clients, own locks, at a fixed rate", STEADY);
	}

	private final RunningApplication service;

	private final LoadProcess client;

	private final LoadProcess http;

	/** By name. */
	private final Map<String, LoadProcess> peers;

	private final List<LoadProcess> all;

	private final Report report;

	private MutexBenchmark(RunningApplication service, LoadProcess client, LoadProcess http,
			Map<String, LoadProcess> peers, Report report) {
		this.service = service;
		this.client = client;
		this.http = http;
		this.peers = peers;
		this.all = Stream.concat(Stream.of(client, http), peers.values().stream()).toList();
		this.report = report;
	}

	static void run(RunningApplication service, String connectString, Path folder, Report report) throws Exception {
		try (EtcdCluster etcd = EtcdCluster.start(connectString.split(",", -1).length, folder, report);
				LoadProcess client = new LoadProcess("client", service.uri("").toString());
				LoadProcess http = new LoadProcess("http", service.uri("").toString());
				LoadProcess curator = new LoadProcess("curator", connectString);
				LoadProcess etcdLoad = (etcd != null) ? new LoadProcess("etcd", etcd.clientUrls()) : null) {
			Map<String, LoadProcess> peers = new LinkedHashMap<>();
			peers.put("Curator", curator.awaitReady());
			if (etcd != null && etcdLoad != null) {
				etcd.awaitReady();
				peers.put("etcd", etcdLoad.awaitReady());
			}
			new MutexBenchmark(service, client.awaitReady(), http.awaitReady(), peers, report).measure();
		}
	}

	private void measure() throws Exception {
		declareSemaphore();
		for (Load load : List.of(OWN_LOCKS, ONE_LOCK)) {
			for (LoadProcess process : this.all) {
				warmUp(process, load);
			}
		}
		for (Map.Entry<String, Load> load : LOADS.entrySet()) {
			Map<LoadProcess, Duration> spent = new HashMap<>();
			for (int round = 0; round < ROUNDS; round++) {
				for (LoadProcess process : this.all) {
					spent.merge(process, runRound(process, load.getValue()), Duration::plus);
				}
			}
			report(load.getKey(), load.getValue());
			this.report.row(load.getKey() + ", processor time of lock-service for a pair",
					"`LockClient` " + perPair(spent, this.client, load.getValue()),
					"over HTTP " + perPair(spent, this.http, load.getValue()), "");
		}
		for (int round = 0; round < ROUNDS; round++) {
			this.client.run(SEMAPHORE, ROUND);
		}
		row("64 clients, one semaphore of " + PERMITS, SEMAPHORE, this.client.tell(SEMAPHORE), "mutex",
				this.client.tell(ONE_LOCK));
	}

	/** Returns the processor time that lock-service has spent meanwhile. */
	private Duration runRound(LoadProcess process, Load load) throws Exception {
		Duration before = EurekaSide.processorTime(this.service.pid());
		process.run(load, ROUND);
		return EurekaSide.processorTime(this.service.pid()).minus(before);
	}

	private static String perPair(Map<LoadProcess, Duration> spent, LoadProcess process, Load load) throws Exception {
		double millis = spent.getOrDefault(process, Duration.ZERO).toNanos() / 1e6;
		return String.format(Locale.ROOT, "%.2f ms", millis / process.tell(load).done());
	}

	/** The compilers of a service need some minutes, and then it runs for weeks. */
	static void warmUp(LoadProcess process, Load load) throws Exception {
		int before;
		int pairs = 0;
		do {
			before = pairs;
			process.run(load, WARM_UP_ROUND);
			pairs = process.tell(load).done();
			process.forget();
		}
		while (pairs > before * FASTER);
	}

	private void declareSemaphore() throws IOException {
		try (HttpConnection connection = new HttpConnection(this.service.uri(""))) {
			HttpConnection.Answer answer = connection.send("PUT", "/api/v1/locks/" + SEMAPHORE.locks(),
					"{\"kind\":\"SEMAPHORE\",\"permits\":" + PERMITS + "}");
			if (!answer.ok()) {
				throw new IllegalStateException(answer.toString());
			}
		}
	}

	private void report(String name, Load load) throws Exception {
		for (Map.Entry<String, LoadProcess> peer : this.peers.entrySet()) {
			Told theirs = peer.getValue().tell(load);
			row(name, load, this.client.tell(load), peer.getKey(), theirs);
			row(name + ", over HTTP", load, this.http.tell(load), peer.getKey(), theirs);
		}
	}

	/** At a fixed rate, all do as many pairs, and the slowest of them are compared. */
	private void row(String name, Load load, Told ours, String peer, Told theirs) {
		double ratio = (load.rate() == 0) ? (double) ours.done() / theirs.done() : theirs.p999() / ours.p999();
		this.report.row(name, "Roster " + text(ours), peer + " " + text(theirs),
				String.format(Locale.ROOT, "%.2f", ratio));
	}

	private static String text(Told told) {
		if (told.failedCalls() > 0) {
			throw new IllegalStateException(told.failedCalls() + " calls failed");
		}
		return String.format(Locale.ROOT, "%,.0f pairs/s (%.1f/%.1f/%.1f ms)",
				told.done() / (ROUNDS * ROUND.toMillis() / 1000.0), told.median(), told.p99(), told.p999());
	}

}
