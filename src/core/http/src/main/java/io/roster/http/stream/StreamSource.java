package io.roster.http.stream;

import java.util.function.Consumer;

/**
 * What a stream tells its reader.
 */
public interface StreamSource {

	/**
	 * Begins to tell. Events may come before this returns, and on any thread, one at a
	 * time.
	 * @param events takes them, and never blocks
	 * @return ends it, when it is run
	 */
	Runnable subscribe(Consumer<StreamEvent> events);

	/**
	 * What is said now and then while nothing happens.
	 * @return an event without an id
	 */
	StreamEvent heartbeat();

	/**
	 * Whether the first heartbeat comes before {@link #subscribe}.
	 * @return {@code false} if {@link #subscribe} sends the first heartbeat itself
	 */
	default boolean beginsWithHeartbeat() {
		return true;
	}

}
