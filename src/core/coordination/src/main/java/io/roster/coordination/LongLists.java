package io.roster.coordination;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

import org.apache.zookeeper.KeeperException.Code;

/**
 * The lists of children that may exceed the client's {@code jute.maxbuffer}. A request
 * for such a list would break the connection for the whole process, so the list is
 * {@linkplain ListMeasurement measured} first. A list that cannot be measured is
 * requested with growing pauses. Guarded by the mirror's lock.
 */
final class LongLists {

	/**
	 * The time after which a list is measured again, because its names may be shorter.
	 */
	private static final long VALID_NANOS = Duration.ofMinutes(10).toNanos();

	private final LongSupplier ticker;

	private final Set<String> suspects = new HashSet<>();

	private final Map<String, Size> oversized = new HashMap<>();

	LongLists(LongSupplier ticker) {
		this.ticker = ticker;
	}

	/**
	 * Records that the connection was lost again while only this list was being read.
	 */
	void suspect(String path) {
		this.suspects.add(path);
	}

	/**
	 * Returns whether the list may be requested only after a measurement.
	 */
	boolean isSuspect(String path) {
		return this.suspects.contains(path);
	}

	/**
	 * Runs the step if a suspect fits into a response, or if no separate session can list
	 * it. Otherwise ends the watch, and delays the mirror's next attempt.
	 */
	void continueIfFits(SubtreeWatch watch, String path, int children, Runnable step) {
		int buffer = watch.maxResponseBytes();
		if (isKnownToBeTooLong(path, children, buffer)) {
			giveUp(watch, path, children);
			return;
		}
		ListMeasurement.start(watch.mirror.connection::buildSeparateClient, path, buffer,
				(measurement) -> watch.runAfterEvents(() -> onMeasured(watch, path, children, measurement, step)));
	}

	private void onMeasured(SubtreeWatch watch, String path, int children, ListMeasurement measurement, Runnable step) {
		if (measurement.outcome() == ListMeasurement.Outcome.LOST) {
			watch.mirror.retry().recordLostMeasurement(path, children);
			watch.mirror.detach(watch, Code.CONNECTIONLOSS);
			return;
		}
		if (measurement.outcome() == ListMeasurement.Outcome.UNAVAILABLE) {
			watch.mirror.retry().recordUnmeasuredListing(path, children);
		}
		else if (measurement.bytes() >= watch.maxResponseBytes()) {
			this.oversized.put(path, new Size(children, measurement.bytes(), this.ticker.getAsLong()));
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

	void clear() {
		this.suspects.clear();
		this.oversized.clear();
	}

	private record Size(int children, long bytes, long measuredAt) {
	}

}
