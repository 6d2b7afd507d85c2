package io.roster.registry.instances.registration;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Plays many random histories: no registration is lost, doubled or back from the dead,
 * and no operator's word is lost. For more of them:
 * {@code -Dsimulation.histories=100000}; for one again: {@code -Dsimulation.seed=}.
 */
@Tag("slow")
class RegistrationSimulationTests {

	private static final int HISTORIES = Integer.getInteger("simulation.histories", 300);

	private static final long SEED = Long.getLong("simulation.seed", 1);

	@Test
	void randomHistoriesKeepAllInvariants() {
		for (long seed = SEED; seed < SEED + Math.min(HISTORIES, 60); seed++) {
			play(seed);
		}
	}

	@Test
	@Tag("variant")
	void manyRandomHistoriesKeepAllInvariants() {
		for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
			play(seed);
		}
	}

	private static void play(long seed) {
		try {
			new RegistrationHistory(seed, null).play();
		}
		catch (AssertionError | RuntimeException ex) {
			List<String> story = new ArrayList<>();
			assertThatThrownBy(() -> new RegistrationHistory(seed, story).play());
			throw new AssertionError("History %d: %s%n%s".formatted(seed, ex.getMessage(), String.join("\n", story)),
					ex);
		}
	}

}
