package io.roster.coordination;

import java.util.ArrayList;
import java.util.List;

import org.apache.zookeeper.Watcher.Event.EventType;

/**
 * The watch events that arrive during the last round of a {@link SubtreeReader}. They
 * enter the {@link ChangeQueue} only after the result of the read has been published, so
 * the queue never reads an older state than the reader. Guarded by the mirror's lock.
 */
final class DeferredEvents {

	private final List<Event> events = new ArrayList<>();

	private final List<Runnable> followUpSteps = new ArrayList<>();

	boolean isEmpty() {
		return this.events.isEmpty();
	}

	void add(EventType type, String path, long zxid) {
		this.events.add(new Event(type, path, zxid));
	}

	/**
	 * Runs the step once the events have been published, or when the connection is lost.
	 */
	void runAfterPublication(Runnable step) {
		this.followUpSteps.add(step);
	}

	void moveTo(ChangeQueue queue) {
		this.events.forEach((event) -> queue.onEvent(event.type(), event.path(), event.zxid()));
		this.events.clear();
		this.followUpSteps.forEach(queue::runAfterQueuedChanges);
		this.followUpSteps.clear();
	}

	void onConnectionLost() {
		this.followUpSteps.forEach(Runnable::run);
	}

	private record Event(EventType type, String path, long zxid) {
	}

}
