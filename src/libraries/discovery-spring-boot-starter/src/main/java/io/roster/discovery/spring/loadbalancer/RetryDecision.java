package io.roster.discovery.spring.loadbalancer;

import io.roster.discovery.balance.AttemptOutcome;
import io.roster.discovery.balance.Attempts;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;

/**
 * Decides from the exchanges of one {@link Attempt} whether another attempt follows.
 * Guarded by the attempt's lock, except for the volatile flags.
 */
final class RetryDecision {

	private @Nullable AttemptOutcome outcome;

	/**
	 * The status of the latest response, which may follow a redirect or an interceptor's
	 * own retry.
	 */
	private int lastStatus;

	private volatile boolean bodyConsumed;

	private volatile boolean clientRetriesStatuses;

	void recordResponse(int status) {
		this.outcome = AttemptOutcome.of(status);
		this.lastStatus = status;
	}

	/**
	 * Keeps and returns the outcome in which the instance has most likely processed the
	 * request, because an interceptor may send the request more than once.
	 */
	AttemptOutcome recordFailure(AttemptOutcome failureOutcome) {
		if (this.outcome == null || this.outcome.compareTo(failureOutcome) < 0) {
			this.outcome = failureOutcome;
		}
		return this.outcome;
	}

	void leaveStatusesToClient() {
		this.clientRetriesStatuses = true;
	}

	void markBodyConsumed() {
		this.bodyConsumed = true;
	}

	/**
	 * Records a failed attempt in the {@link Attempts}, and decides whether to retry
	 * within their limit. A retryable status allows a retry only for an idempotent
	 * request, and only as often as the given settings permit. A connection failure
	 * allows one if the request is idempotent or has certainly not been processed. If the
	 * settings turn retries off, only an unprocessed request is sent again.
	 * @param failure the client's exception, or {@code null} if it returned a response
	 * @param startNanos the start of the attempt, by {@link System#nanoTime}
	 */
	boolean allowsRetry(Attempts attempts, @Nullable Throwable failure, LoadBalancerProperties.Retry retry,
			long startNanos) {
		if (this.outcome == null || this.bodyConsumed) {
			return false;
		}
		if (!retry.isEnabled() && !this.outcome.isUnprocessed()) {
			return false;
		}
		if (!this.clientRetriesStatuses && retry.getRetryableStatusCodes().contains(this.lastStatus)) {
			return attempts.retryAfterRetryableStatus(retry.getMaxRetriesOnNextServiceInstance());
		}
		return failure != null && attempts.retryAfter(this.outcome, System.nanoTime() - startNanos);
	}

}
