package io.roster.discovery.balance;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

import io.roster.discovery.balance.Simulation.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Four instances and one caller, in simulated time. The last instance is special.
 */
class SickInstanceTests {

	private static final int TWO_MINUTES = 120;

	@ParameterizedTest
	@CsvSource({ "1, 0.2, 50, 1, 0.005", "1, 1, 50, 1, 0.005", "1, 0.2, 2, 1, 0.06", "0.5, 0.2, 50, 1, 0.01",
			"0.1, 0.2, 50, 1, 0.015", "1, 0.2, 50, 33, 0.003" })
	void fewRequestsFailAtASickInstance(double part, double latency, double rate, int others, double most) {
		play(others, latency, (service) -> {
			last(service).fails(part);
			assertThat(service.run(TWO_MINUTES, rate).failedPart()).isLessThan(most);
		});
	}

	@ParameterizedTest
	@ValueSource(doubles = { 2, 50, 300, 500, 900, 5_000 })
	@Tag("slow")
	void aLightInstanceGetsItsShareAtEveryLoad(double rate) {
		play(33, 0.2,
				(service) -> assertThat(service.run(5_000 / rate, rate).share(last(service))).isBetween(0.006, 0.015));
	}

	@Test
	void aSlowInstanceGetsLessAlsoBesideALightOne() {
		play(33, 0.2, (service) -> {
			service.servers.get(0).latency = 4;
			assertThat(service.run(TWO_MINUTES, 50).share(service.servers.get(0))).isLessThan(0.12);
		});
	}

	@ParameterizedTest
	@ValueSource(doubles = { 0, 0.2 })
	void anInstanceThatHasRecoveredHasItsShareAfterItsNextGoodProbe(double everywhere) {
		play(1, 0.2, (service) -> {
			service.servers.forEach((server) -> server.fails(everywhere));
			last(service).fails(1);
			assertThat(service.run(service.between(100, 200), 20).share(last(service))).isLessThan(0.06);
			last(service).fails(everywhere);
			// A probe that meets a common failure costs another pause.
			service.run((everywhere > 0) ? 121 : 31, 20);
			assertThat(service.run(20, 20).share(last(service))).isBetween(0.18, 0.32);
		});
	}

	@ParameterizedTest
	@CsvSource({ "north north south, 2, 1, 0.07", "north south west, 1, 0.4, 0.07", "north north north, 2, 1, 0.07",
			"north north south south, 2, 0.4, 0.15" })
	void fewRequestsFailIfTheOwnZoneIsMostlySick(String zones, int sick, double part, double most) {
		for (int seed = 0; seed < 3; seed++) {
			Simulation service = calledFromNorth(seed, zones);
			service.servers.subList(0, sick).forEach((server) -> server.fails(part));
			assertThat(service.send(400, 0.02).failedPart()).isLessThan(most);
			assertThat(service.run(TWO_MINUTES, 50).failedPart()).isLessThan(0.03);
			service.servers.forEach((server) -> server.fails(0));
			service.run(35, 50).run(5, 50);
			assertThat(service.servers).allMatch((server) -> "north".equals(server.zone) == (server.requests > 0));
		}
	}

	@ParameterizedTest
	@CsvSource({ "0.01, 0.97", "0.05, 0.75", "0.1, 0.75", "0.5, 0.9", "1, 0.95" })
	void mostRequestsStayInTheOwnZoneIfAllZonesFailAlike(double part, double least) {
		Simulation service = calledFromNorth(1, "north south west");
		service.servers.forEach((server) -> server.fails(part));
		assertThat(service.run(TWO_MINUTES, 50).share(service.servers.get(0))).isGreaterThan(least);
	}

	@Test
	void requestsStayInTheOwnZoneWhileItHasAHealthyInstance() {
		Simulation service = calledFromNorth(1, "north north north south");
		service.servers.subList(0, 2).forEach((server) -> server.fails(1));
		assertThat(service.run(TWO_MINUTES, 50).share(last(service))).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theEjectedInstancesReturnAtOnceIfTheLastOneBreaks(boolean dies) {
		play(1, 0.2, (service) -> {
			service.servers.subList(0, 3).forEach((server) -> server.fails(1));
			assertThat(service.run(60, 50).ejected()).isEqualTo(3);
			service.servers.forEach((server) -> server.fails(0));
			last(service).fails(1);
			last(service).dead = dies;
			assertThat(service.run(10, 50).failedPart()).isLessThan(0.1);
		});
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 5, 8 })
	void aLastInstanceThatFailsUnderTheLoadIsRelieved(int room) {
		play(1, 0.2, (service) -> {
			service.servers.subList(0, 3).forEach((server) -> server.fails(0.4));
			last(service).room = room;
			last(service).overload = AttemptOutcome.FAILED;
			// Round robin fails 30%, and a little more at the small instance.
			assertThat(service.run(TWO_MINUTES, 50).failedPart()).isLessThan(0.38);
		});
	}

