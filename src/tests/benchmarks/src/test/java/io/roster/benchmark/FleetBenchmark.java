package io.roster.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

import io.roster.benchmark.Fleet.Usage;
import io.roster.coordination.Coordination;
import io.roster.discovery.InstanceData;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberTiming;

/**
 * What it costs all applications of a fleet, and the ensemble, when one instance joins
 * and leaves, and how long it takes until its last caller knows: in each
 * {@link FleetMode}. The ensemble runs in this process, which does little else.
 */
final class FleetBenchmark {

	private static final Duration WARM_UP = Duration.ofSeconds(2);

	private static final Duration IDLE = Duration.ofSeconds(4);

	private static final Duration LOAD = Duration.ofSeconds(6);

	private static final Duration SETTLED = Duration.ofSeconds(1);

	private final int members;

	private final Report report;

	FleetBenchmark(int members, Report report) {
		this.members = members;
		this.report = report;
	}

	void run(int... sizes) throws Exception {
		for (int applications : sizes) {
			List<Figures> all = new ArrayList<>();
			for (FleetMode mode : FleetMode.values()) {
				all.add(measure(mode, applications));
			}
			report(applications, all);
		}
	}

	/**
	 * Measures how long it takes until the last caller knows a change, in a fleet that is
	 * too large for one machine.
	 * @param applications how many are real
	 * @param simulated how many {@link SimulatedCallers} there are besides
	 */
	void runSimulated(int applications, int simulated) throws Exception {
		measure(FleetMode.BY_SERVICE, applications, simulated, (ensemble, fleet, registrar) -> {
			change(fleet, applications, registrar, WARM_UP);
			Samples changes = change(fleet, applications, registrar, LOAD);
			this.report.row(
					String.format(Locale.ROOT, "%,d applications and %,d simulated ones", applications, simulated),
					FleetMode.BY_SERVICE.toString(), "", "");
			this.report.row(
					"an instance joins or leaves, until the last of its "
							+ fleet.callers(FleetApplications.called(0).get(0)) + " callers knows",
					changes.toString(), "", "");
			return changes;
		});
	}

	private Figures measure(FleetMode mode, int applications) throws Exception {
		return measure(mode, applications, 0,
				(ensemble, fleet, registrar) -> measure(ensemble, fleet, applications, registrar));
	}

	private <T> T measure(FleetMode mode, int applications, int simulated, Measurement<T> measurement)
			throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(this.members, MemberTiming.DEFAULTS);
				Coordination provider = Fixtures.connect(ensemble.connectString());
				Registrar registrar = mode.registrar(provider)) {
			mode.fill(provider.client());
			try (Fleet fleet = new Fleet(ensemble.connectString(), mode, applications, simulated)) {
				return measurement.measure(ensemble, fleet, registrar);
			}
		}
	}

	private static Figures measure(LocalEnsemble ensemble, Fleet fleet, int applications, Registrar registrar)
			throws Exception {
		change(fleet, applications, registrar, WARM_UP);
		fleet.stayQuiet(SETTLED);
		Usage start = fleet.usage();
		fleet.stayQuiet(IDLE);
		Usage idle = fleet.usage().since(start);
		start = fleet.usage();
		Samples changes = change(fleet, applications, registrar, LOAD);
		fleet.stayQuiet(SETTLED);
		Usage load = fleet.usage().since(start).without(idle);
		return new Figures(applications, changes, load, idle, loseLeader(ensemble, fleet));
	}

	/** One instance joins and leaves, again and again. */
	private static Samples change(Fleet fleet, int applications, Registrar registrar, Duration time) throws Exception {
		Samples samples = new Samples();
		long end = System.nanoTime() + time.toNanos();
		for (int round = 0; System.nanoTime() < end; round++) {
			String service = FleetApplications.called(round % applications).get(0);
			long start = System.nanoTime();
			Registration registration = registrar.register(service, InstanceData.at("127.0.0.1", 8790));
			finish(fleet, samples, fleet.awaitChanged(service) - start);
			start = System.nanoTime();
			registration.close();
			finish(fleet, samples, fleet.awaitChanged(service) - start);
		}
		return samples;
	}

	/** Those who do not call the service have as much time again. */
	private static void finish(Fleet fleet, Samples samples, long nanos) throws InterruptedException {
		samples.add(nanos);
		fleet.stayQuiet(Duration.ofNanos(nanos));
	}

	/** How long all applications need until they are up to date again. */
	private static Samples loseLeader(LocalEnsemble ensemble, Fleet fleet) throws InterruptedException {
		Samples back = new Samples();
		if (ensemble.memberIds().size() > 1) {
			int leader = ensemble.leaderId();
			long start = System.nanoTime();
			ensemble.stop(leader);
			back.add(fleet.awaitBack() - start);
		}
		return back;
	}

	private void report(int applications, List<Figures> all) {
		row(String.format(Locale.ROOT, "%,d applications", applications), List.of(FleetMode.values()),
				FleetMode::toString);
		row("an instance joins or leaves, until its last caller knows", all, (each) -> each.changes().toString());
		row("it joins and leaves: CPU time of ZooKeeper", all, (each) -> each.forEachChange(each.load().members()));
		row("CPU time of all applications", all, (each) -> each.forEachChange(each.load().applications()));
		row("bytes to all applications", all,
				(each) -> String.format(Locale.ROOT, "%,.0f", each.load().bytes() / each.pairs()));
		row("an idle application, in a second: CPU time of ZooKeeper", all,
				(each) -> each.forEachSecond(each.idle().members()));
		row("its own CPU time", all, (each) -> each.forEachSecond(each.idle().applications()));
		if (this.members > 1) {
			row("the leader stops, until all applications are up to date", all, (each) -> each.back().toString());
		}
	}

	private <T> void row(String what, List<T> modes, Function<T, String> text) {
		List<String> texts = modes.stream().map(text).toList();
		this.report.row(what, texts.get(0), texts.get(1), texts.get(2));
	}

	@FunctionalInterface
	private interface Measurement<T> {

		T measure(LocalEnsemble ensemble, Fleet fleet, Registrar registrar) throws Exception;

	}

	/**
	 * What was measured in one mode.
	 *
	 * @param changes from the call until the last caller knows
	 * @param load of all changes
	 * @param back after the death of the leader; empty if there is one member
	 */
	private record Figures(int applications, Samples changes, Usage load, Usage idle, Samples back) {

		/** How often an instance joined and left. */
		double pairs() {
			return this.changes.count() / 2.0;
		}

		String forEachChange(double nanos) {
			return String.format(Locale.ROOT, "%.2f ms", nanos / pairs() / 1e6);
		}

		String forEachSecond(double nanos) {
			return String.format(Locale.ROOT, "%.0f µs", nanos / this.applications / (this.idle.at() / 1e9) / 1000);
		}

	}

}
