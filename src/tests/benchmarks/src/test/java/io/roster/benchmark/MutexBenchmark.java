package io.roster.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.roster.acceptance.RunningApplication;
import io.roster.benchmark.LoadProcess.Load;
import io.roster.benchmark.Outcomes.Told;
import org.jspecify.annotations.Nullable;

/**
 * Acquire and give back, as fast as the clients can, and then at a fixed rate:
 * {@code LockClient}, and plain HTTP with a connection for each client, against Curator's
 * {@code InterProcessMutex} on the same ensemble, and against the locks of etcd. Each
 * load runs in a process of its own, in turn.
 * <p>
 * The HTTP clients send the headers of different libraries, but use none: they write to a
 * socket. So they need less processor time than an application, and than
 * {@code LockClient}. This counts, because clients and servers share the processors.
 */
final class MutexBenchmark implements AutoCloseable {

	private static final boolean SHORT = Boolean.getBoolean("benchmark.mutex.short");

	private static final int ROUNDS = SHORT ? 2 : 5;

	private static final Duration ROUND = Duration.ofSeconds(SHORT ? 2 : 4);

	/** The warm-up ends when a round is hardly faster or cheaper than the one before. */
	private static final Duration WARM_UP_ROUND = Duration.ofSeconds(SHORT ? 8 : 10);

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
		LOADS.put("64 clients, own locks, held for 5 ms", new Load(64, "own*", 0, 5));
		LOADS.put("64 clients, one lock, held for 5 ms", new Load(64, "one", 0, 5));
		LOADS.put("64 clients, own locks, at a fixed rate", STEADY);
	}

	private final RunningApplication service;

	private final LoadProcess client;

	/** The clients of lock-service, by what their rows add to the name of a load. */
	private final Map<String, LoadProcess> ours = new LinkedHashMap<>();

	/** By name. */
	private final Map<String, LoadProcess> peers = new LinkedHashMap<>();

	private final Report report;

	private MutexBenchmark(RunningApplication service, Report report) throws IOException {
		this.service = service;
		this.report = report;
		this.client = new LoadProcess("client", service.uri("").toString());
		this.ours.put("", this.client);
	}

	static void run(RunningApplication service, String connectString, Path folder, Report report) throws Exception {
		try (EtcdCluster etcd = EtcdCluster.start(connectString.split(",", -1).length, folder, report);
				ReverseProxy nginx = ReverseProxy.start(service.uri(""), folder, report);
				MutexBenchmark benchmark = new MutexBenchmark(service, report)) {
			benchmark.startRestClients(nginx);
			benchmark.startPeers(connectString, etcd);
			benchmark.measure();
		}
	}

	private void startRestClients(@Nullable ReverseProxy nginx) throws IOException {
		String url = this.service.uri("").toString();
		this.ours.put(", over HTTP", new LoadProcess("http", url));
		this.ours.put(", over HTTP with the headers of axios", new LoadProcess("axios", url));
		this.ours.put(", over HTTP with the headers of `LockClient`", new LoadProcess("java", url));
		if (nginx != null) {
			nginx.awaitReady();
			this.ours.put(", over HTTP behind nginx", new LoadProcess("http", nginx.url().toString()));
		}
	}

	private void startPeers(String connectString, @Nullable EtcdCluster etcd) throws IOException {
		this.peers.put("Curator", new LoadProcess("curator", connectString));
		if (etcd != null) {
			etcd.awaitReady();
			this.peers.put("etcd", new LoadProcess("etcd", etcd.clientUrls()));
		}
	}

	private List<LoadProcess> all() {
		return Stream.concat(this.ours.values().stream(), this.peers.values().stream()).toList();
	}

	private void measure() throws Exception {
		declareSemaphore();
		for (LoadProcess process : all()) {
			process.awaitReady();
		}
		for (Load load : List.of(OWN_LOCKS, ONE_LOCK)) {
			for (LoadProcess process : all()) {
				warmUp(process, load);
			}
		}
		for (Map.Entry<String, Load> load : LOADS.entrySet()) {
			Map<LoadProcess, Spent> spent = runRounds(load.getValue());
			reportRates(load.getKey(), load.getValue());
			reportProcessorTimes(load.getKey(), load.getValue(), spent);
		}
		for (int round = 0; round < ROUNDS; round++) {
			this.client.run(SEMAPHORE, ROUND);
		}
		row("64 clients, one semaphore of " + PERMITS, SEMAPHORE, this.client.tell(SEMAPHORE), "mutex",
				this.client.tell(ONE_LOCK));
	}

	/**
	 * The order is reversed after each round, so that no process always follows the same
	 * one, and pays for the work that this one has left to the servers.
	 */
	private Map<LoadProcess, Spent> runRounds(Load load) throws Exception {
		Map<LoadProcess, Spent> spent = new HashMap<>();
		List<LoadProcess> order = new ArrayList<>(all());
		for (int round = 0; round < ROUNDS; round++) {
			for (LoadProcess process : order) {
				Spent before = spent(process);
				process.run(load, ROUND);
				spent.merge(process, spent(process).minus(before), Spent::plus);
			}
			Collections.reverse(order);
		}
		return spent;
	}

	private Spent spent(LoadProcess process) {
		return new Spent(EurekaSide.processorTime(this.service.pid()), EurekaSide.processorTime(process.pid()));
	}

	private void reportProcessorTimes(String name, Load load, Map<LoadProcess, Spent> spent) throws Exception {
		for (Map.Entry<String, LoadProcess> way : this.ours.entrySet()) {
			Spent all = Objects.requireNonNull(spent.get(way.getValue()));
			int pairs = way.getValue().tell(load).done();
			this.report.row(name + way.getKey() + ", processor time for a pair",
					"lock-service " + perPair(all.service(), pairs) + ", clients " + perPair(all.clients(), pairs), "",
					"");
		}
	}

	private static String perPair(Duration spent, int pairs) {
		return String.format(Locale.ROOT, "%.2f ms", spent.toNanos() / 1e6 / pairs);
	}

	/** The compilers of a service need some minutes, and then it runs for weeks. */
	static void warmUp(LoadProcess process, Load load) throws Exception {
		double rate = 0;
		double cost = Double.POSITIVE_INFINITY;
		boolean improves;
		do {
			Duration before = EurekaSide.processorTime(process.pid());
			process.run(load, WARM_UP_ROUND);
			Told told = process.tell(load);
			process.forget();
			double nextCost = (double) EurekaSide.processorTime(process.pid()).minus(before).toNanos() / told.done();
			improves = told.rate() > rate * FASTER || nextCost * FASTER < cost;
			rate = told.rate();
			cost = nextCost;
		}
		while (improves && !SHORT);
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

	private void reportRates(String name, Load load) throws Exception {
		for (Map.Entry<String, LoadProcess> peer : this.peers.entrySet()) {
			Told theirs = peer.getValue().tell(load);
			for (Map.Entry<String, LoadProcess> way : this.ours.entrySet()) {
				row(name + way.getKey(), load, way.getValue().tell(load), peer.getKey(), theirs);
			}
		}
	}

	/** At a fixed rate, all do as many pairs, and the slowest of them are compared. */
	private void row(String name, Load load, Told ours, String peer, Told theirs) {
		double ratio = (load.rate() == 0) ? ours.rate() / theirs.rate() : theirs.p999() / ours.p999();
		this.report.row(name, "Roster " + text(ours), peer + " " + text(theirs),
				String.format(Locale.ROOT, "%.2f", ratio));
	}

	private static String text(Told told) {
		if (told.failedCalls() > 0) {
			throw new IllegalStateException(told.failedCalls() + " calls failed");
		}
		return String.format(Locale.ROOT, "%,.0f pairs/s (%.1f/%.1f/%.1f ms)", told.rate(), told.median(), told.p99(),
				told.p999());
	}

	@Override
	public void close() {
		all().forEach(LoadProcess::close);
	}

	/** Processor time of lock-service, and of the process of its clients. */
	private record Spent(Duration service, Duration clients) {

		Spent plus(Spent other) {
			return new Spent(this.service.plus(other.service), this.clients.plus(other.clients));
		}

		Spent minus(Spent other) {
			return new Spent(this.service.minus(other.service), this.clients.minus(other.clients));
		}

	}

}
