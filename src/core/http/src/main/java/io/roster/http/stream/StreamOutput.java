package io.roster.http.stream;

import java.io.IOException;

/**
 * The destination for the events of one stream. Called by one thread at a time.
 */
interface StreamOutput {

	/**
	 * Writes an event, blocking while the client is not reading.
	 * @param event the event
	 * @throws IOException if the client has disconnected
	 */
	void write(StreamEvent event) throws IOException;

	/** Ends the stream. */
	void end();

	/**
	 * Ends the stream because an event could not be created.
	 * @param cause the failure
	 */
	void fail(Throwable cause);

}
