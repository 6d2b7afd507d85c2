package io.roster.discovery.directory;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import io.roster.coordination.Subscription;

/**
 * The age of the lists, and the listeners for their staleness. Thread-safe.
 */
final class Staleness {

	private final List<MirroredRoot> roots;

	private final BooleanSupplier fromEnsemble;

	private final LongSupplier ticker;

	private final boolean restored;

	/** When the restored lists were true, on the ticker. */
	private final long asOf;

	private final List<ListenerQueue<Boolean>> listeners = new CopyOnWriteArrayList<>();

	private boolean told;

	/**
	 * Begins without listeners.
	 * @param roots the mirrors, that of the sequential layout first
	 * @param fromEnsemble whether the lists come from the ensemble, and not from the file
	 * @param ticker nanoseconds of a monotonic clock
	 * @param restored how old the lists from the file are, negative if there are none
	 */
	Staleness(List<MirroredRoot> roots, BooleanSupplier fromEnsemble, LongSupplier ticker, Duration restored) {
		this.roots = roots;
		this.fromEnsemble = fromEnsemble;
		this.ticker = ticker;
		this.restored = !restored.isNegative();
		this.asOf = ticker.getAsLong() - restored.toNanos();
		this.told = stale();
	}

	boolean stale() {
		if (this.restored && !this.fromEnsemble.getAsBoolean()) {
			return true;
		}
		for (MirroredRoot each : this.roots) {
			if (counts(each) && each.mirror().stale()) {
				return true;
			}
		}
		return false;
	}

	Duration age() {
		if (this.restored && !this.fromEnsemble.getAsBoolean()) {
			return Duration.ofNanos(Math.max(0, this.ticker.getAsLong() - this.asOf));
		}
		Duration oldest = Duration.ZERO;
		for (MirroredRoot each : this.roots) {
			if (counts(each)) {
				Duration age = each.mirror().age();
				oldest = (age.compareTo(oldest) > 0) ? age : oldest;
			}
		}
		return oldest;
	}

	/** A layout that was always refused does not make the other one old. */
	private boolean counts(MirroredRoot root) {
		return root.isLoaded() || root == this.roots.get(0) || root.mirror().refusal() == null;
	}

	Subscription add(StalenessListener listener) {
		ListenerQueue<Boolean> listenerQueue = new ListenerQueue<>(listener::onStaleness);
		synchronized (this) {
			listenerQueue.put(this.told);
			this.listeners.add(listenerQueue);
		}
		listenerQueue.deliver();
		look();
		return () -> {
			listenerQueue.close();
			this.listeners.remove(listenerQueue);
		};
	}

	/** Calls the listeners if the staleness has changed. */
	void look() {
		synchronized (this) {
			boolean now = stale();
			if (now != this.told) {
				this.told = now;
				this.listeners.forEach((each) -> each.put(now));
			}
		}
		this.listeners.forEach(ListenerQueue::deliver);
	}

	void close() {
		this.listeners.forEach(ListenerQueue::close);
		this.listeners.clear();
	}

}
