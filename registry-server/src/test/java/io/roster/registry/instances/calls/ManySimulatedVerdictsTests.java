package io.roster.registry.instances.calls;

import org.junit.jupiter.api.Tag;

/** Checks the verdicts in more histories. {@code -Dhistories} sets their number. */
@Tag("slow")
@Tag("variant")
class ManySimulatedVerdictsTests extends SimulatedVerdictsTests {

	@Override
	int histories() {
		return Integer.getInteger("histories", 300);
	}

}
