package io.roster.demo.consumer;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TallyTests {

	@Test
	void aFullTallyCountsOnlyNewInstancesAsOthers() {
		Tally tally = new Tally();
		for (int i = 0; i < 1_003; i++) {
			tally.recordSuccess("bikesvc" + i);
		}
		tally.recordSuccess("bikesvc0");
		assertThat(tally.served()).containsEntry("bikesvc0", 2L).containsEntry("others", 3L);
	}

}
