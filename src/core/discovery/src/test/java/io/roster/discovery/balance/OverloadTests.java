package io.roster.discovery.balance;

import io.roster.discovery.balance.Simulation.Server;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A half-finished rollout: two thirds of the instances have a bug, and the others cannot
 * serve all requests. Each instance serves 100 requests a second.
 */
class OverloadTests {

	@ParameterizedTest
	@EnumSource
	void aPartlyFailingMajorityHarmsFewerRequestsThanWithRoundRobin(Overload overload) {
		for (int seed = 0; seed < 5; seed++) {
			// Round robin fails 20%.
			assertThat(rollout(seed, 3, 0.3, overload).run(120, 180).harmedPart()).isLessThan(0.18);
			assertThat(rollout(seed, 6, 0.3, overload).run(120, 270).harmedPart()).isLessThan(0.18);
		}
	}

	@ParameterizedTest
	@EnumSource
	void aBrokenMajorityIsEjected(Overload overload) {
		for (int seed = 0; seed < 5; seed++) {
			assertThat(rollout(seed, 3, 1, overload).run(120, 60).harmedPart()).isLessThan(0.01);
			assertThat(rollout(seed, 3, 0.95, overload).run(120, 60).harmedPart()).isLessThan(0.02);
		}
	}

	private static Simulation rollout(int seed, int instances, double failingPart, Overload overload) {
		Simulation service = new Simulation(seed);
		for (int i = 0; i < instances; i++) {
			Server server = service.server(1, 0.1);
			server.capacity = 100;
			server.fails((i % 3 == 0) ? 0 : failingPart);
			if (overload == Overload.ANSWERS_429) {
				server.room = 30;
			}
		}
		service.timeout = (overload == Overload.EXCEEDS_THE_TIMEOUT) ? 2 : 30;
		service.caller(null);
		return service;
	}

	enum Overload {

		LETS_REQUESTS_WAIT, ANSWERS_429, EXCEEDS_THE_TIMEOUT

	}

}