	@Test
	void aSickInstanceIsEjectedWithinSecondsAlsoAtFewRequests() {
		play(1, 0.2, (service) -> {
			last(service).fails(1);
			assertThat(service.run(15, 4).ejected()).isOne();
		});
	}

	@Test
	void aSickInstanceIsEjectedBesideDeadOnes() {
		play(1, 0.2, (service) -> {
			last(service).fails(1);
			service.servers.subList(0, 2).forEach((server) -> server.dead = true);
			assertThat(service.run(TWO_MINUTES, 50).failedPart()).isLessThan(0.01);
		});
	}

	@Test
	void aSickInstanceIsUsedWhenMostOthersHaveDied() {
		play(1, 0.2, (service) -> {
			last(service).fails(0.5);
			service.run(5, 50);
			service.servers.subList(0, 3).forEach((server) -> server.dead = true);
			assertThat(service.run(20, 50).share(last(service))).isEqualTo(1);
		});
	}

	@Test
	void whenTheOnlyOtherInstanceFallsSickTheEjectedOneIsTriedAtOnce() {
		Simulation service = new Simulation(1);
		Server first = service.server(1, 0.01);
		Server second = service.server(1, 0.01);
		service.caller(null);
		first.fails(1);
		service.run(60, 50);
		first.fails(0);
		second.fails(1);
		assertThat(service.run(10, 50).failedPart()).isLessThan(0.05);
	}

	@ParameterizedTest
	@ValueSource(doubles = { 1, 0.5 })
	void aPreferredInstanceIsLeftWhileItIsSick(double part) {
		play(1, 0.2, (service) -> {
			service.preferred = (all) -> List.of(last(service));
			last(service).fails(part);
			assertThat(service.run(TWO_MINUTES, 50).failedPart()).isLessThan(0.03);
			last(service).fails(0);
			service.run(31, 50);
			assertThat(service.run(5, 50).share(last(service))).isEqualTo(1);
		});
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void aSickZoneIsLeft(int instances) {
		Simulation service = new Simulation(2);
		for (int i = 0; i < 4; i++) {
			Server server = service.server(1, 0.2);
			server.zone = (i < instances) ? "north" : "south";
			server.fails((i < instances) ? 1 : 0);
		}
		service.caller("north");
		assertThat(service.run(TWO_MINUTES, 50).failedPart()).isLessThan(0.03);
	}

	@ParameterizedTest
	@ValueSource(doubles = { 10, 1_000 })
	@Tag("slow")
	void theShareOfANewInstanceGrowsDuringItsWarmUp(double rate) {
		play(1, 0.05, (service) -> {
			Server added = service.server(1, 0.05);
			added.warmUp = Duration.ofMinutes(1);
			added.registeredAt = service.now;
			assertThat(service.run(15, rate).share(added)).isBetween(0.01, 0.06);
			service.run(10, rate);
			assertThat(service.run(10, rate).share(added)).isBetween(0.07, 0.15);
			service.run(25, rate);
			assertThat(service.run(15, rate).share(added)).isBetween(0.17, 0.23);
		});
	}

	int countSeeds() {
		return 2;
	}

	/** Plays each seed after some healthy seconds or none. */
	private void play(int weightOfOthers, double latency, Consumer<Simulation> situation) {
		for (int seed = 0; seed < countSeeds(); seed++) {
			Simulation service = new Simulation(seed);
			for (int i = 0; i < 4; i++) {
				service.server((i < 3) ? weightOfOthers : 1, latency);
			}
			service.caller(null);
			situation.accept(service.run(10 * (seed % 2), 50));
		}
	}

	private static Simulation calledFromNorth(int seed, String zones) {
		Simulation service = new Simulation(seed);
		for (String zone : zones.split(" ", -1)) {
			service.server(1, 0.01).zone = zone;
		}
		service.caller("north");
		return service;
	}

	private static Server last(Simulation service) {
		return service.servers.get(3);
	}

}
