package io.roster.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.acceptance.RunningApplication;
import io.roster.benchmark.LoadProcess.Load;
import org.jspecify.annotations.Nullable;

/**
 * Acquire and give back, as fast as the clients can, and then at a fixed rate:
 * {@code LockClient}, and plain HTTP with a connection for each client, against Curator's
 * {@code InterProcessMutex} on the same ensemble, and against the locks of etcd, of
 * Redisson ({@link RedissonPairs}) and of ShedLock ({@link ShedLockPairs}). Redisson runs
 * twice: on one Valkey server with its defaults, and on as many durable servers as the
 * ensemble has members. Each load runs in a process of its own. After the {@link WarmUp},
 * the processes take turns in many short rounds, so that a slow minute of the machine
 * slows all of them. A round includes the start and the end of its clients. Without
 * {@code -Dbenchmark.mutex.short=true}, the part also measures 640 clients, holds of 5
 * ms, a fixed rate, a semaphore, and nginx.
 * <p>
 * The HTTP clients send the headers of different libraries, but use none: they write to a
 * socket. So they need less processor time than an application, and than
 * {@code LockClient}. This counts, because clients and servers share the processors.
 */
final class MutexBenchmark implements AutoCloseable {

	/** Only the main loads, and one kind of HTTP client. */
	private static final boolean SHORT = Factor.ENLARGED || Boolean.getBoolean("benchmark.mutex.short");

	private static final int ROUNDS = Factor.divide(7);

	private static final Duration ROUND = Duration.ofMillis(SHORT ? 1_500 : 3_000);

	/** For all peers together. Only their clients have code to compile. */
	private static final Duration LONGEST_PEER_WARM_UP = Duration.ofSeconds(Factor.divide(SHORT ? 180 : 400));

	/** lock-service needs minutes of full load. */
	private static final Duration SHORTEST_WARM_UP = Duration.ofSeconds(Factor.divide(160));

	private static final Duration LONGEST_WARM_UP = Duration.ofSeconds(Factor.divide(SHORT ? 200 : 800));

	private static final int PERMITS = 8;

	private static final Load ALONE = new Load(1, "own*", 0);

	private static final Load OWN_LOCKS = new Load(64, "own*", 0);

	private static final Load ONE_LOCK = new Load(64, "one", 0);

	private static final Load SEMAPHORE = new Load(64, "semaphore", 0);

	/** About a third of what the slowest of them can do on two cores. */
	private static final Load STEADY = new Load(64, "own*", 500);

	private static final Map<String, Load> LOADS = new LinkedHashMap<>();

	static {
		if (!Factor.ENLARGED) {
			LOADS.put("1 client", ALONE);
		}
		LOADS.put("64 clients, own locks", OWN_LOCKS);
		LOADS.put("64 clients, one lock", ONE_LOCK);
		if (Factor.ENLARGED || !SHORT) {
			int clients = Factor.ENLARGED ? Factor.multiply(64) : 640;
			LOADS.put(clients + " clients, own locks", new Load(clients, "own*", 0));
			LOADS.put(clients + " clients, one lock", new Load(clients, "one", 0));
		}
		if (!SHORT) {
			LOADS.put("64 clients, own locks, held for 5 ms", new Load(64, "own*", 0, 5));
			LOADS.put("64 clients, one lock, held for 5 ms", new Load(64, "one", 0, 5));
			LOADS.put("64 clients, own locks, at a fixed rate", STEADY);
		}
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
		int members = connectString.split(",", -1).length;
		try (EtcdCluster etcd = EtcdCluster.start(members, folder, report);
				ValkeyServers valkey = ValkeyServers.startWithDefaults(folder, report);
				ValkeyServers durableValkey = ValkeyServers.startDurable(members, folder, report);
				PostgresServer postgres = PostgresServer.start(folder, report);
				ReverseProxy nginx = SHORT ? null : ReverseProxy.start(service.uri(""), folder, report);
				MutexBenchmark benchmark = new MutexBenchmark(service, report)) {
			benchmark.startRestClients(nginx);
			benchmark.startCuratorAndEtcd(connectString, etcd);
			benchmark.startRedisson("Redisson", "redisson", valkey);
			benchmark.startRedisson("durable Redisson", "durable-redisson", durableValkey);
			benchmark.startShedLock(postgres);
			benchmark.measure();
		}
	}

