package io.roster.discovery.balance;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

import io.roster.discovery.balance.Simulation.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * The promise of the load balancer in seeded situations: it is never worse than weighted
 * round robin. This class plays a tenth of the situations, and
 * {@link RandomServicesFullSizeTests} plays all.
 */
@Tag("slow")
class RandomServicesTests {

	long countSeeds(int situations) {
		return situations / 10;
	}

	@Test
	void noMoreRequestsFailThanByWeightedRoundRobin() {
		double[] failed = new double[2];
		play(2_000, (seed) -> {
			Simulation service = service(seed, true);
			double rate = service.between(0.5, 5_000);
			double time = service.between(200, (seed % 100 == 0) ? 100_000 : 4_000) / rate;
			double troubled = service.between(0.02, 1);
			double everywhere = service.random.nextInt(3) == 0 ? service.between(0.001, 0.5) : 0;
			service.servers.forEach((server) -> server.fails(everywhere));
			service.servers.stream()
				.filter((server) -> service.random.nextDouble() < troubled)
				.forEach((server) -> trouble(service, server, time));
			// No balancer can know of a failure before its answer is there.
			for (Server server : service.servers) {
				server.latency = Math.min(server.latency, time / 20);
				server.timeToFail = Math.min(server.timeToFail, time / 20);
			}
			service.run(time, rate);
			// A caller prefers its zone until it has seen three failures there.
			int costOfZones = (service.servers.get(0).zone != null) ? 3 : 0;
			assertThat((double) service.failed).as("seed %d: %s, %.1f a second", seed, service, rate)
				.isLessThanOrEqualTo(service.failedByRoundRobin + chance(service.failedByRoundRobin) + costOfZones);
			failed[0] += service.failed;
			failed[1] += service.failedByRoundRobin;
		});
		assertThat(failed[0]).as("all situations together").isLessThan(0.9 * failed[1]);
	}

	private static void trouble(Simulation service, Server server, double time) {
		double part = service.random.nextBoolean() ? 1 : service.between(0.01, 1);
		double from = service.random.nextDouble(-time, time);
		double until = from + service.random.nextDouble(2 * time);
		double period = service.between(0.5, 120);
		if (service.random.nextInt(4) == 0) {
			server.timeToFail = service.between(0.01, 5);
		}
		switch (service.random.nextInt(7)) {
			case 0 -> server.latency *= service.between(2, 50);
			case 1 -> server.latency /= service.between(2, 50);
			case 2 -> server.fails(part);
			case 3 -> server.failure = (now) -> (now > from && now < until) ? part : 0;
			case 4 -> server.failure = (now) -> ((now - from + time) % period < period / 2) ? part : 0;
			case 5 -> server.dead = service.servers.stream().filter((each) -> each.dead).count() < Math.min(3,
					service.servers.size() - 1);
			default -> {
				server.latency /= service.between(2, 50);
				server.fails(part);
			}
		}
	}

	@Test
	void aHealthyServiceIsBalancedByItsWeights() {
		play(500, (seed) -> {
			Simulation service = service(seed, false);
			double rate = service.between(0.5, 5_000);
			assertBalanced(service.run(3_000 / rate, rate), seed, 0.25);
		});
	}

	@Test
	void ifAllInstancesFailAlikeTheLoadStaysEven() {
		play(300, (seed) -> {
			Simulation service = service(seed, false);
			double rate = service.between(0.5, 5_000);
			double part = service.random.nextInt(4) == 0 ? 1 : service.between(0.01, 1);
			service.run(500 / rate, rate);
			service.servers.forEach((server) -> server.fails(part));
			assertBalanced(service.run(3_000 / rate, rate), seed, 0.25);
			assertThat(service.ejectionsForFailures).as("ejections of seed %d: %s", seed, service).isZero();
		});
	}

	@Test
	void aRouteThatAlwaysFailsEjectsNoInstance() {
		play(300, (seed) -> {
			Simulation service = service(seed, false);
			int burst = (int) service.between(1, 200);
			int period = service.random.nextBoolean() ? burst * service.servers.size()
					: burst + (int) service.between(1, 200);
			boolean withIds = seed % 3 == 0;
			service.routes = (number) -> (number % period < burst) ? Simulation.BROKEN_ROUTE
					: (withIds ? 1 + (int) number : 1);
			if (seed % 2 == 0) {
				// The sessions are sticky, and one of them calls the route.
				service.sticky = true;
				service.preferred = (all) -> List
					.of(all.get(((service.requests - 1) % period < burst) ? 0 : service.random.nextInt(all.size())));
			}
			double rate = service.between(0.5, 5_000);
			service.run(2_000 / rate, rate);
			assertThat(service.ejectionsForFailures).as("ejections of seed %d: %s", seed, service).isZero();
		});
	}

	/** Plays all seeds, and reports all that fail. */
	private void play(int situations, LongConsumer situation) {
		List<AssertionError> failures = new ArrayList<>();
		for (long seed = 0; seed < countSeeds(situations); seed++) {
			try {
				situation.accept(seed);
			}
			catch (AssertionError ex) {
				failures.add(ex);
			}
		}
		assertThat(failures.stream().map(AssertionError::getMessage)).isEmpty();
	}

	private static Simulation service(long seed, boolean mayHaveZones) {
		Simulation service = new Simulation(seed);
		boolean weighted = service.random.nextInt(3) == 0;
		boolean zones = mayHaveZones && service.random.nextInt(4) == 0;
		double latency = service.between(0.002, 2);
		for (int i = (int) service.between(2, 201); i > 0; i--) {
			Server server = service.server(weighted ? (int) service.between(1, 50) : 1, latency);
			server.zone = zones ? "zone" + i % 3 : null;
		}
		for (int i = service.random.nextBoolean() ? 1 : (int) service.between(1, 101); i > 0; i--) {
			service.caller(zones ? "zone" + i % 3 : null);
		}
		return service;
	}

	private static void assertBalanced(Simulation service, long seed, double tolerance) {
		double weights = service.servers.stream().mapToInt((server) -> server.weight).sum();
		for (Server server : service.servers) {
			double share = service.requests * server.weight / weights;
			assertThat((double) server.requests)
				.as("seed %d: %s, weight %d of %.0f", seed, service, server.weight, weights)
				.isCloseTo(share, within(tolerance * share + chance(share)));
		}
	}

	/**
	 * Four standard deviations of a count with this mean, and a little for rare events.
	 */
	private static double chance(double mean) {
		return 4 * Math.sqrt(mean) + 3;
	}

}
