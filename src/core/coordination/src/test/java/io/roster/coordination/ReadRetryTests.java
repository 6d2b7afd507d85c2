package io.roster.coordination;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReadRetryTests {

	private long now;

	private final ReadRetry retry = new ReadRetry("/list", ZnodeAccess.open(), () -> this.now);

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

	private void assertThatABrokenListingPausesFor(Duration pause) {
		this.retry.recordUnmeasuredListing("/list", 5_000);
		this.retry.recordConnectionLoss();
		this.now += pause.toNanos() - 1;
		assertThat(this.retry.mayTryAgain()).isFalse();
		this.now++;
		assertThat(this.retry.mayTryAgain()).isTrue();
	}

}
