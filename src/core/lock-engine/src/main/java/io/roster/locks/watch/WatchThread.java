package io.roster.locks.watch;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.roster.coordination.thread.TaskThread;
import io.roster.locks.QueueEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events to watchers on a dedicated thread, so that a large number of watchers
 * does not delay the event thread.
 */
final class WatchThread implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(WatchThread.class);

	private final TaskThread thread = new TaskThread("roster-locks-watch");

	private final AtomicInteger queuedEvents = new AtomicInteger();

	/**
	 * Returns whether no events are queued for delivery. An event that is being delivered
	 * no longer counts as queued.
	 */
	boolean isIdle() {
		return this.queuedEvents.get() == 0;
	}

	/**
	 * Queues an event for delivery after all earlier events. Watchers that are closed by
	 * then are skipped, and the event is not created if all are closed.
	 * @param listeners the watchers to notify
	 * @param event the supplier of the event, which is called on the watch thread
	 * @param maxQueued the maximum number of queued events
	 * @return {@code false} if the event was rejected because that limit is reached
	 */
	boolean offer(List<Watcher> listeners, Supplier<QueueEvent> event, int maxQueued) {
		if (this.queuedEvents.incrementAndGet() > maxQueued) {
			this.queuedEvents.decrementAndGet();
			return false;
		}
		this.thread.execute(() -> {
			this.queuedEvents.decrementAndGet();
			if (isAnyOpen(listeners)) {
				QueueEvent createdEvent = event.get();
				for (Watcher listener : listeners) {
					deliver(listener, createdEvent);
				}
			}
		});
		return true;
	}

	/**
	 * Runs a task on the watch thread after all queued events. Skips the task if all of
	 * the given watchers are closed by then.
	 */
	void execute(List<Watcher> listeners, Runnable task) {
		this.thread.execute(() -> {
			if (isAnyOpen(listeners)) {
				task.run();
			}
		});
	}

	private static boolean isAnyOpen(List<Watcher> listeners) {
		return listeners.stream().anyMatch((listener) -> !listener.isClosed);
	}

	private static void deliver(Watcher watcher, QueueEvent event) {
		try {
			if (!watcher.isClosed) {
				watcher.listener.accept(event);
			}
		}
		catch (Throwable ex) {
			log.error("A listener to the queues failed at {}", event, ex);
		}
	}

	/**
	 * Interrupts the watch thread, and discards the events that have not been delivered.
	 */
	@Override
	public void close() {
		this.thread.close();
	}

}
