package io.roster.benchmark;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.roster.acceptance.Java;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.lockfaults.Witness;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberTiming;

import org.springframework.util.FileSystemUtils;

/**
 * Runs the benchmarks, on one member and on three: {@code ./mvnw -Pbenchmark}, or
 * {@code -Dbenchmark.only=} with some of {@code balancer}, {@code plain},
 * {@code snapshot}, {@code change}, {@code fanout}, {@code memory}, {@code propagation},
 * {@code grpc}, {@code registry}, {@code reserve}, {@code console}, {@code eureka},
 * {@code eureka-start}, {@code eureka-kill}, {@code fleet}, {@code callers},
 * {@code idle}, {@code scale}, {@code scale-change}, {@code sizes}, {@code operations},
 * {@code call}, {@code sick}, {@code reports}, {@code mutex}, {@code leader},
 * {@code waiters}, {@code start}, {@code single}, {@code application},
 * {@code distant-lock}, {@code distant-start} and {@code tls}, {@code discovery} being
 * those before {@code console}, and {@code -Dbenchmark.members=1} or {@code 3}.
 * <p>
 * The {@link Factor} enlarges {@code balancer}, {@code fanout}, {@code propagation},
 * {@code grpc}, {@code registry}, {@code console}, {@code sick}, {@code mutex},
 * {@code leader} and {@code waiters}.
 * <p>
 * Each part runs in a JVM of its own, so that none pays for what another has left. If a
 * part fails, the others still run, and the exit status is 1.
 */
public final class Benchmarks {

	private static final Map<String, Part> PARTS = new LinkedHashMap<>();

	private static final Set<String> NOT_OF_DISCOVERY = Set.of("console", "eureka", "eureka-start", "eureka-kill",
			"fleet", "callers", "idle", "scale", "scale-change", "sizes", "operations", "call", "sick", "reports",
			"mutex", "leader", "waiters", "start", "single", "application", "distant-lock", "distant-start", "tls");

	/**
	 * Redisson, ShedLock, and the libraries that only they need. Spring's and Roster's
	 * auto-configuration would react to them in the applications of the other parts.
	 */
	private static final List<String> ONLY_FOR_MUTEX = List.of("redisson-", "netty-codec-4", "netty-codec-protobuf-",
			"netty-codec-marshalling-", "cache-api-", "rxjava-", "kryo-", "reflectasm-", "objenesis-", "minlog-",
			"jodd-", "shedlock-", "spring-jdbc-", "spring-tx-", "HikariCP-", "postgresql-", "checker-qual-");

	static {
		PARTS.put("balancer", Benchmarks::balancer);
		PARTS.put("plain", Benchmarks::plain);
		PARTS.put("snapshot", Benchmarks::snapshot);
		PARTS.put("change", Benchmarks::change);
		PARTS.put("fanout", Benchmarks::fanOut);
		PARTS.put("memory", Benchmarks::memory);
		PARTS.put("propagation",
				(target, report) -> new PropagationBenchmark(target.connectString(), report).run(Factor.divide(300)));
		PARTS.put("grpc", (target, report) -> GrpcBenchmark.run(target.connectString(), report, Factor.divide(300)));
		PARTS.put("registry",
				(target, report) -> new RegistryBenchmark(target.connectString(), target.folder(), report).run());
		PARTS.put("reserve", (target, report) -> ReserveBenchmark.run(target.connectString(), target.folder(), report));
		PARTS.put("console",
				(target, report) -> new ConsoleBenchmark(target.connectString(), target.folder(), report).run());
		PARTS.put("eureka",
				(target, report) -> new EurekaBenchmark(target.connectString(), target.folder(), report).atRest(1_000));
		PARTS.put("eureka-start", (target,
				report) -> new EurekaBenchmark(target.connectString(), target.folder(), report).starts(500, 5_000));
		PARTS.put("eureka-kill", (target,
				report) -> new EurekaBenchmark(target.connectString(), target.folder(), report).kills(1_000, 3));
		PARTS.put("fleet", Benchmarks::fleet);
		PARTS.put("callers", Benchmarks::callers);
		PARTS.put("idle", (target, report) -> IdleBenchmark.run(target.connectString(), report));
		PARTS.put("scale", Benchmarks::scale);
		PARTS.put("scale-change", (target, report) -> ScaleBenchmark.runChanges(target.stopMembers().size(),
				target.folder().resolve("scale"), report));
		PARTS.put("sizes", (target, report) -> SizesBenchmark.run(target.folder(), report));
		PARTS.put("operations", Benchmarks::operations);
		PARTS.put("call", (target, report) -> new CallBenchmark(target.connectString(), target.folder(), report).run());
		PARTS.put("sick", (target, report) -> new SickBenchmark(target.connectString(), target.folder(), report).run());
		PARTS.put("reports", (target, report) -> ReportsBenchmark.run(target.connectString(), target.folder(), report));
		PARTS.put("mutex", Benchmarks::mutex);
		PARTS.put("leader", Benchmarks::leader);
		PARTS.put("waiters", Benchmarks::waiters);
		PARTS.put("start", (target, report) -> new StartBenchmark(target.folder()).run(report, 3));
		PARTS.put("single",
				(target, report) -> SingleClientBenchmark.run(target.connectString(), target.folder(), report));
		PARTS.put("application",
				(target, report) -> ApplicationStartBenchmark.run(target.connectString(), target.folder(), report, 3));
		PARTS.put("distant-lock", Benchmarks::distantLock);
		PARTS.put("distant-start", (target, report) -> DistantStartBenchmark.run(target.connectString(), report));
		PARTS.put("tls", Benchmarks::tls);
	}

