package io.roster.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.roster.benchmark.LoadProcess.Load;

/**
 * Runs the loads of a process until its rate is steady. The compilers of a service need
 * some minutes, and then the service runs for weeks.
 */
final class WarmUp {

	private static final Duration TURN = Duration.ofMillis(4_500);

	/** The last so many turns are compared with as many turns before them. */
	private static final int TURNS = 3;

	private static final double FASTER = 1.03;

	private final LoadProcess process;

	/** For each turn, the geometric mean of the rates of all loads. */
	private final List<Double> rates = new ArrayList<>();

	private WarmUp(LoadProcess process) {
		this.process = process;
	}

	/**
	 * Lets the processes take turns. A process stops when its rate is steady.
	 * @param shortest the time before which no process stops, because noise can hide a
	 * slow rise
	 * @param longest the time after which no further turn begins
	 * @return how long the warm-up took, and whether all rates are steady
	 */
	static String run(List<LoadProcess> processes, List<Load> loads, Duration shortest, Duration longest)
			throws Exception {
		long start = System.nanoTime();
		List<WarmUp> rising = new ArrayList<>(processes.stream().map(WarmUp::new).toList());
		while (!rising.isEmpty() && System.nanoTime() - start < longest.toNanos()) {
			for (WarmUp each : rising) {
				each.takeTurn(loads.stream().filter(each.process::canRun).toList());
			}
			if (System.nanoTime() - start >= shortest.toNanos()) {
				rising.removeIf(WarmUp::isSteady);
			}
		}
		return Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s, "
				+ (rising.isEmpty() ? "all rates are steady"
						: "still rising: " + rising.stream().map((each) -> each.process.kind()).toList());
	}

	private void takeTurn(List<Load> loads) throws Exception {
		double product = 1;
		for (Load load : loads) {
			this.process.run(load, TURN.dividedBy(loads.size()));
			product *= this.process.tell(load).rate();
		}
		this.process.forget();
		this.rates.add(Math.pow(product, 1.0 / loads.size()));
		System.out.println("Warm-up of " + this.process.kind() + ": " + this.rates.stream().map(Math::round).toList());
	}

	private boolean isSteady() {
		int turns = this.rates.size();
		return turns >= 2 * TURNS && sumBefore(turns) < FASTER * sumBefore(turns - TURNS);
	}

	private double sumBefore(int turn) {
		return this.rates.subList(turn - TURNS, turn).stream().mapToDouble(Double::doubleValue).sum();
	}

}
