package io.roster.discovery.balance;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

class SymptomTests {

	private static final List<String> BOTH = List.of("sick", "well");

	private long now;

	private final LeastRequests<String> balancer = new LeastRequests<>(Candidate::of, null, (instance, ejection) -> {
	}, () -> this.now, new Random(1)::nextLong);

	@Test
	void aSymptomIsUnchangedAcrossProbesUntilTheInstanceRecovers() {
		call(BOTH, 500, 50);
		Symptom first = this.balancer.symptom("sick").orElseThrow();
		assertThat(first.ejected()).isTrue();
		for (int second = 0; second < 300; second++) {
			call(BOTH, 500, 1);
			assertThat(this.balancer.symptom("sick")).contains(first);
		}
		call(BOTH, 200, 35);
		assertThat(this.balancer.symptom("sick")).isEmpty();
	}

	@Test
	void aSymptomLastsWhileAProbeWaitsForItsTimeout() {
		call(BOTH, 500, 50);
		Call probe = this.balancer.begin("sick", Routing.BALANCED);
		this.now += TimeUnit.SECONDS.toNanos(90);
		assertThat(this.balancer.symptom("sick")).isPresent();
		probe.end(AttemptOutcome.FAILED);
		assertThat(this.balancer.symptom("sick").orElseThrow().status()).isZero();
	}

	@Test
	void anIdleCallerHasNoSymptomUntilTheInstanceFailsAgain() {
		call(BOTH, 500, 50);
		this.now += TimeUnit.MINUTES.toNanos(1);
		assertThat(this.balancer.ejection("sick")).isPresent();
		Call probe = this.balancer.begin("sick", Routing.BALANCED);
		assertThat(this.balancer.symptom("sick")).isEmpty();
		probe.end(AttemptOutcome.FAILED, 500);
		assertThat(this.balancer.symptom("sick")).isPresent();
	}

	@Test
	void theOnlyInstanceHasASymptomAfterTenFailuresInARow() {
		call(List.of("sick"), 503, 9);
		assertThat(this.balancer.symptom("sick")).isEmpty();
		call(List.of("sick"), 503, 1);
		assertThat(this.balancer.symptom("sick")).contains(new Symptom(false, Ejection.Cause.FAILURES, 503, 0));
		call(List.of("sick"), 404, 1);
		assertThat(this.balancer.symptom("sick")).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void aSingleBurstOfFailuresIsNotASymptom(AttemptOutcome outcome) {
		call(BOTH, 200, 50);
		List<Call> calls = Stream.generate(() -> this.balancer.begin("sick", Routing.BALANCED)).limit(30).toList();
		this.now += TimeUnit.SECONDS.toNanos(2);
		calls.forEach((call) -> call.end(outcome));
		this.now += TimeUnit.SECONDS.toNanos(5);
		assertThat(this.balancer.symptom("sick")).isEmpty();
	}

	private void call(List<String> instances, int statusOfSick, int seconds) {
		for (int i = 0; i < seconds; i++) {
			String chosen = Choices.next(this.balancer, instances).orElseThrow();
			int status = chosen.equals("sick") ? statusOfSick : 200;
			this.balancer.begin(chosen, Routing.BALANCED).end(AttemptOutcome.of(status), status);
			this.now += TimeUnit.SECONDS.toNanos(1);
		}
	}

}
