package io.roster.discovery.balance;

/**
 * The table for all clients: how an attempt ended, whether its request goes to another
 * instance, and what follows for the instance. For a later constant, it is more likely
 * that the instance has processed the request.
 */
public enum Outcome {

	/** No connection was opened. */
	REFUSED(Repeat.ALWAYS, Verdict.UNREACHABLE),

	/** The instance refused a stream of HTTP/2 without processing it. */
	NOT_PROCESSED(Repeat.ALWAYS, Verdict.UNREACHABLE),

	/** The connection ended without an answer. Three in a row count as a refusal. */
	DROPPED(Repeat.IF_IDEMPOTENT, Verdict.FAILURE),

	/**
	 * The connection ended during a large body. A healthy server refuses an upload in
	 * this way.
	 */
	UPLOAD_DROPPED(Repeat.ONCE_IF_IDEMPOTENT, Verdict.FAILURE),

	/** Something else than the instance ended the attempt. */
	UNKNOWN(Repeat.NEVER, Verdict.NONE),

	/** The caller waits no longer. Time limiters cancel a call, or interrupt it. */
	CANCELLED(Repeat.NEVER, Verdict.FAILURE_IF_LATE),

	/** A server error, an answer that is no HTTP, or a read timeout. */
	FAILED(Repeat.NEVER, Verdict.FAILURE),

	/** The instance sheds load. */
	OVERLOADED(Repeat.NEVER, Verdict.ALIVE),

	/** The request is wrong. */
	REJECTED(Repeat.NEVER, Verdict.ALIVE),

	/** Any other answer. */
	ANSWERED(Repeat.NEVER, Verdict.ALIVE);

	final Repeat repeat;

	final Verdict verdict;

	Outcome(Repeat repeat, Verdict verdict) {
		this.repeat = repeat;
		this.verdict = verdict;
	}

	/**
	 * Classifies an answer.
	 * @param status as in HTTP
	 * @return its row of the table
	 */
	public static Outcome of(int status) {
		return (status >= 500) ? FAILED : (status == 429) ? OVERLOADED : (status >= 400) ? REJECTED : ANSWERED;
	}

	/**
	 * Whether the connection failed before an answer.
	 * @return {@code false} also for a read timeout
	 */
	public boolean isOfConnection() {
		return this.repeat != Repeat.NEVER;
	}

	enum Repeat {

		ALWAYS, IF_IDEMPOTENT, ONCE_IF_IDEMPOTENT, NEVER

	}

	/** Failures eject an instance only if it has clearly more than the others. */
	enum Verdict {

		UNREACHABLE, FAILURE, FAILURE_IF_LATE, ALIVE, NONE

	}

}
