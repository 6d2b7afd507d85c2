package io.roster.discovery.directory;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue of pending events for one listener. The caller adds events under its own lock,
 * which determines their order. The events are delivered outside of that lock, one at a
 * time, by whichever thread calls {@link #deliver} first.
 *
 * @param <E> the type of the events
 */
class ListenerQueue<E> {

	private static final Logger log = LoggerFactory.getLogger(ListenerQueue.class);

	private final Consumer<E> listener;

	private final Queue<E> events = new ConcurrentLinkedQueue<>();

	/**
	 * The number of unprocessed calls to {@link #deliver}. The thread that raises it from
	 * zero performs the delivery.
	 */
	private final AtomicInteger deliveryRequests = new AtomicInteger();

	private volatile boolean closed;

	ListenerQueue(Consumer<E> listener) {
		this.listener = listener;
	}

	/**
	 * Queues an event without delivering it, even if the queue is closed.
	 */
	void enqueue(E event) {
		this.events.add(event);
	}

	/**
	 * Delivers all queued events on the calling thread. Returns immediately if a delivery
	 * is already in progress, which then also handles the new events.
	 */
	void deliver() {
		if (this.deliveryRequests.getAndIncrement() != 0) {
			return;
		}
		int requestsToHandle = 1;
		do {
			for (E event = this.events.poll(); event != null; event = this.events.poll()) {
				notifyListener(event);
			}
			requestsToHandle = this.deliveryRequests.addAndGet(-requestsToHandle);
		}
		while (requestsToHandle != 0);
	}

	private void notifyListener(E event) {
		if (this.closed) {
			return;
		}
		try {
			this.listener.accept(event);
		}
		catch (RuntimeException | Error ex) {
			log.error("a listener failed on {}", event.getClass().getSimpleName(), ex);
		}
	}

	/**
	 * Stops notifying the listener, including of events that are already queued.
	 */
	void close() {
		this.closed = true;
	}

}
