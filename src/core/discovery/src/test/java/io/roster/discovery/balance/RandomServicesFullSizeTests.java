package io.roster.discovery.balance;

import org.junit.jupiter.api.Tag;

/** Plays all situations. {@code -Dbalance.scale=10} plays ten times as many. */
@Tag("slow")
@Tag("variant")
class RandomServicesFullSizeTests extends RandomServicesTests {

	@Override
	long countSeeds(int situations) {
		return situations * Long.getLong("balance.scale", 1);
	}

}
