package io.roster.discovery.balance;

import org.junit.jupiter.api.Tag;

/** Plays the situations with more seeds. */
@Tag("slow")
@Tag("variant")
class SickInstanceFullSizeTests extends SickInstanceTests {

	@Override
	int countSeeds() {
		return 10;
	}

}
