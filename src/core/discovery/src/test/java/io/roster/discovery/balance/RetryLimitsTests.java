package io.roster.discovery.balance;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class RetryLimitsTests {

	@ParameterizedTest
	@CsvSource({ "true, 5, 0, 1", "true, 5, 1, 2", "true, 5, 3, 4", "true, 3, 9, 3", "true, 1, 9, 1",
			"false, 5, 9, 1" })
	void aRetryableStatusRepeatsOnlyAnIdempotentRequestWithinBothLimits(boolean idempotent, int maxAttempts,
			int maxRetries, int expected) {
		Attempts attempts = new Attempts(maxAttempts, idempotent);
		for (int sent = 1; sent <= expected; sent++) {
			assertThat(attempts.retryAfterRetryableStatus(maxRetries)).as("after %d", sent).isEqualTo(sent < expected);
		}
	}

	@ParameterizedTest
	@CsvSource({ "0, true", "1, true", "2, false", "3, false" })
	void theRetriesOfTheHttpClientCountAsAttempts(int retries, boolean retried) {
		Attempts attempts = new Attempts(3, true);
		attempts.countClientRetries(retries);
		assertThat(attempts.retryAfter(AttemptOutcome.DROPPED, 0)).isEqualTo(retried);
	}

	@ParameterizedTest
	@CsvSource({ "REFUSED, true, 3, 35", "REFUSED, true, 2, 34", "REFUSED, true, 1, 1", "REFUSED, false, 3, 3",
			"NOT_PROCESSED, true, 3, 3", "DROPPED, true, 3, 3" })
	void upTo32ImmediateRefusalsAreNotCountedUnlessRetriesAreOff(AttemptOutcome outcome, boolean immediate,
			int maxAttempts, int expected) {
		Attempts attempts = new Attempts(maxAttempts, true);
		long nanos = immediate ? 0 : EjectionState.MIN_PAUSE;
		for (int sent = 1; sent <= expected; sent++) {
			Candidate instance = Candidate.of("instance-" + sent);
			assertThat(attempts.hasTried(instance)).isFalse();
			attempts.recordChoice(Attempts.Place.HOME, instance, false);
			assertThat(attempts.retryAfter(outcome, nanos)).as("after %d", sent).isEqualTo(sent < expected);
			assertThat(attempts.hasTried(instance)).isTrue();
		}
	}

	@ParameterizedTest
	@CsvSource({ "200, ANSWERED", "399, ANSWERED", "400, REJECTED", "429, OVERLOADED", "499, REJECTED", "500, FAILED" })
	void aResponseIsNeverAConnectionFailure(int status, AttemptOutcome expected) {
		assertThat(AttemptOutcome.of(status)).isEqualTo(expected).returns(false, AttemptOutcome::isConnectionFailure);
	}

}
