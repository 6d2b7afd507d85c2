package io.roster.coordination;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

import io.roster.coordination.thread.ApplicationClassLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listeners of one mirror. If a listener throws an exception, the others are still
 * notified.
 */
final class MirrorListeners {

	private static final Logger logger = LoggerFactory.getLogger(MirrorListeners.class);

	private final List<Entry> entries = new CopyOnWriteArrayList<>();

	private final Queue<Entry> newSubscribers = new ConcurrentLinkedQueue<>();

	/**
	 * Adds a listener, which receives no events until {@link #notifyNewSubscribers} is
	 * called. Closing the returned subscription removes the listener.
	 */
	Subscription add(MirrorListener listener) {
		Entry entry = new Entry(listener);
		this.newSubscribers.add(entry);
		return () -> {
			entry.unsubscribed = true;
			this.newSubscribers.remove(entry);
			this.entries.remove(entry);
		};
	}

	/**
	 * Removes all listeners, including those still waiting for their initial events. A
	 * notification in progress runs to completion.
	 */
	void clear() {
		this.newSubscribers.clear();
		this.entries.clear();
	}

	boolean hasNewSubscribers() {
		return !this.newSubscribers.isEmpty();
	}

	/**
	 * Delivers the initial events to each new subscriber, and includes the subscriber in
	 * all later notifications.
	 */
	void notifyNewSubscribers(List<MirrorEvent> initialEvents) {
		for (Entry entry = this.newSubscribers.poll(); entry != null; entry = this.newSubscribers.poll()) {
			this.entries.add(entry);
			initialEvents.forEach(entry::deliver);
		}
	}

	/**
	 * Delivers the event to all listeners except those still waiting for their initial
	 * events.
	 */
	void notifyListeners(MirrorEvent event) {
		this.entries.forEach((entry) -> entry.deliver(event));
	}

	private static final class Entry {

		private final MirrorListener listener;

		/** ZooKeeper's event thread has the loader of whoever created the session. */
		private final ClassLoader classLoader = ApplicationClassLoader.find();

		private volatile boolean unsubscribed;

		Entry(MirrorListener listener) {
			this.listener = listener;
		}

		/**
		 * Calls the listener unless it has unsubscribed, and logs any failure.
		 */
		void deliver(MirrorEvent event) {
			if (this.unsubscribed) {
				return;
			}
			Thread thread = Thread.currentThread();
			ClassLoader original = thread.getContextClassLoader();
			try {
				useClassLoader(thread, this.classLoader);
				this.listener.onEvent(event);
			}
			catch (RuntimeException | Error ex) {
				logger.error("The mirror's listener {} failed on {}", this.listener, event.getClass().getSimpleName(),
						ex);
			}
			finally {
				useClassLoader(thread, original);
			}
		}

		@SuppressWarnings("ReferenceEquality") // the same class loader
		private static void useClassLoader(Thread thread, ClassLoader classLoader) {
			if (thread.getContextClassLoader() != classLoader) {
				thread.setContextClassLoader(classLoader);
			}
		}

	}

}