	private void startRestClients(@Nullable ReverseProxy nginx) throws IOException {
		String url = this.service.uri("").toString();
		this.ours.put(", over HTTP", new LoadProcess("http", url));
		if (SHORT) {
			return;
		}
		this.ours.put(", over HTTP with the headers of axios", new LoadProcess("axios", url));
		this.ours.put(", over HTTP with the headers of `LockClient`", new LoadProcess("java", url));
		if (nginx != null) {
			nginx.awaitReady();
			this.ours.put(", over HTTP behind nginx", new LoadProcess("http", nginx.url().toString()));
		}
	}

	private void startCuratorAndEtcd(String connectString, @Nullable EtcdCluster etcd) throws IOException {
		this.peers.put("Curator", new LoadProcess("curator", connectString));
		if (etcd != null) {
			etcd.awaitReady();
			this.peers.put("etcd", new LoadProcess("etcd", etcd.clientUrls()));
		}
	}

	private void startRedisson(String name, String kind, @Nullable ValkeyServers valkey) throws IOException {
		if (valkey != null) {
			valkey.awaitReady();
			this.peers.put(name, new LoadProcess(kind, valkey.urls()));
		}
	}

	private void startShedLock(@Nullable PostgresServer postgres) throws IOException {
		if (postgres != null) {
			postgres.awaitReady();
			this.peers.put("ShedLock", new LoadProcess("shedlock", postgres.url()));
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
		warmUp();
		for (Map.Entry<String, Load> load : LOADS.entrySet()) {
			compare(load.getKey(), load.getValue());
		}
		if (!SHORT) {
			this.client.forget();
			Rounds semaphore = rounds(this.client, SEMAPHORE);
			Rounds mutex = rounds(this.client, ONE_LOCK);
			takeTurns(List.of(semaphore, mutex));
			row("64 clients, one semaphore of " + PERMITS, semaphore, "mutex", mutex);
		}
	}

	private void warmUp() throws Exception {
		List<Load> loads = List.of(OWN_LOCKS, ONE_LOCK, ALONE);
		String ofPeers = WarmUp.run(List.copyOf(this.peers.values()), loads, Duration.ZERO, LONGEST_PEER_WARM_UP);
		String ofRoster = WarmUp.run(List.copyOf(this.ours.values()), loads, SHORTEST_WARM_UP, LONGEST_WARM_UP);
		this.report.row("warm-up", ofRoster, ofPeers, "");
	}

	private void compare(String name, Load load) throws Exception {
		Map<String, Rounds> byWay = rounds(this.ours, load);
		Map<String, Rounds> byPeer = rounds(this.peers, load);
		takeTurns(Stream.concat(byWay.values().stream(), byPeer.values().stream()).toList());
		byPeer.forEach((peer, theirs) -> byWay.forEach((way, roster) -> row(name + way, roster, peer, theirs)));
		byWay.forEach((way, roster) -> this.report.row(name + way + ", processor time for a pair",
				roster.processorTimes(), "", ""));
	}

	private Map<String, Rounds> rounds(Map<String, LoadProcess> processes, Load load) {
		Map<String, Rounds> rounds = new LinkedHashMap<>();
		processes.forEach((name, process) -> {
			if (process.canRun(load)) {
				rounds.put(name, rounds(process, load));
			}
		});
		return rounds;
	}

	private Rounds rounds(LoadProcess process, Load load) {
		return new Rounds(process, load, this.service.pid());
	}

	/**
	 * The order is reversed after each round, so that no process always follows the same
	 * one, and pays for the work that this one has left to the servers.
	 */
	private static void takeTurns(List<Rounds> contenders) throws Exception {
		List<Rounds> order = new ArrayList<>(contenders);
		for (int round = 0; round < ROUNDS; round++) {
			for (Rounds contender : order) {
				contender.run(ROUND);
			}
			Collections.reverse(order);
		}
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

	private void row(String name, Rounds roster, String peer, Rounds theirs) {
		this.report.row(name, "Roster " + roster, peer + " " + theirs, roster.ratioTo(theirs));
	}

	@Override
	public void close() {
		all().forEach(LoadProcess::close);
	}

}
