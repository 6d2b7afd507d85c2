package io.roster.discovery.balance;

/**
 * The outcome of an attempt, shared by all types of clients. Each outcome defines whether
 * the request is retried on another instance, and what it implies for the health of the
 * instance. The constants are ordered by increasing likelihood that the instance has
 * processed the request.
 */
public enum AttemptOutcome {

	/** No connection was opened. */
	REFUSED(RetryRule.ALWAYS, Verdict.UNREACHABLE),

	/**
	 * The instance refused an HTTP/2 stream without processing it.
	 */
	NOT_PROCESSED(RetryRule.ALWAYS, Verdict.UNREACHABLE),

	/**
	 * The connection was closed without a response. Three consecutive drops count as a
	 * refused connection.
	 */
	DROPPED(RetryRule.IF_IDEMPOTENT, Verdict.FAILURE),

	/**
	 * The connection was closed while a large body was being sent. A healthy server may
	 * reject an upload in this way.
	 */
	UPLOAD_DROPPED(RetryRule.ONCE_IF_IDEMPOTENT, Verdict.FAILURE),

	/**
	 * The attempt ended for a reason unrelated to the instance.
	 */
	UNKNOWN(RetryRule.NEVER, Verdict.NONE),

	/**
	 * The caller stopped waiting, for example because a time limiter cancelled or
	 * interrupted the call.
	 */
	CANCELLED(RetryRule.NEVER, Verdict.FAILURE_IF_LATE),

	/**
	 * A server error, a response that is not valid HTTP, or a read timeout.
	 */
	FAILED(RetryRule.NEVER, Verdict.FAILURE),

	/**
	 * The instance is shedding load (status 429).
	 */
	OVERLOADED(RetryRule.NEVER, Verdict.ALIVE),

	/**
	 * The instance rejected the request with a client error.
	 */
	REJECTED(RetryRule.NEVER, Verdict.ALIVE),

	/**
	 * Any other response.
	 */
	ANSWERED(RetryRule.NEVER, Verdict.ALIVE);

	final RetryRule retryRule;

	final Verdict verdict;

	AttemptOutcome(RetryRule retryRule, Verdict verdict) {
		this.retryRule = retryRule;
		this.verdict = verdict;
	}

	/**
	 * Classifies a response by its status.
	 * @param status the HTTP status code
	 * @return {@link #FAILED} for 500 and above, {@link #OVERLOADED} for 429,
	 * {@link #REJECTED} for any other 4xx status, and {@link #ANSWERED} otherwise
	 */
	public static AttemptOutcome of(int status) {
		if (status >= 500) {
			return FAILED;
		}
		if (status == 429) {
			return OVERLOADED;
		}
		if (status >= 400) {
			return REJECTED;
		}
		return ANSWERED;
	}

	/**
	 * Returns whether the connection failed before a response arrived. A read timeout is
	 * not a connection failure.
	 * @return {@code true} for the outcomes that may be retried: {@link #REFUSED},
	 * {@link #NOT_PROCESSED}, {@link #DROPPED} and {@link #UPLOAD_DROPPED}
	 */
	public boolean isConnectionFailure() {
		return this.retryRule != RetryRule.NEVER;
	}

	/**
	 * Returns whether the instance has certainly not processed the request.
	 * @return {@code true} for {@link #REFUSED} and {@link #NOT_PROCESSED}
	 */
	public boolean isUnprocessed() {
		return this.retryRule == RetryRule.ALWAYS;
	}

	/**
	 * The condition under which a request is retried on another instance.
	 */
	enum RetryRule {

		ALWAYS, IF_IDEMPOTENT, ONCE_IF_IDEMPOTENT, NEVER

	}

	/**
	 * The meaning of an outcome for the health of the instance. Failures only eject an
	 * instance that has significantly more of them than the other instances.
	 */
	enum Verdict {

		UNREACHABLE, FAILURE, FAILURE_IF_LATE, ALIVE, NONE

	}

}
