package io.roster.lockservice.admission;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PauseGateTests {

	private final AtomicLong time = new AtomicLong();

	private final AtomicLong rounds = new AtomicLong();

	private final PauseGate gate = new PauseGate(this.time::get, this.rounds::get);

	private final List<CompletableFuture<String>> started = new ArrayList<>();

	@AfterEach
	void stop() {
		this.gate.stop();
	}

	@Test
	void shortPauseDelaysNoCall() {
		this.time.addAndGet(PauseGate.LONG_PAUSE.toNanos() - 1);
		assertThat(call()).isSameAs(this.started.get(0));
	}

	@Test
	void afterALongPauseOnlyTheCallsOfConnectedClientsStart() {
		pause();
		CompletableFuture<String> disconnected = call();
		CompletableFuture<String> connected = call();
		runFor(Duration.ofSeconds(1));
		assertThat(this.started).isEmpty();
		disconnected.cancel(false);
		runFor(Duration.ofSeconds(1));
		assertThat(this.started).hasSize(1);
		this.started.get(0).complete("held");
		assertThat(connected).isCompletedWithValue("held");
	}

	@Test
	void cancellationReachesADelayedCallThatHasStarted() {
		pause();
		CompletableFuture<String> outcome = call();
		runFor(Duration.ofSeconds(2));
		outcome.cancel(false);
		assertThat(this.started.get(0)).isCancelled();
	}

	@Test
	void delayedCallReportsItsException() {
		pause();
		CompletableFuture<String> outcome = this.gate.pass(() -> {
			throw new IllegalArgumentException("invalid");
		});
		runFor(Duration.ofSeconds(2));
		assertThat(outcome).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("invalid");
	}

	@Test
	void callsStartAtOnceWhenTheProcessHasCaughtUp() {
		pause();
		this.gate.tick();
		runFor(PauseGate.CATCH_UP_TIME);
		assertThat(call()).isSameAs(this.started.get(0));
	}

	private CompletableFuture<String> call() {
		return this.gate.pass(() -> {
			CompletableFuture<String> call = new CompletableFuture<>();
			this.started.add(call);
			return call;
		});
	}

	private void pause() {
		this.time.addAndGet(PauseGate.LONG_PAUSE.toNanos());
	}

	private void runFor(Duration duration) {
		for (int i = 0; i < duration.toSeconds(); i++) {
			this.time.addAndGet(Duration.ofSeconds(1).toNanos());
			this.rounds.incrementAndGet();
			this.gate.tick();
		}
	}

}
