package io.roster.discovery.balance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LeastRequestsTests {

	private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1_000);

	private final Random random = new Random(7);

	private final LeastRequests<String> balancer = new LeastRequests<>(Candidate::of, null, (instance, ejection) -> {
	}, this.nanos::get, this.random::nextLong);

	@Test
	void anEmptyListYieldsNoInstance() {
		assertThat(Choices.next(this.balancer, List.of())).isEmpty();
	}

	@Test
	void requestsOneAfterTheOtherAreSharedEvenly() {
		assertThat(counts(300, List.of("a", "b", "c"))).isEqualTo(Map.of("a", 100, "b", 100, "c", 100));
	}

	@Test
	void aBusyInstanceGetsLessAndAnIdleOneAThirdMoreAtMost() {
		List<String> instances = List.of("busy", "idle");
		counts(100, instances);
		Call first = this.balancer.begin("busy", Routing.BALANCED);
		Call second = this.balancer.begin("busy", Routing.BALANCED);
		assertThat(counts(3_000, instances).get("idle")).isBetween(1_990, 2_010);
		first.end(AttemptOutcome.ANSWERED);
		second.end(AttemptOutcome.ANSWERED);
		assertThat(counts(50, instances).get("busy")).as("it is not flooded").isBetween(24, 26);
	}

	@Test
	void aRequestThatHangsKeepsOthersAwayForHalfAMinuteAtMost() {
		List<String> instances = List.of("a", "b");
		counts(2, instances);
		Call hung = this.balancer.begin("a", Routing.BALANCED);
		pass(Duration.ofSeconds(14));
		assertThat(counts(10, instances)).isEqualTo(Map.of("b", 10));
		pass(Duration.ofSeconds(16));
		assertThat(counts(100, instances).get("a")).isBetween(49, 51);
		hung.end(AttemptOutcome.UNKNOWN);
		assertThat(counts(100, instances).get("a")).isBetween(49, 51);
	}

	@Test
	void anInstanceThatRejectsAllAtOnceGetsItsShareAndNoMore() {
		List<String> instances = List.of("rejects", "works");
		int rejected = 0;
		for (int i = 0; i < 200; i++) {
			String chosen = Choices.next(this.balancer, instances).orElseThrow();
			Call call = this.balancer.begin(chosen, Routing.BALANCED);
			if (chosen.equals("rejects")) {
				call.end(AttemptOutcome.REJECTED);
				rejected++;
			}
		}
		assertThat(rejected).isBetween(99, 101);
	}

	@ParameterizedTest
	@CsvSource({ "499, false", "500, true" })
	void callsThatAreCancelledLateCountAsTimeouts(int millis, boolean ejected) {
		List<String> instances = List.of("slow", "a", "b");
		for (int i = 0; i < 100; i++) {
			String chosen = Choices.next(this.balancer, instances).orElseThrow();
			Call call = this.balancer.begin(chosen, Routing.BALANCED);
			if (chosen.equals("slow")) {
				pass(Duration.ofMillis(millis));
				call.end(AttemptOutcome.CANCELLED);
			}
			call.end(AttemptOutcome.ANSWERED);
		}
		assertThat(this.balancer.ejection("slow").isPresent()).isEqualTo(ejected);
	}

	@Test
	void onlyThreeDropsInARowEjectAnInstance() {
		counts(2, List.of("a", "b"));
		for (AttemptOutcome outcome : List.of(AttemptOutcome.DROPPED, AttemptOutcome.ANSWERED, AttemptOutcome.DROPPED,
				AttemptOutcome.DROPPED)) {
			this.balancer.begin("a", Routing.BALANCED).end(outcome);
			assertThat(this.balancer.ejection("a")).isEmpty();
		}
		this.balancer.begin("a", Routing.BALANCED).end(AttemptOutcome.DROPPED);
		assertThat(this.balancer.ejection("a")).isPresent();
	}

	@Test
	void pausesStayShortWhileNoInstanceSucceeds() {
		List<String> instances = List.of("a", "b");
		refuseFor(Duration.ofMinutes(1), instances, instances);
		assertThat(this.balancer.ejection("a").orElseThrow().remaining()).isLessThanOrEqualTo(Duration.ofSeconds(1));
	}

	@Test
	void aNewcomerIsNotFlooded() {
		counts(1_000, List.of("a", "b"));
		assertThat(counts(300, List.of("a", "b", "newcomer"))).isEqualTo(Map.of("a", 100, "b", 100, "newcomer", 100));
	}

	@Test
	void aCallEndsOnceHoweverOftenItIsEnded() {
		Choices.next(this.balancer, List.of("a"));
		Call call = this.balancer.begin("a", Routing.BALANCED);
		assertThat(this.balancer.inFlight("a")).isOne();
		call.end(AttemptOutcome.UNKNOWN);
		call.end(AttemptOutcome.ANSWERED);
		call.end(AttemptOutcome.REFUSED);
		assertThat(this.balancer.inFlight("a")).isZero();
	}

	@Test
	void anInstanceThatWasNeverChosenIsNotCounted() {
		this.balancer.begin("stranger", Routing.BALANCED).end(AttemptOutcome.REFUSED);
		assertThat(this.balancer.size()).isZero();
	}

	@Test
	void aRefusingInstanceIsEjectedForGrowingPauses() {
		List<String> instances = List.of("dead", "alive");
		counts(2, instances);
		for (int seconds : new int[] { 1, 2, 4, 8, 16, 30, 30 }) {
			this.balancer.begin("dead", Routing.BALANCED).end(AttemptOutcome.REFUSED);
			pass(Duration.ofSeconds(seconds).minusNanos(1));
			assertThat(answers(20, instances)).isEqualTo(Map.of("alive", 20));
			pass(Duration.ofNanos(1));
			assertThat(counts(20, instances)).as("a single request tries it").containsEntry("dead", 1);
		}
	}

	@Test
	void aSlowConnectionFailureEjectsTheInstanceForLonger() {
		List<String> instances = List.of("silent", "alive");
		counts(2, instances);
		Call waiting = this.balancer.begin("silent", Routing.BALANCED);
		pass(Duration.ofSeconds(2));
		this.balancer.begin("alive", Routing.BALANCED).end(AttemptOutcome.ANSWERED);
		waiting.end(AttemptOutcome.REFUSED);
		assertThat(this.balancer.ejection("silent").map(Ejection::remaining)).contains(Duration.ofSeconds(8));
	}

	@Test
	void aBurstOfRefusalsCountsOnce() {
		List<String> instances = List.of("dead", "alive");
		counts(2, instances);
		List<Call> burst = IntStream.range(0, 50)
			.mapToObj((i) -> this.balancer.begin("dead", Routing.BALANCED))
			.toList();
		burst.forEach((call) -> call.end(AttemptOutcome.REFUSED));
		pass(Duration.ofSeconds(1));
		assertThat(counts(10, instances)).containsKey("dead");
	}

	@Test
	void aResponseEndsTheEjectionUnlessItsRequestPrecedesTheRefusal() {
		List<String> instances = List.of("a", "b");
		counts(2, instances);
		Call accepted = this.balancer.begin("a", Routing.BALANCED);
		pass(Duration.ofMillis(10));
		this.balancer.begin("a", Routing.BALANCED).end(AttemptOutcome.REFUSED);
		accepted.end(AttemptOutcome.ANSWERED);
		assertThat(counts(10, instances)).isEqualTo(Map.of("b", 10));
		this.balancer.begin("a", Routing.BALANCED).end(AttemptOutcome.ANSWERED);
		assertThat(counts(10, instances).get("a")).as("and it is not flooded").isBetween(5, 6);
	}

	@Test
	void aRetryGoesToAnotherInstanceEvenIfAllAreEjected() {
		List<String> instances = List.of("a", "b");
		counts(2, instances);
		instances.forEach((instance) -> this.balancer.begin(instance, Routing.BALANCED).end(AttemptOutcome.REFUSED));
		for (int i = 0; i < 5; i++) {
			pass(Duration.ofMillis(1));
			Attempts attempts = new Attempts(5, true);
			String first = this.balancer.choose(instances, instances, attempts, null).orElseThrow();
			this.balancer.begin(first, Routing.BALANCED).end(AttemptOutcome.REFUSED);
			attempts.retryAfter(AttemptOutcome.REFUSED, 0);
			assertThat(this.balancer.choose(instances, instances, attempts, null)).isPresent()
				.get()
				.isNotEqualTo(first);
		}
	}

	@Test
	void theFirstAnswerAfterAnOutageBringsRequestsToAll() {
		List<String> instances = List.of("a", "b", "c", "d");
		counts(4, instances);
		refuseFor(Duration.ofSeconds(33), instances, instances);
		assertThat(answers(8, instances)).containsOnlyKeys(instances);
		assertThat(answers(40, instances)).containsOnlyKeys(instances)
			.allSatisfy((instance, answers) -> assertThat(answers).isBetween(9, 11));
	}

	@Test
	void aHangingInstanceIsProbedByOneRequestAtATime() {
		List<String> instances = List.of("hangs", "alive");
		counts(2, instances);
		this.balancer.begin("alive", Routing.BALANCED);
		Call old = this.balancer.begin("hangs", Routing.BALANCED);
		pass(Duration.ofMillis(1));
		this.balancer.begin("hangs", Routing.BALANCED).end(AttemptOutcome.REFUSED);
		pass(Duration.ofSeconds(1));
		assertThat(counts(20, instances)).containsEntry("hangs", 1);
		Call probe = this.balancer.begin("hangs", Routing.BALANCED);
		pass(Duration.ofSeconds(20));
		old.end(AttemptOutcome.REFUSED);
		assertThat(counts(20, instances)).isEqualTo(Map.of("alive", 20));
		this.balancer.begin("alive", Routing.BALANCED);
		probe.end(AttemptOutcome.UNKNOWN);
		assertThat(counts(20, instances)).containsEntry("hangs", 1);
	}

	@Test
	void theLoadOfALargeListStaysEven() {
		List<String> instances = List.copyOf(IntStream.range(0, 1_000).mapToObj(String::valueOf).toList());
		for (int i = 0; i < 20_000; i++) {
			this.balancer.begin(Choices.next(this.balancer, instances).orElseThrow(), Routing.BALANCED);
		}
		// 20 on the average; one random choice would leave the fullest with some 36
		assertThat(instances).allSatisfy((instance) -> assertThat(this.balancer.inFlight(instance)).isBetween(13, 24));
	}

	@Test
	void theOnlyUsableInstanceOfALargeListGetsAllRequests() {
		List<String> instances = IntStream.range(0, 100).mapToObj(String::valueOf).toList();
		counts(5_000, instances);
		instances.stream()
			.skip(1)
			.forEach((instance) -> this.balancer.begin(instance, Routing.BALANCED).end(AttemptOutcome.REFUSED));
		assertThat(counts(100, instances)).isEqualTo(Map.of("0", 100));
	}

	@Test
	void unlistedInstancesAreForgottenUnlessARequestIsInFlight() {
		List<String> before = IntStream.range(0, 20).mapToObj((i) -> "old" + i).toList();
		counts(20, before);
		this.balancer.begin("old0", Routing.BALANCED);
		List<String> after = List.of("new0", "new1");
		pass(Duration.ofSeconds(61));
		counts(1, after);
		assertThat(this.balancer.size()).as("the new ones, and the one with a request in flight").isEqualTo(3);
	}

	@Test
	void requestsThatArriveTogetherAreSpreadEvenly() throws Exception {
		List<String> instances = List.of("a", "b", "c", "d");
		Map<String, Integer> counts = new ConcurrentHashMap<>();
		together(() -> counts.merge(Choices.next(this.balancer, instances).orElseThrow(), 1, Integer::sum));
		assertThat(counts).isEqualTo(Map.of("a", 2_000, "b", 2_000, "c", 2_000, "d", 2_000));
	}

	@Test
	void callsOfManyThreadsLeaveNoCountBehind() throws Exception {
		List<String> instances = List.of("a", "b", "c", "d");
		together(() -> {
			Call call = this.balancer.begin(Choices.next(this.balancer, instances).orElseThrow(), Routing.BALANCED);
			call.end(AttemptOutcome.ANSWERED);
			call.end(AttemptOutcome.UNKNOWN);
		});
		assertThat(instances).allSatisfy((instance) -> assertThat(this.balancer.inFlight(instance)).isZero());
	}

	/**
	 * Runs something 1,000 times in each of eight threads.
	 */
	private static void together(Runnable each) throws Exception {
		CountDownLatch go = new CountDownLatch(1);
		ExecutorService threads = Executors.newFixedThreadPool(8);
		List<Future<?>> done = new ArrayList<>();
		for (int t = 0; t < 8; t++) {
			done.add(threads.submit(() -> {
				go.await();
				IntStream.range(0, 1_000).forEach((i) -> each.run());
				return null;
			}));
		}
		go.countDown();
		for (Future<?> one : done) {
			one.get(30, TimeUnit.SECONDS);
		}
		threads.shutdown();
	}

	private Map<String, Integer> counts(int requests, List<String> instances) {
		Map<String, Integer> counts = new TreeMap<>();
		for (int i = 0; i < requests; i++) {
			counts.merge(Choices.next(this.balancer, instances).orElseThrow(), 1, Integer::sum);
		}
		return counts;
	}

	/** Ten requests a second with five attempts each. */
	private void refuseFor(Duration time, List<String> instances, List<String> refusing) {
		for (int i = 0; i < 10 * time.toSeconds(); i++) {
			pass(Duration.ofMillis(95));
			String chosen = "";
			for (int attempt = 0; attempt < 5 && (attempt == 0 || refusing.contains(chosen)); attempt++) {
				pass(Duration.ofMillis(1));
				chosen = Choices.next(this.balancer, instances).orElseThrow();
				Call call = this.balancer.begin(chosen, Routing.BALANCED);
				if (refusing.contains(chosen)) {
					call.end(AttemptOutcome.REFUSED);
				}
				else {
					call.end(AttemptOutcome.ANSWERED);
				}
			}
		}
	}

	private Map<String, Integer> answers(int requests, List<String> instances) {
		Map<String, Integer> answers = new TreeMap<>();
		for (int i = 0; i < requests; i++) {
			String chosen = Choices.next(this.balancer, instances).orElseThrow();
			this.balancer.begin(chosen, Routing.BALANCED).end(AttemptOutcome.ANSWERED);
			answers.merge(chosen, 1, Integer::sum);
		}
		return answers;
	}

	private void pass(Duration time) {
		this.nanos.addAndGet(time.toNanos());
	}

}
