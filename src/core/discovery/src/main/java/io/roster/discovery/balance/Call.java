package io.roster.discovery.balance;

/** A request in flight, from {@link LeastRequests#begin}. Thread-safe. */
public interface Call {

	/**
	 * Ends the request. Only the first end counts, so every path out of a request may
	 * report one.
	 * @param outcome what happened
	 */
	void end(Outcome outcome);

}