	private Benchmarks() {
	}

	/**
	 * Measures.
	 * @param args the parts, and the sizes of the ensemble, each separated by commas
	 */
	public static void main(String[] args) throws Exception {
		Set<String> chosen = chosen((args.length > 0) ? args[0] : "all");
		List<String> failed = new ArrayList<>();
		Report.machine();
		for (String members : List.of(((args.length > 1) ? args[1] : "1,3").split(",", -1))) {
			for (String part : PARTS.keySet()) {
				if (chosen.contains(part) && !runPart(part, Integer.parseInt(members))) {
					failed.add(part);
				}
			}
			// their figures do not depend on the size of the ensemble
			chosen.remove("application");
			chosen.remove("start");
			chosen.remove("distant-start");
			chosen.remove("sizes");
			chosen.remove("operations");
			chosen.remove("call");
			chosen.remove("sick");
		}
		if (!failed.isEmpty()) {
			Report.note("Failed parts: " + String.join(", ", failed));
			System.exit(1);
		}
	}

	private static Set<String> chosen(String only) {
		Set<String> chosen = new TreeSet<>(Arrays.asList(only.split(",", -1)));
		if (chosen.remove("all")) {
			chosen.addAll(PARTS.keySet());
		}
		if (chosen.remove("discovery")) {
			PARTS.keySet().stream().filter((part) -> !NOT_OF_DISCOVERY.contains(part)).forEach(chosen::add);
		}
		if (!PARTS.keySet().containsAll(chosen)) {
			throw new IllegalArgumentException("there are " + PARTS.keySet() + ", and not all of " + chosen);
		}
		if (chosen.contains("plain")) {
			// it is compared with the balancer, and measures that too
			chosen.remove("balancer");
		}
		return chosen;
	}

	/** Returns whether the part has succeeded. */
	private static boolean runPart(String part, int members) throws IOException, InterruptedException {
		List<String> without = part.equals("mutex") ? List.of() : ONLY_FOR_MUTEX;
		List<String> command = new ArrayList<>(List.of(Java.executable()));
		command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
		command.addAll(List.of("-classpath", ChildProcess.classPathWithout(without), OnePart.class.getName(), part,
				Integer.toString(members)));
		Report.note("Part " + part);
		long start = System.nanoTime();
		boolean succeeded = ProcessGroup.start(command).waitFor() == 0;
		long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
		Report.note("The part " + part + (succeeded ? " took " : " failed after ") + seconds + " s.");
		return succeeded;
	}

	private static Figures balancer(Target target, Report report) throws Exception {
		return new BalancerBenchmark(target.connectString(), report).run(Factor.divide(1_000));
	}

	private static void plain(Target target, Report report) throws Exception {
		Figures roster = balancer(target, report);
		roster.report(report, "starter" + BalancerBenchmark.SIZE, "Spring Cloud ZooKeeper",
				new PlainBenchmark(target.connectString()).run(6, 3));
	}

	private static void snapshot(Target target, Report report) throws Exception {
		FirstSnapshotBenchmark benchmark = new FirstSnapshotBenchmark(target.connectString(), report);
		benchmark.run(1, 15);
		benchmark.run(100, 15);
		benchmark.run(1_000, 15);
		benchmark.run(10_000, 11);
	}

	private static void change(Target target, Report report) throws Exception {
		ChangeBenchmark benchmark = new ChangeBenchmark(target.connectString(), report);
		benchmark.run(10, 1, 300);
		benchmark.run(1_000, 1, 300);
		benchmark.run(10_000, 1, 300);
	}

