package io.roster.discovery.balance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Zones, weights and suspects.
 */
class PreferenceTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1_000);

	private final Random random = new Random(11);

	private final List<String> told = new ArrayList<>();

	private final LeastRequests<Candidate> balancer = new LeastRequests<>(Function.identity(), "North",
			new EjectionListener<Candidate>() {

				@Override
				public void ejected(Candidate instance, Ejection ejection) {
					PreferenceTests.this.told
						.add(instance.identity() + " " + ejection.pauses() + " " + ejection.remaining());
				}

				@Override
				public void readmitted(Candidate instance, String reason) {
					PreferenceTests.this.told.add(instance.identity() + " is back");
				}

			}, this.nanos::get, this.random::nextLong);

	@Test
	void theOwnZoneGetsAllRequestsWhileItHasAUsableInstance() {
		Candidate one = in("north", "one");
		Candidate other = in("NORTH", "other");
		Candidate far = in("south", "far");
		List<Candidate> instances = List.of(one, other, far, Candidate.of("nowhere"));
		assertThat(counts(100, instances)).isEqualTo(Map.of("one", 50, "other", 50));
		refuse(one);
		assertThat(counts(100, instances)).isEqualTo(Map.of("other", 100));
		refuse(other);
		assertThat(counts(100, instances)).isEqualTo(Map.of("far", 50, "nowhere", 50));
	}

	@Test
	void theOwnZoneGetsAllRequestsAgainAfterASuccessfulProbe() {
		Candidate near = in("north", "near");
		List<Candidate> instances = List.of(near, in("south", "far"));
		counts(10, instances);
		refuse(near);
		pass(SECOND);
		assertThat(counts(10, instances)).isEqualTo(Map.of("near", 1, "far", 9));
		this.balancer.begin(near, Routing.BALANCED).end(AttemptOutcome.ANSWERED);
		assertThat(counts(10, instances)).isEqualTo(Map.of("near", 10));
	}

	@Test
	void aLargeListPrefersTheZoneToo() {
		List<Candidate> instances = new ArrayList<>();
		IntStream.range(0, 100).forEach((i) -> instances.add(in((i % 2 == 0) ? "north" : "south", i)));
		List<Candidate> fixed = List.copyOf(instances);
		assertThat(counts(1_000, fixed).keySet()).hasSize(50)
			.allSatisfy((name) -> assertThat(Integer.parseInt(name)).isEven());
		IntStream.range(0, 100).filter((i) -> i % 2 == 0).forEach((i) -> refuse(fixed.get(i)));
		assertThat(counts(1_000, fixed).keySet()).hasSize(50)
			.allSatisfy((name) -> assertThat(Integer.parseInt(name)).isOdd());
	}

	@Test
	void requestsAreSharedByWeight() {
		List<Candidate> instances = List.of(weighing(1, "a"), weighing(2, "b"), weighing(7, "c"));
		assertThat(counts(1_000, instances)).isEqualTo(Map.of("a", 100, "b", 200, "c", 700));
	}

	@Test
	void requestsInFlightAreSharedByWeight() {
		List<Candidate> instances = List.of(weighing(1, "a"), weighing(3, "b"));
		IntStream.range(0, 400)
			.forEach(
					(i) -> this.balancer.begin(Choices.next(this.balancer, instances).orElseThrow(), Routing.BALANCED));
		assertThat(this.balancer.inFlight(instances.get(0))).isEqualTo(100);
		assertThat(this.balancer.inFlight(instances.get(1))).isEqualTo(300);
	}

	@Test
	void requestsAreSharedByWeightInALargeList() {
		List<Candidate> instances = IntStream.range(0, 200).mapToObj((i) -> weighing((i < 10) ? 19 : 1, i)).toList();
		List<Candidate> fixed = List.copyOf(instances);
		IntStream.range(0, 38_000)
			.forEach((i) -> this.balancer.begin(Choices.next(this.balancer, fixed).orElseThrow(), Routing.BALANCED));
		// 100 for each unit of weight on the average, of 380 units
		assertThat(fixed).allSatisfy(
				(instance) -> assertThat(this.balancer.inFlight(instance) / instance.weight()).as("%s", instance)
					.isBetween(75, 125));
	}

	@Test
	void weightZeroGetsNothingUnlessNoOtherIsUsable() {
		Candidate some = weighing(1, "some");
		List<Candidate> instances = List.of(weighing(0, "none"), some);
		assertThat(counts(100, instances)).isEqualTo(Map.of("some", 100));
		refuse(some);
		assertThat(counts(100, instances)).isEqualTo(Map.of("none", 100));
		assertThat(counts(100, List.of(weighing(0, "none"), weighing(0, "neither")))).hasSize(2);
	}

	@Test
	void aRepeatedInstanceIsWeightedByItsNumberOfOccurrences() {
		Candidate heavy = weighing(3, "heavy");
		List<Candidate> repeated = List.of(heavy, heavy, weighing(1, "light"), heavy);
		assertThat(counts(400, repeated)).isEqualTo(Map.of("heavy", 300, "light", 100));
	}

	@Test
	void aWeightChangeFloodsNoInstance() {
		counts(1_000, List.of(weighing(1, "a"), weighing(1, "b"), weighing(0, "c")));
		List<Candidate> after = List.of(weighing(1, "a"), weighing(8, "b"), weighing(1, "c"));
		assertThat(counts(1_000, after)).isEqualTo(Map.of("a", 100, "b", 800, "c", 100));
	}

	/** The caller sends so few requests that no turn comes during the warm-up. */
	@ParameterizedTest
	@ValueSource(ints = { 4, 40 })
	void aNewInstanceHasItsFullShareWhenItsWarmUpEnds(int size) {
		List<Candidate> old = IntStream.range(1, size).mapToObj(Candidate::of).toList();
		int received = 0;
		for (int start = 0; start < 40; start++) {
			counts(size, old);
			String name = "new-" + start;
			List<Candidate> all = new ArrayList<>(old);
			all.add(new Candidate(name, null, 1, false, Duration.ofMinutes(1), Duration.ZERO));
			counts(1, all);
			pass(Duration.ofMinutes(1));
			received += counts(10 * size, all).getOrDefault(name, 0);
		}
		assertThat(received / 40.0).isBetween(7.0, 11.0);
	}

	@Test
	void anInstanceThatWasAwayIsNotFloodedWhenItComesBack() {
		List<Candidate> both = List.of(Candidate.of("a"), Candidate.of("b"));
		counts(10, both);
		counts(1_000, List.of(Candidate.of("a")));
		pass(Duration.ofSeconds(20));
		assertThat(counts(100, both).get("b")).isBetween(50, 52);
	}

	@Test
	void aSuspectGetsNothingBesideARegisteredInstance() {
		assertThat(counts(10, List.of(new Candidate("a", null, 1, true), Candidate.of("b")))).containsOnlyKeys("b");
	}

	@Test
	void aSuspectIsTriedWhenNothingElseIsLeft() {
		Candidate suspect = new Candidate("a", null, 1, true);
		counts(1, List.of(suspect));
		refuse(suspect);
		assertThat(counts(10, List.of(suspect))).isEqualTo(Map.of("a", 10));
	}

	@Test
	void aSuspectIsTriedOnceMoreWhenAnotherInstanceHasComeBack() {
		Candidate suspect = new Candidate("a", null, 1, true);
		Candidate other = new Candidate("b", null, 1, true);
		List<Candidate> instances = List.of(suspect, other);
		counts(2, instances);
		refuse(suspect);
		refuse(other);
		this.balancer.begin(other, Routing.BALANCED).end(AttemptOutcome.ANSWERED);
		assertThat(counts(10, instances)).isEqualTo(Map.of("a", 1, "b", 9));
	}

	/** Each try may cost a request the connect timeout. */
	@Test
	void theOnlyInstanceOfTheOwnZoneIsTriedLessAndLessWhileItIsDead() {
		List<Candidate> instances = new ArrayList<>();
		IntStream.range(0, 10).forEach((i) -> instances.add(in((i < 1) ? "north" : "south", i)));
		int tries = 0;
		for (int i = 0; i < 600; i++) {
			pass(Duration.ofMillis(100));
			Candidate chosen = Choices.next(this.balancer, instances).orElseThrow();
			if (chosen.equals(instances.get(0))) {
				tries++;
				this.balancer.begin(chosen, Routing.BALANCED).end(AttemptOutcome.REFUSED);
			}
			else {
				this.balancer.begin(chosen, Routing.BALANCED).end(AttemptOutcome.ANSWERED);
			}
		}
		assertThat(tries).isBetween(2, 7);
	}

	@Test
	void afterAnOutageOfAllRequestsAreSharedByWeightAgain() {
		List<Candidate> instances = List.of(weighing(1, "a"), weighing(4, "b"));
		for (int i = 0; i < 1_000; i++) {
			pass(Duration.ofMillis(1));
			refuse(Choices.next(this.balancer, instances).orElseThrow());
		}
		instances.forEach((instance) -> this.balancer.begin(instance, Routing.BALANCED).end(AttemptOutcome.ANSWERED));
		assertThat(counts(100, instances)).isEqualTo(Map.of("a", 20, "b", 80));
	}

	@Test
	void aRequestTriesEachInstanceOnceIfAllAreEjected() {
		List<Candidate> instances = IntStream.range(0, 10).mapToObj(Candidate::of).toList();
		List<Candidate> fixed = List.copyOf(instances);
		counts(37, fixed);
		fixed.forEach(this::refuse);
		for (int i = 0; i < 3; i++) {
			List<Candidate> tried = new ArrayList<>();
			Attempts attempts = new Attempts(10, true);
			for (int attempt = 0; attempt < 10; attempt++) {
				pass(Duration.ofMillis(1));
				Candidate next = this.balancer.choose(fixed, fixed, attempts, null).orElseThrow();
				this.balancer.begin(next, Routing.BALANCED).end(AttemptOutcome.REFUSED);
				attempts.retryAfter(AttemptOutcome.REFUSED, 0);
				tried.add(next);
			}
			assertThat(tried).doesNotHaveDuplicates();
		}
	}

	@Test
	void anEjectionReportsItsRemainingTime() {
		Candidate dead = Candidate.of("dead");
		counts(1, List.of(dead));
		assertThat(this.balancer.ejection(dead)).isEmpty();
		refuse(dead);
		pass(Duration.ofMillis(400));
		assertThat(this.balancer.ejection(dead).map(Ejection::remaining)).contains(Duration.ofMillis(600));
		pass(Duration.ofMillis(600));
		assertThat(this.balancer.ejection(dead).map(Ejection::remaining)).contains(Duration.ZERO);
		assertThat(this.balancer.ejection(Candidate.of("stranger"))).isEmpty();
	}

	@Test
	void theListenerIsNotifiedOnceOfEachPauseAndReadmission() {
		Candidate dead = Candidate.of("dead");
		counts(2, List.of(dead, Candidate.of("alive")));
		refuse(dead);
		refuse(dead);
		pass(SECOND);
		this.balancer.begin(Candidate.of("alive"), Routing.BALANCED).end(AttemptOutcome.ANSWERED);
		refuse(dead);
		this.balancer.begin(dead, Routing.BALANCED).end(AttemptOutcome.ANSWERED);
		this.balancer.begin(dead, Routing.BALANCED).end(AttemptOutcome.ANSWERED);
		assertThat(this.told).containsExactly("dead 1 PT1S", "dead 2 PT2S", "dead is back");
	}

	@Test
	void aNegativeWeightIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> weighing(-1, "a")).withMessageContaining("-1");
	}

	private void refuse(Candidate instance) {
		this.balancer.begin(instance, Routing.BALANCED).end(AttemptOutcome.REFUSED);
	}

	private Map<String, Integer> counts(int requests, List<Candidate> instances) {
		Map<String, Integer> counts = new TreeMap<>();
		for (int i = 0; i < requests; i++) {
			counts.merge(Choices.next(this.balancer, instances).orElseThrow().identity().toString(), 1, Integer::sum);
		}
		return counts;
	}

	private void pass(Duration time) {
		this.nanos.addAndGet(time.toNanos());
	}

	private static Candidate in(String zone, Object identity) {
		return new Candidate(identity, zone, 1, false);
	}

	private static Candidate weighing(int weight, Object identity) {
		return new Candidate(identity, null, weight, false);
	}

}
