package io.roster.discovery.balance;

/**
 * A handle for a request in flight, returned by {@link LeastRequests#begin}. Thread-safe.
 */
public interface Call {

	/**
	 * Reports the end of the request, without a response status. Only the first report
	 * has an effect, so every exit path of a request may call this method.
	 * @param outcome the outcome of the request
	 */
	default void end(AttemptOutcome outcome) {
		end(outcome, 0);
	}

	/**
	 * Reports the end of the request, and records its response status for a
	 * {@link Symptom}.
	 * @param outcome the outcome of the request
	 * @param status the HTTP status code, or 0 if there was no response
	 */
	void end(AttemptOutcome outcome, int status);

}
