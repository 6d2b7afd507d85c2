package io.roster.coordination;

/**
 * A listener for the events of a {@link Mirror}. Events are delivered in order, one at a
 * time, on the event thread of the ZooKeeper handle, so a listener must not block or
 * perform I/O. An exception from a listener is logged and does not affect other
 * listeners.
 * <p>
 * Two kinds of events may arrive on another thread: the initial events (see
 * {@link Mirror#subscribe}), and a {@link MirrorEvent.Disconnected} after the client has
 * replaced its handle.
 */
@FunctionalInterface
public interface MirrorListener {

	/**
	 * Handles the next event.
	 * @param event the event
	 */
	void onEvent(MirrorEvent event);

}
