package io.roster.http.stream;

import java.util.function.Consumer;

/**
 * The source of the events that a stream sends to its client.
 */
public interface StreamSource {

	/**
	 * Starts publishing events. Events are delivered one at a time, on any thread, and
	 * possibly before this method returns.
	 * @param events the consumer of the events, which never blocks
	 * @return an action that cancels the subscription
	 */
	Runnable subscribe(Consumer<StreamEvent> events);

	/**
	 * Returns the event that is sent periodically while the stream is idle.
	 * @return an event without an id
	 */
	StreamEvent heartbeat();

	/**
	 * Returns whether a heartbeat should be sent before {@link #subscribe} is called. The
	 * default is {@code true}.
	 * @return {@code false} if {@link #subscribe} sends the first heartbeat itself
	 */
	default boolean beginsWithHeartbeat() {
		return true;
	}

}
