package io.roster.coordination;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

import org.apache.zookeeper.KeeperException.Code;

/**
 * The lists of children that may exceed the client's {@code jute.maxbuffer}. A request
 * for such a list would break the connection for the whole process, so the list must be
 * {@linkplain ListMeasurement measured} first. Guarded by the mirror's lock.
 */
final class LongLists {

	/**
	 * The time after which a list is measured again, because its names may be shorter.
	 */
	private static final long VALID_NANOS = Duration.ofMinutes(10).toNanos();

	/** The bytes of a name of 256 characters. Usual names are much shorter. */
	private static final int LONG_NAME_BYTES = 260;

	private final LongSupplier ticker;

	/** The number of children at the last lost connection, by path. */
	private final Map<String, Integer> suspects = new HashMap<>();

	private final Map<String, Size> oversized = new HashMap<>();

	LongLists(LongSupplier ticker) {
		this.ticker = ticker;
	}

	/**
	 * Records that the connection was lost again while only this list was being read.
	 */
	void suspect(String path, int children) {
		this.suspects.put(path, children);
	}

	/**
	 * Returns whether the list may be requested only after a measurement.
	 */
	boolean isSuspect(String path) {
		return this.suspects.containsKey(path);
	}

	/**
	 * Runs the step once a suspect is found to fit into a response. Otherwise ends the
	 * watch, and delays the mirror's next attempt.
	 */
	void continueIfFits(SubtreeWatch watch, String path, int children, Runnable step) {
		int buffer = watch.maxResponseBytes();
		if (isKnownToBeTooLong(path, children, buffer)) {
			giveUp(watch, path, children);
			return;
		}
		ListMeasurement.start(watch.mirror.coordination(), path, buffer,
				(measurement) -> watch.runAfterEvents(() -> onMeasured(watch, path, children, measurement, step)));
	}

	private void onMeasured(SubtreeWatch watch, String path, int children, ListMeasurement measurement, Runnable step) {
		if (measurement.outcome() == ListMeasurement.Outcome.LOST) {
			watch.mirror.retry().recordLostMeasurement(path, children);
			watch.mirror.detach(watch, Code.CONNECTIONLOSS);
			return;
		}
		int buffer = watch.maxResponseBytes();
		boolean isMeasured = measurement.outcome() == ListMeasurement.Outcome.MEASURED;
		long bytes = isMeasured ? measurement.bytes() : estimateSize(path, children, buffer);
		if (bytes >= buffer) {
			this.oversized.put(path, new Size(children, bytes, this.ticker.getAsLong()));
			giveUp(watch, path, children);
			return;
		}
		this.suspects.remove(path);
		this.oversized.remove(path);
		step.run();
	}

	private static void giveUp(SubtreeWatch watch, String path, int children) {
		watch.mirror.retry().recordTooManyChildren(path, children, watch.maxResponseBytes());
		watch.mirror.detach(watch, Code.CONNECTIONLOSS);
	}

	private boolean isKnownToBeTooLong(String path, int children, int buffer) {
		Size size = this.oversized.get(path);
		if (size == null || this.ticker.getAsLong() - size.measuredAt() >= VALID_NANOS) {
			return false;
		}
		return size.bytes() * children / Math.max(1, size.children()) >= buffer;
	}

	/**
	 * Estimates the size of a suspect that cannot be measured. By this estimate, the list
	 * fits if even long names would, or if it has lost a tenth of its children.
	 */
	private long estimateSize(String path, int children, int buffer) {
		int childrenAtLoss = Math.max(1, this.suspects.getOrDefault(path, children));
		long bytesAtLoss = Math.min((long) childrenAtLoss * LONG_NAME_BYTES, buffer * 10L / 9);
		return bytesAtLoss * children / childrenAtLoss;
	}

	void clear() {
		this.suspects.clear();
		this.oversized.clear();
	}

	private record Size(int children, long bytes, long measuredAt) {
	}

}