	private static void fanOut(Target target, Report report) throws Exception {
		ChangeBenchmark benchmark = new ChangeBenchmark(target.connectString(), report);
		// Each follower reads all instances, and keeps them in this process.
		int instances = Factor.ENLARGED ? 10 : 1_000;
		benchmark.run(instances, 100, 100);
		if (Factor.ENLARGED) {
			benchmark.run(instances, Factor.multiply(100), Factor.divide(100));
		}
	}

	private static void memory(Target target, Report report) throws Exception {
		new MemoryBenchmark(target.connectString(), report).run(10_000, 3);
	}

	private static void fleet(Target target, Report report) throws Exception {
		int members = target.ensemble().memberIds().size();
		// each measurement starts its own, because it loses the leader
		target.ensemble().close();
		new FleetBenchmark(members, report).run(10, 100, 1_000);
	}

	private static void scale(Target target, Report report) throws Exception {
		int members = target.stopMembers().size();
		if (members > 1) {
			ScaleBenchmark.run(members, target.folder(), report);
		}
	}

	private static void operations(Target target, Report report) throws Exception {
		// roster.jar has its own member.
		target.ensemble().close();
		new OperationsBenchmark().run(target.folder(), report);
	}

	private static void callers(Target target, Report report) throws Exception {
		int members = target.ensemble().memberIds().size();
		target.ensemble().close();
		new FleetBenchmark(members, report).runSimulated(100, 9_900);
	}

	private static void mutex(Target target, Report report) throws Exception {
		try (RunningApplication service = RunningApplication.launchForSpeed("lock-service", target.folder(),
				"spring.cloud.zookeeper.connect-string=" + target.connectString())) {
			service.awaitReady();
			MutexBenchmark.run(service, target.connectString(), target.folder(), report);
		}
	}

	private static void leader(Target target, Report report) throws Exception {
		int members = target.ensemble().memberIds().size();
		// Its members are processes, which can be killed.
		target.ensemble().close();
		if (members > 1) {
			new LeaderBenchmark(members, target.folder(), report).run(Factor.divide(5));
		}
	}

	private static void distantLock(Target target, Report report) throws Exception {
		int members = target.stopMembers().size();
		if (members > 1) {
			DistantLockBenchmark.run(members, target.folder(), report);
		}
	}

	private static void tls(Target target, Report report) throws Exception {
		int members = target.ensemble().memberIds().size();
		target.ensemble().close();
		new TlsBenchmark(members, target.folder(), report).run();
	}

	private static void waiters(Target target, Report report) throws Exception {
		Witness witness = new Witness();
		try (RunningApplication service = RunningApplication.launchWithHeap("lock-service", "2g", target.folder(),
				"spring.cloud.zookeeper.connect-string=" + target.connectString(), "roster.locks.max-wait=30m")) {
			service.awaitReady();
			new WaitersBenchmark(service, report).run(10_000, witness);
		}
		List<String> broken = witness.broken("/locks", target.stopMembers());
		if (!broken.isEmpty()) {
			throw new IllegalStateException("broken: " + broken);
		}
	}

	/** The JVM of one part. It ends when the benchmarks do. */
	static final class OnePart {

		private OnePart() {
		}

		/**
		 * Measures.
		 * @param args the part, and the size of the ensemble
		 */
		public static void main(String[] args) throws Exception {
			ProcessGroup.endWithThisProcess();
			ChildProcess.endWithInput();
			Part part = Objects.requireNonNull(PARTS.get(args[0]));
			int members = Integer.parseInt(args[1]);
			Path folder = Files.createTempDirectory("roster-benchmark");
			Thread.currentThread().setUncaughtExceptionHandler((thread, ex) -> {
				// ZooKeeper would write it to its log, which is off.
				ex.printStackTrace();
				System.err.println("The logs of the servers are in " + folder);
				System.exit(1);
			});
			try (LocalEnsemble ensemble = LocalEnsemble.start(members, folder, MemberTiming.DEFAULTS)) {
				part.measure(new Target(ensemble, folder), Report.of(members));
			}
			FileSystemUtils.deleteRecursively(folder);
			// what a peer has left behind must not keep this process
			System.exit(0);
		}

	}

	/**
	 * What is measured on.
	 *
	 * @param folder where the members and the processes of a part have their files
	 */
	private record Target(LocalEnsemble ensemble, Path folder) {

		String connectString() {
			return this.ensemble.connectString();
		}

		/** Where their data are. */
		List<Path> stopMembers() {
			List<Path> data = this.ensemble.memberIds()
				.stream()
				.map((id) -> this.folder.resolve("member-" + id))
				.toList();
			this.ensemble.close();
			return data;
		}

	}

	@FunctionalInterface
	private interface Part {

		void measure(Target target, Report report) throws Exception;

	}

}
