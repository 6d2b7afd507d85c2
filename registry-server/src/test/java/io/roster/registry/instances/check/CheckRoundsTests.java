package io.roster.registry.instances.check;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CheckRoundsTests {

	@Test
	void goneInstancesLeaveMostThreadsToOthers() {
		Duration call = Duration.ofSeconds(10);
		Duration round = call.plus(CheckRounds.computeBackoff(Duration.ofHours(1)));
		assertThat(1_000 * call.toMillis() / round.toMillis()).isLessThan(50);
	}

	@Test
	void theBackoffIsShortAfterAShortFailure() {
		assertThat(CheckRounds.computeBackoff(Duration.ofMinutes(1))).isLessThanOrEqualTo(Duration.ofSeconds(15));
	}

}
