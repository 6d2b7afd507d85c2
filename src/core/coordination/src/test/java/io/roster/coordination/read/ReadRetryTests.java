package io.roster.coordination.read;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReadRetryTests {

	private long now;

	private final ReadRetry retry = new ReadRetry(() -> this.now);

	@Test
	void thePausesAfterUnmeasuredListingsDoubleUpToALimitAndBeginAnewAfterASuccess() {
		Duration pause = Duration.ofMillis(500);
		for (int i = 0; i < 10; i++) {
			assertThatABrokenListingPausesFor(pause);
			pause = pause.multipliedBy(2);
		}
		for (int i = 0; i < 30; i++) {
			assertThatABrokenListingPausesFor(Duration.ofSeconds(512));
		}
		this.retry.recordSuccess();
		assertThatABrokenListingPausesFor(Duration.ofMillis(500));
	}

	@Test
	void twentyLostConnectionsCauseNoPauseAndTheNextDoes() {
		for (int i = 0; i < 20; i++) {
			this.retry.recordConnectionLoss();
			assertThat(this.retry.mayTryAgain()).isTrue();
		}
		this.retry.recordConnectionLoss();
		assertThatThePauseIs(Duration.ofMillis(500));
	}

	@Test
	void aLostConnectionDoesNotExtendAPause() {
		repeat(25, this.retry::recordConnectionLoss);
		assertThatThePauseIs(Duration.ofMillis(500));
	}

	@Test
	void errorsAndSkippedListingsPauseForAtMost64Seconds() {
		repeat(30, this.retry::recordError);
		assertThatThePauseIs(Duration.ofSeconds(64));
		this.retry.recordSkippedListing();
		assertThatThePauseIs(Duration.ofSeconds(64));
	}

	@Test
	void refusalsPauseForAtMostEightSeconds() {
		repeat(30, this.retry::recordRefusal);
		assertThatThePauseIs(Duration.ofSeconds(8));
	}

	@Test
	void onlyTheFirstErrorSinceASuccessBeginsTheFirstPause() {
		assertThat(this.retry.recordError()).isTrue();
		assertThat(this.retry.recordError()).isFalse();
		this.retry.recordSuccess();
		assertThat(this.retry.mayTryAgain()).isTrue();
		assertThat(this.retry.recordError()).isTrue();
	}

	private static void repeat(int times, Runnable step) {
		for (int i = 0; i < times; i++) {
			step.run();
		}
	}

	private void assertThatABrokenListingPausesFor(Duration pause) {
		this.retry.recordUnmeasuredListing();
		this.retry.recordConnectionLoss();
		assertThatThePauseIs(pause);
	}

	private void assertThatThePauseIs(Duration pause) {
		this.now += pause.toNanos() - 1;
		assertThat(this.retry.mayTryAgain()).isFalse();
		this.now++;
		assertThat(this.retry.mayTryAgain()).isTrue();
	}

}
