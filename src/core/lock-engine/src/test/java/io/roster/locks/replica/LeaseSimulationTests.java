package io.roster.locks.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Plays many histories. {@code -Dsimulation.histories} says how many, and
 * {@code -Dsimulation.seed} with which one to begin.
 */
class LeaseSimulationTests {

	private static final int HISTORIES = Integer.getInteger("simulation.histories", 250);

	private static final int QUICK_HISTORIES = 50;

	private static final long FIRST = Long.getLong("simulation.seed", 0);

	/** Each fault is found in far fewer. */
	private static final int WITH_A_FAULT = 3_000;

	/** A rare fault shows in one of some 2,000 histories, and soon after this one. */
	private static final long FIRST_WITH_A_FAULT = 3_000;

	/** The rarest fault shows in one of some 5,000 histories, and soon after this one. */
	private static final long FIRST_WITH_HAND_OVER_AT_EXPIRY = 9_000;

	@Test
	void mutualExclusionHoldsDespiteLagsAndCrashes() {
		play(FIRST, FIRST + QUICK_HISTORIES);
	}

	@Test
	@Tag("slow")
	void mutualExclusionHoldsInManyHistories() {
		play(FIRST, FIRST + HISTORIES);
	}

	private static void play(long firstSeed, long endSeed) {
		long grants = LongStream.range(firstSeed, endSeed).map(LeaseSimulationTests::run).sum();
		assertThat(grants).isGreaterThan(endSeed - firstSeed);
	}

	private static int run(long seed) {
		try {
			return new Simulation(seed, Fault.NONE, null).run();
		}
		catch (AssertionError | RuntimeException ex) {
			throw new AssertionError("The history of seed %d breaks a rule:%n%s".formatted(seed, storyOf(seed)), ex);
		}
	}

	/** Plays a history again, and returns its events up to the failure. */
	private static String storyOf(long seed) {
		List<String> story = new ArrayList<>();
		Throwable failure = catchThrowable(() -> new Simulation(seed, Fault.NONE, story).run());
		story.add(String.valueOf(failure));
		return String.join("\n", story);
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
	@Tag("slow")
	void simulationDetectsAnInjectedFault(Fault fault) {
		long first = (fault == Fault.HAND_OVER_AT_EXPIRY) ? FIRST_WITH_HAND_OVER_AT_EXPIRY : FIRST_WITH_A_FAULT;
		boolean isFound = LongStream.range(first, first + WITH_A_FAULT).anyMatch((seed) -> breaksARule(seed, fault));
		assertThat(isFound).isTrue();
	}

	/** Only a failed assertion detects a fault. Any other exception fails the test. */
	private static boolean breaksARule(long seed, Fault fault) {
		try {
			new Simulation(seed, fault, null).run();
			return false;
		}
		catch (AssertionError ex) {
			return true;
		}
	}

}
