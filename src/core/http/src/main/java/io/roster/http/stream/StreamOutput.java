package io.roster.http.stream;

import java.io.IOException;

/**
 * Where the events of one stream go. Called by one thread at a time.
 */
interface StreamOutput {

	/**
	 * Writes an event. Blocks while the reader does not read.
	 * @param event the event
	 * @throws IOException if the reader is gone
	 */
	void write(StreamEvent event) throws IOException;

	/** Ends the stream. */
	void end();

	/**
	 * Ends the stream because an event could not be made.
	 * @param cause why
	 */
	void fail(Throwable cause);

}
