package io.roster.discovery.balance;

/**
 * The outcome of an attempt, shared by all types of clients. Each outcome defines whether
 * the request is retried on another instance, and what it implies for the health of the
 * instance. The constants are ordered by increasing likelihood that the instance has
 * processed the request.
 */
public enum Outcome {

	/** No connection was opened. */
	REFUSED(Repeat.ALWAYS, Verdict.UNREACHABLE),

	/**
	 * The instance refused an HTTP/2 stream without processing it.
	 */
	NOT_PROCESSED(Repeat.ALWAYS, Verdict.UNREACHABLE),

	/**
	 * The connection was closed without a response. Three consecutive drops count as a
	 * refused connection.
	 */
	DROPPED(Repeat.IF_IDEMPOTENT, Verdict.FAILURE),

	/**
	 * The connection was closed while a large body was being sent. A healthy server may
	 * reject an upload in this way.
	 */
	UPLOAD_DROPPED(Repeat.ONCE_IF_IDEMPOTENT, Verdict.FAILURE),

	/**
	 * The attempt ended for a reason unrelated to the instance.
	 */
	UNKNOWN(Repeat.NEVER, Verdict.NONE),

	/**
	 * The caller stopped waiting, for example because a time limiter cancelled or
	 * interrupted the call.
	 */
	CANCELLED(Repeat.NEVER, Verdict.FAILURE_IF_LATE),

	/**
	 * A server error, a response that is not valid HTTP, or a read timeout.
	 */
	FAILED(Repeat.NEVER, Verdict.FAILURE),

	/**
	 * The instance is shedding load (status 429).
	 */
	OVERLOADED(Repeat.NEVER, Verdict.ALIVE),

	/**
	 * The instance rejected the request with a client error.
	 */
	REJECTED(Repeat.NEVER, Verdict.ALIVE),

	/**
	 * Any other response.
	 */
	ANSWERED(Repeat.NEVER, Verdict.ALIVE);

	final Repeat repeat;

	final Verdict verdict;

	Outcome(Repeat repeat, Verdict verdict) {
		this.repeat = repeat;
		this.verdict = verdict;
	}

	/**
	 * Classifies a response by its status.
	 * @param status the HTTP status code
	 * @return the corresponding outcome
	 */
	public static Outcome of(int status) {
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
	 * Returns whether the connection failed before a response arrived.
	 * @return {@code true} for a connection failure, which does not include a read
	 * timeout
	 */
	public boolean isOfConnection() {
		return this.repeat != Repeat.NEVER;
	}

	/**
	 * The condition under which a request is retried on another instance.
	 */
	enum Repeat {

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
