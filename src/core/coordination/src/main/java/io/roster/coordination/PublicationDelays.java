package io.roster.coordination;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures how long a mirror takes to publish events, and reports the delays to
 * observers.
 */
final class PublicationDelays {

	private static final Logger logger = LoggerFactory.getLogger(PublicationDelays.class);

	private final LongSupplier ticker;

	private final List<LongConsumer> observers = new CopyOnWriteArrayList<>();

	PublicationDelays(LongSupplier ticker) {
		this.ticker = ticker;
	}

	Subscription add(LongConsumer observer) {
		this.observers.add(observer);
		return () -> this.observers.remove(observer);
	}

	/**
	 * Returns the current ticker time in nanoseconds, for timestamping a received event.
	 */
	long now() {
		return this.ticker.getAsLong();
	}

	/**
	 * Reports the nanoseconds elapsed since the given time to all observers, and logs any
	 * observer's failure.
	 */
	void reportDelay(long receivedAt) {
		long nanos = Math.max(0, now() - receivedAt);
		for (LongConsumer observer : this.observers) {
			try {
				observer.accept(nanos);
			}
			catch (RuntimeException | Error ex) {
				logger.error("The observer {} of publications failed", observer, ex);
			}
		}
	}

}
