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

	/** The instance has answered, and the answer is no error. */
	public void answered() {
		this.end.accept(Outcome.ANSWERED);
	}

	/**
	 * The instance has answered that the request is wrong. This is no failure. But such
	 * answers are fast, so they must not attract more requests.
	 */
	public void rejected() {
		this.end.accept(Outcome.REJECTED);
	}

	/**
	 * The instance has answered with a server error, or not in time. It is ejected if it
	 * fails clearly more requests than the others.
	 */
	public void failed() {
		this.end.accept(Outcome.FAILED);
	}

	/** The instance could not be connected to. It is ejected at once. */
	public void refused() {
		this.end.accept(Outcome.REFUSED);
	}

	/**
	 * The instance closed the connection before a byte of an answer. It is ejected at
	 * once, unless this route ends so at every instance.
	 */
	public void dropped() {
		this.end.accept(Outcome.DROPPED);
	}

	/**
	 * The caller waits no longer. After half a second this counts as a timeout, which
	 * reactive callers implement so.
	 */
	public void cancelled() {
		this.end.accept(Outcome.CANCELLED);
	}

	/** The request has ended in a way that says nothing about the instance. */
	@Override
	public void close() {
		this.end.accept(Outcome.UNKNOWN);
	}

	enum Outcome {

		ANSWERED, REJECTED, FAILED, REFUSED, DROPPED, CANCELLED, UNKNOWN

	}

}
