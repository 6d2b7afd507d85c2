package io.roster.locks.spring.withlock.task;

import java.util.ArrayList;
import java.util.List;

import io.roster.locks.spring.withlock.task.Simulation.Trace;
import io.roster.locks.spring.withlock.task.SkippedOccurrences.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Properties of occurrences among hangs, slow claims, outages, busy locks and kills. */
class OccurrenceTests {

	private static final int SEEDS = 200;

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aClaimedOccurrenceRunsAtMostOnceNeverAfterALaterOneAndIsRecorded(boolean isSingleThreaded) {
		List<Trace> all = new ArrayList<>();
		for (int seed = 0; seed < SEEDS; seed++) {
			Simulation simulation = new Simulation(seed, true);
			simulation.run(1 + seed % 3, isSingleThreaded);
			for (Trace trace : simulation.traces) {
				String occurrence = "seed " + seed + ", due " + trace.due;
				int results = trace.runs + trace.skips.size();
				int expected = trace.isClaimed ? 1 : 0;
				assertThat(trace.hasStartedAfterLaterOne).as(occurrence).isFalse();
				// Only the lock service can record what a killed process has left open.
				assertThat(results).as(occurrence).isBetween(trace.isKilled() ? 0 : expected, expected);
			}
			all.addAll(simulation.traces);
		}
		assertThat(all.stream().flatMap((trace) -> trace.skips.stream()).distinct()).contains(Reason.BUSY, Reason.LATE);
		assertThat(all.stream().filter((trace) -> trace.runs == 1 && trace.startDelay > 1_000).count()).isPositive();
	}

	@Test
	void anOccurrenceThatMerelyStartsLateBehindAnotherTaskRuns() {
		long longestDelay = 0;
		for (int seed = 0; seed < SEEDS; seed++) {
			Simulation simulation = new Simulation(seed, false);
			simulation.run(1, true);
			for (Trace trace : simulation.traces) {
				assertThat(trace.runs).as("seed %d, due %d", seed, trace.due).isOne();
				longestDelay = Math.max(longestDelay, trace.startDelay);
			}
		}
		assertThat(longestDelay).isGreaterThan(2 * Simulation.PERIOD);
	}

}
