package io.roster.locks.watch;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.roster.coordination.thread.TaskThread;
import io.roster.locks.QueueEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells events to those who watch, on one thread of its own, so that the event thread is
 * not held up by their number.
 */
final class WatchThread implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(WatchThread.class);

	private final TaskThread thread = new TaskThread("roster-locks-watch");

	private final AtomicInteger untold = new AtomicInteger();

	/** Whether all has been told. */
	boolean isIdle() {
		return this.untold.get() == 0;
	}

	/**
	 * Tells an event soon, after those before it.
	 * @param listeners to whom
	 * @param event what; made on this thread
	 * @param most how many may wait to be told
	 * @return {@code false} if as many wait already
	 */
	boolean tell(List<Watcher> listeners, Supplier<QueueEvent> event, int most) {
		if (this.untold.incrementAndGet() > most) {
			this.untold.decrementAndGet();
			return false;
		}
		this.thread.execute(() -> {
			this.untold.decrementAndGet();
			if (isThere(listeners)) {
				QueueEvent made = event.get();
				listeners.forEach((listener) -> tell(listener, made));
			}
		});
		return true;
	}

	/**
	 * Does something else for listeners, after all that is to be told already.
	 * @param listeners for whom
	 * @param task what
	 */
	void execute(List<Watcher> listeners, Runnable task) {
		this.thread.execute(() -> {
			if (isThere(listeners)) {
				task.run();
			}
		});
	}

	private static boolean isThere(List<Watcher> listeners) {
		return listeners.stream().anyMatch((listener) -> !listener.isClosed);
	}

	private static void tell(Watcher watcher, QueueEvent event) {
		try {
			if (!watcher.isClosed) {
				watcher.listener.accept(event);
			}
		}
		catch (Throwable ex) {
			log.error("A listener to the queues failed at {}", event, ex);
		}
	}

	@Override
	public void close() {
		this.thread.close();
	}

}
