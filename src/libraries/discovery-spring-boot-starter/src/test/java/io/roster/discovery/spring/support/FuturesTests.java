package io.roster.discovery.spring.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FuturesTests {

	@Test
	void aWaitEndsOnTheThreadThatWouldFireItsTimeout() throws Exception {
		CompletableFuture<Boolean> done = CompletableFuture.supplyAsync(() -> {
			CompletableFuture<String> timed = new CompletableFuture<String>().completeOnTimeout("", 1,
					TimeUnit.MILLISECONDS);
			Futures.await(timed, Duration.ofMillis(20));
			return true;
		}, CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run));
		assertThat(done.get(30, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void anInterruptDoesNotEndTheWaitAndStaysSet() {
		CompletableFuture<String> future = new CompletableFuture<String>().completeOnTimeout("", 50,
				TimeUnit.MILLISECONDS);
		Thread.currentThread().interrupt();
		Futures.await(future, Duration.ofSeconds(30));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(future).isCompleted();
	}

}
