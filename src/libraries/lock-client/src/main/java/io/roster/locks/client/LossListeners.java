package io.roster.locks.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listeners to notify when a particular lock is lost: first the client's listeners,
 * then the lock's own. Guarded by the monitor of the owning {@link HeldLock}.
 */
final class LossListeners {

	private static final Logger log = LoggerFactory.getLogger(LossListeners.class);

	private final Executor executor;

	private final List<Consumer<LostLock>> listeners;

	LossListeners(Executor executor, List<Consumer<LostLock>> clientListeners) {
		this.executor = executor;
		this.listeners = new ArrayList<>(clientListeners);
	}

	void add(Consumer<LostLock> listener) {
		this.listeners.add(listener);
	}

	/**
	 * Removes all listeners for this lock, including those copied from the client.
	 */
	void clear() {
		this.listeners.clear();
	}

	/**
	 * Notifies all listeners in order, asynchronously on the listener thread.
	 */
	void notifyListeners(LostLock lost) {
		this.listeners.forEach((listener) -> notifyListener(listener, lost));
	}

	/**
	 * Notifies the given listener asynchronously on the listener thread, and logs any
	 * failure.
	 */
	void notifyListener(Consumer<LostLock> listener, LostLock lost) {
		this.executor.execute(() -> {
			try {
				listener.accept(lost);
			}
			catch (Throwable ex) {
				log.error("A listener for the loss of lock {} failed", lost.lock(), ex);
			}
		});
	}

}
