package io.roster.discovery.balance;

import java.util.List;
import java.util.function.Predicate;

import io.roster.discovery.balance.History.Fault;
import io.roster.discovery.balance.History.Server;
import io.roster.discovery.balance.Playback.Result;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the balancer with round robin on the same histories.
 * {@code -Dbalance.scale=10} plays ten times as many.
 */
@Tag("slow")
class CombinedFaultsTests {

	private static final int HISTORIES = 300 * Integer.getInteger("balance.scale", 1);

	@Test
	void randomFaultsDoNotFailNoticeablyMoreRequestsThanWithRoundRobin() {
		compareWithRoundRobin(30);
	}

	@Test
	@Tag("variant")
	void randomFaultsDoNotFailNoticeablyMoreRequestsInManyHistories() {
		compareWithRoundRobin(HISTORIES);
	}

	private static void compareWithRoundRobin(int histories) {
		SoftAssertions all = new SoftAssertions();
		for (long seed = 0; seed < histories; seed++) {
			History history = History.random(seed);
			List<Result> roster = Playback.withRoster(history).playAll();
			List<Result> oracle = Playback.withRoundRobin(history, null).playAll();
			double failed = count(oracle, Result::failed);
			all.assertThat(count(roster, Result::failed))
				.as("failures of seed %d: %s", seed, history)
				.isLessThanOrEqualTo(withChance(failed));
			// An error in the body is invisible, and a fast instance may get a third
			// more than its share of the zone.
			if (history.zone != null) {
				oracle = Playback.withRoundRobin(history, history.zone).playAll();
				failed = count(oracle, Result::failed);
			}
			Predicate<Result> bad = (result) -> result.failed() || result.reply().wrong();
			all.assertThat(count(roster, bad))
				.as("bad answers of seed %d: %s", seed, history)
				.isLessThanOrEqualTo(withChance(failed + count(oracle, (result) -> result.reply().wrong()) * 4 / 3));
			all.assertThat(count(roster, (result) -> leftAHealthyHome(history, result)))
				.as("requests in the reserve of seed %d: %s", seed, history)
				.isZero();
		}
		all.assertAll();
	}

	/**
	 * Home is well if one instance never has a fault, and the network has worked for a
	 * while.
	 */
	private static boolean leftAHealthyHome(History history, Result result) {
		if (!history.reserve.contains(result.server()) || result.request().everywhere() != null) {
			return false;
		}
		double begun = result.request().at();
		boolean nearOutage = history.outages.stream()
			.anyMatch((outage) -> result.at() >= outage.from() && begun < outage.until() + 2 * History.CONNECT_TIMEOUT);
		long troubled = history.home.stream().filter((server) -> server.fault != Fault.NONE).count();
		// Four broken instances can use up the attempts of a request.
		return !nearOutage && troubled < Math.min(4, history.home.size());
	}

	@ParameterizedTest
	@ValueSource(doubles = { 2, 8, 100 })
	void aShortOutageDoesNotHandTheRequestsToASickInstance(double rate) {
		for (long seed = 0; seed < 20; seed++) {
			History history = new History(seed, 4);
			history.home.get(0).fault = Fault.SICK;
			history.outages.add(new History.Interval(20.0 + seed, 23.0 + seed));
			history.addRequests(rate, 0, 0);
			List<Result> results = Playback.withRoster(history).playAll();
			assertThat(failedPart(results, new History.Interval(23.0 + seed, 33.0 + seed))).isLessThanOrEqualTo(0.25);
			assertThat(failedPart(results, new History.Interval(33.0 + seed, 120))).isLessThan(0.05);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 60 })
	void aRequestThatEachInstanceDropsAffectsNoOtherRequest(int instances) {
		for (long seed = 0; seed < 20; seed++) {
			History history = new History(seed, instances);
			history.reserve.add(new Server("reserve"));
			history.latency = (seed % 2 == 0) ? 0.002 : 2.4;
			history.addRequests(6, 0, 0);
			history.requests.add(new History.Request(30, true, null, AttemptOutcome.DROPPED, 0));
			assertThat(Playback.withRoster(history).playAll()).noneMatch((result) -> leftAHealthyHome(history, result));
		}
	}

	@Test
	void aUserWhoseRequestsFailEverywhereMovesNoSession() {
		History history = new History(1, 3);
		history.addRequests(3, 0.9, 0);
		for (int reload = 0; reload < 200; reload++) {
			history.requests
				.add(new History.Request(10 + reload * 0.2, true, history.home.get(0), AttemptOutcome.FAILED, 0));
		}
		assertThat(Playback.withRoster(history).playAll()).filteredOn((result) -> result.request().session() != null)
			.allMatch((result) -> result.server().equals(result.request().session()));
	}

	@Test
	void sessionsLeaveAnInstanceThatAlsoFailsNewUsers() {
		History history = new History(1, 3);
		history.home.get(0).fault = Fault.SICK;
		history.addRequests(30, 0.9, 0);
		assertThat(failedPart(Playback.withRoster(history).playAll(), new History.Interval(20, 120))).isLessThan(0.01);
	}

	@ParameterizedTest
	@ValueSource(doubles = { 2, 5, 10, 20, 50, 500 })
	void aFastInstanceGetsLittleMoreThanItsShareAndASlowOneLess(double rate) {
		assertThat(shareOfFour(Fault.FAST_AND_WRONG, rate)).isBetween(0.24, 0.30);
		assertThat(shareOfFour(Fault.SLOW, rate)).isLessThan(0.2);
	}

	@ParameterizedTest
	@CsvSource({ "SICK, 3, 4, 0.1", "SICK, 2, 3, 0.1", "FROZEN, 2, 3, 0.15", "FROZEN, 1, 2, 0.1" })
	void badInstancesDoNotHideEachOther(Fault fault, int bad, int instances, double mostFailed) {
		History history = new History(1, instances);
		history.home.subList(0, bad).forEach((server) -> server.fault = fault);
		history.addRequests(8, 0, 0);
		assertThat(failedPart(Playback.withRoster(history).playAll(), new History.Interval(7, 20)))
			.isLessThan(mostFailed);
	}

	private static double shareOfFour(Fault fault, double rate) {
		History history = new History(1, 4);
		Server special = history.home.get(0);
		special.fault = fault;
		history.addRequests(rate, 0, 0);
		return count(Playback.withRoster(history).playAll(), (result) -> result.server().equals(special))
				/ history.requests.size();
	}

	private static double failedPart(List<Result> results, History.Interval time) {
		List<Result> begun = results.stream().filter((result) -> time.contains(result.request().at())).toList();
		return count(begun, Result::failed) / begun.size();
	}

	private static double count(List<Result> results, Predicate<Result> kind) {
		return (double) results.stream().filter(kind).count();
	}

	/** Adds four standard deviations, and a little for rare events. */
	private static double withChance(double count) {
		return count + 4 * Math.sqrt(count) + 3;
	}

}
