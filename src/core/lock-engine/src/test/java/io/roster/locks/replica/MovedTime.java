package io.roster.locks.replica;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that runs until it is stopped, and can be moved on.
 */
final class MovedTime implements LongSupplier {

	private final AtomicLong moved = new AtomicLong();

	private volatile LongSupplier base = System::nanoTime;

	private volatile Runnable afterAdvance = () -> {
	};

	@Override
	public long getAsLong() {
		return this.base.getAsLong() + this.moved.get();
	}

	void stop() {
		long now = System.nanoTime();
		this.base = () -> now;
	}

	/** Continues as if the clock had never stopped. */
	void resume() {
		this.base = System::nanoTime;
	}

	void advance(Duration by) {
		this.moved.addAndGet(by.toNanos());
		this.afterAdvance.run();
	}

	void afterAdvance(Runnable action) {
		this.afterAdvance = action;
	}

}
