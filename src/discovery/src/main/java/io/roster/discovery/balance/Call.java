package io.roster.discovery.balance;

import java.util.function.Consumer;

/**
 * A request in flight, from {@link LeastRequests#begin}. The first of its methods ends
 * it; any further call does nothing, so that it can be ended on every path out of a
 * request. Safe for use by many threads.
 */
public final class Call implements AutoCloseable {

	private final Consumer<Outcome> end;

	Call(Consumer<Outcome> end) {
		this.end = end;
	}

	/**
	 * The instance has answered, and the answer is no server error. A wrong request is
	 * the fault of the caller.
	 */
	public void answered() {
		this.end.accept(Outcome.ANSWERED);
	}

	/**
	 * The instance has answered with a server error, or not in time. It is ejected if it
	 * fails clearly more requests than the others.
	 */
	public void failed() {
		this.end.accept(Outcome.FAILED);
	}

	/**
	 * The instance could not be connected to, or closed the connection before a byte of
	 * an answer: it is ejected at once.
	 */
	public void refused() {
		this.end.accept(Outcome.REFUSED);
	}

	/**
	 * The request has ended in a way that says nothing about the instance. For example,
	 * the caller has cancelled it.
	 */
	@Override
	public void close() {
		this.end.accept(Outcome.UNKNOWN);
	}

	enum Outcome {

		ANSWERED, FAILED, REFUSED, UNKNOWN

	}

}
