package io.roster.benchmark;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.InstanceData;
import io.roster.discovery.registration.Registrar;

import org.springframework.boot.convert.DurationStyle;

/**
 * The CPU time and the allocated bytes of a healthy call. The same application runs in
 * each {@link CallSetup}, with the Actuator, warm and in turns. All also call a fixed
 * address, which is the limit, and a control for differences between the JVMs.
 */
final class CallBenchmark {

	private static final int FEW_THREADS = 4;

	private final Duration warmUp = DurationStyle.detectAndParse(System.getProperty("benchmark.call.warm-up", "45s"));

	private final Duration turn = DurationStyle.detectAndParse(System.getProperty("benchmark.call.turn", "1s"));

	private final int rounds = Integer.getInteger("benchmark.call.rounds", 7);

	private final List<CallClient> chosen = CallClient.chosen();

	private final String connectString;

	private final Path folder;

	private final Report report;

	CallBenchmark(String connectString, Path folder, Report report) {
		this.connectString = connectString;
		this.folder = folder;
		this.report = report;
	}

	void run() throws Exception {
		if (!Files.isExecutable(CallBackends.nginxProgram()) || !Files.exists(Path.of("/proc/self/schedstat"))) {
			this.report.row("one healthy call", "not measured: needs Linux and " + CallBackends.nginxProgram(), "", "");
			return;
		}
		try (CallBackends backends = new CallBackends(Collections.max(CallContender.SIZES), this.folder);
				Coordination coordination = Fixtures.connect(this.connectString);
				Registrar registrar = Registrar
					.over(coordination.mirror(RosterProvider.ROOT, MirrorOptions.ownNodes()))) {
			backends.awaitReady();
			CallContender.httpServices(backends).forEach((service, ports) -> register(registrar, service, ports));
			for (int size : CallContender.SIZES) {
				register(registrar, CallContender.grpcService(size), backends.grpcPorts(size));
			}
			for (CallStack stack : this.chosen.stream().map((client) -> client.stack).distinct().toList()) {
				measure(stack, backends);
			}
		}
	}

	private static void register(Registrar registrar, String service, List<Integer> ports) {
		Parallel.forEach(ports.stream().mapToInt(Integer::intValue),
				(port) -> registrar.register(service, InstanceData.at(CallBackends.HOST, port))
					.registered()
					.orTimeout(1, TimeUnit.MINUTES)
					.join());
	}

	private void measure(CallStack stack, CallBackends backends) throws Exception {
		List<CallClient> clients = this.chosen.stream().filter((client) -> client.stack == stack).toList();
		try (CallContender roster = new CallContender(CallSetup.ROSTER, stack, backends, this.connectString);
				CallContender peer = new CallContender(CallSetup.PEER, stack, backends, this.connectString);
				CallContender equipped = new CallContender(CallSetup.EQUIPPED_PEER, stack, backends,
						this.connectString)) {
			List<CallContender> contenders = List.of(roster, peer, equipped);
			for (CallContender contender : contenders) {
				contender.awaitReady();
			}
			check(clients.stream().filter(CallSetup.EQUIPPED_PEER::supports).toList(), contenders);
			warmUp(clients, contenders);
			List<CallRow> rows = rows(clients, FEW_THREADS, CallApplication.MOST_THREADS);
			for (int round = 0; round < this.rounds; round++) {
				runRound(rows, contenders);
			}
			this.report.table(CallRow.HEADING, rows.stream().map(CallRow::cells).toList(), notes());
		}
	}

	private void check(List<CallClient> clients, List<CallContender> contenders) throws Exception {
		List<String> heading = new ArrayList<>(List.of(CallCheck.CALLS + " calls"));
		contenders.forEach((contender) -> heading.add(contender.setup.title));
		List<List<String>> rows = new ArrayList<>();
		for (CallClient client : clients) {
			List<String> cells = new ArrayList<>(List.of(client.title));
			for (CallContender contender : contenders) {
				cells.add(contender.check(client).toString());
			}
			rows.add(cells);
		}
		this.report.table(heading, rows, List.of("One of the two instances refuses connections."));
	}

	private void warmUp(List<CallClient> clients, List<CallContender> contenders) throws Exception {
		// Many threads would starve the compilers, so only the first and the last round
		// have them.
		List<CallRow> rows = rows(clients, 2, 2);
		long end = System.nanoTime() + this.warmUp.multipliedBy((long) contenders.size() * clients.size()).toNanos();
		List<CallRow> crowded = rows(clients, FEW_THREADS, CallApplication.MOST_THREADS);
		runRound(crowded, contenders);
		for (int i = 0; System.nanoTime() - end < 0; i++) {
			rows.get(i % rows.size()).runRound(contenders, this.turn);
		}
		runRound(crowded, contenders);
	}

	private void runRound(List<CallRow> rows, List<CallContender> contenders) throws Exception {
		for (CallRow row : rows) {
			row.runRound(contenders, this.turn);
		}
	}

	private static List<CallRow> rows(List<CallClient> clients, int fewThreads, int manyThreads) {
		List<CallRow> rows = new ArrayList<>();
		for (CallClient client : clients) {
			rows.add(new CallRow(client, CallContender.FIXED, fewThreads));
			rows.add(new CallRow(client, CallContender.SIZES.getFirst(), fewThreads));
			rows.add(new CallRow(client, CallContender.SIZES.getLast(), manyThreads));
		}
		return rows;
	}

	private List<String> notes() {
		return List.of(
				"The caller's CPU time and allocated bytes: the median [lowest to highest] of %s rounds of %s ms, after %s s of warm-up for each client."
					.formatted(this.rounds, this.turn.toMillis(), this.warmUp.toSeconds()),
				"The peer has no Roster. It uses a fixed list with Spring Cloud LoadBalancer, or with gRPC's round_robin.",
				"The equipped peer adds spring-retry, the load balancer's retries and Micrometer statistics, and the gateways' Retry filter.",
				"The compilers' time is not counted. The last column relates it to the counted time, for each contender: it is small in a warm JVM.");
	}

}
