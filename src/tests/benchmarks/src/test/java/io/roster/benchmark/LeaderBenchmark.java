package io.roster.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;

import io.roster.acceptance.RunningApplication;
import io.roster.benchmark.LoadProcess.Load;
import io.roster.benchmark.Outcomes.Told;

/**
 * What the clients of locks notice when the leader is killed: {@code LockClient},
 * programs that call Roster's REST API, and those of etcd. The clients acquire and
 * release at a fixed rate. They call no process that is killed: lock-service, and the
 * other members of etcd.
 */
final class LeaderBenchmark {

	private static final int CLIENTS = Factor.multiply(20);

	private static final Load LOAD = new Load(CLIENTS, "own*", 50);

	private static final Load WARM_UP_LOAD = new Load(CLIENTS, "own*", 0);

	private static final Duration WARM_UP = Duration.ofSeconds(2);

	private static final Duration BEFORE = Duration.ofSeconds(3);

	private static final Duration ROUND = Duration.ofSeconds(Factor.ENLARGED ? 8 : 15);

	private final int members;

	private final Path folder;

	private final Report report;

	/**
	 * Starts nothing yet.
	 * @param members how many members each of the two has
	 * @param folder for their data and logs
	 */
	LeaderBenchmark(int members, Path folder, Report report) {
		this.members = members;
		this.folder = folder;
		this.report = report;
	}

	/**
	 * Measures.
	 * @param rounds how many leaders each of the three loses
	 */
	void run(int rounds) throws Exception {
		List<Told> client = measureRoster("client", rounds);
		List<Told> http = measureRoster("http", rounds);
		List<Told> etcd = measureEtcd(rounds);
		report("LockClient", client, etcd);
		report("REST API", http, etcd);
	}

	private void report(String clients, List<Told> roster, List<Told> etcd) {
		String name = "the leader is killed, " + clients + (Factor.ENLARGED ? ", " + CLIENTS + " clients: " : ": ");
		row(name + "the longest time without an answer", roster, etcd, Told::longestGap);
		row(name + "the longest pair of acquire and release", roster, etcd, Told::longest);
		this.report.row(name + "failed calls", "Roster " + failed(roster), "etcd " + failed(etcd), "");
	}

	private List<Told> measureRoster(String clients, int rounds) throws Exception {
		try (ZooKeeperMembers ensemble = new ZooKeeperMembers(this.members, this.folder);
				RunningApplication service = RunningApplication.launchForSpeed("lock-service", this.folder,
						"spring.cloud.zookeeper.connect-string=" + ensemble.connectString())) {
			service.awaitReady();
			return measure(ensemble, clients, (leader) -> service.uri("").toString(), rounds);
		}
	}

	private List<Told> measureEtcd(int rounds) throws Exception {
		try (EtcdCluster etcd = EtcdCluster.start(this.members, this.folder, this.report)) {
			return (etcd != null) ? measure(etcd, "etcd", etcd::clientUrlsWithout, rounds) : List.of();
		}
	}

	private static List<Told> measure(MemberProcesses members, String clients, IntFunction<String> address, int rounds)
			throws Exception {
		List<Told> all = new ArrayList<>();
		for (int round = 0; round < rounds; round++) {
			members.awaitReady();
			int leader = members.leader();
			try (LoadProcess load = new LoadProcess(clients, address.apply(leader))) {
				load.awaitReady().run(WARM_UP_LOAD, WARM_UP);
				load.start(LOAD, ROUND);
				Thread.sleep(BEFORE.toMillis());
				members.kill(leader);
				load.awaitEnd();
				all.add(load.tell(LOAD));
			}
			members.start(leader);
		}
		return all;
	}

	private void row(String name, List<Told> roster, List<Told> etcd, ToDoubleFunction<Told> millis) {
		this.report.row(name, "Roster " + text(roster, millis), "etcd " + text(etcd, millis), "");
	}

	/** Of each round, from the shortest to the longest. */
	private static String text(List<Told> rounds, ToDoubleFunction<Told> millis) {
		return rounds.stream()
			.mapToDouble(millis)
			.sorted()
			.mapToObj((each) -> String.format(Locale.ROOT, "%.2f s", each / 1000))
			.toList()
			.toString();
	}

	private static String failed(List<Told> rounds) {
		return rounds.stream().map(Told::failedCalls).sorted().toList().toString();
	}

}
