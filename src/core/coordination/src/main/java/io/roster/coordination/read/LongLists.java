package io.roster.coordination.read;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides whether a list of children may be requested. A response that exceeds the
 * client's {@code jute.maxbuffer} would break the connection for the whole process, so a
 * suspect list is {@linkplain ListMeasurement measured} first. {@link ListGuard} acts on
 * the verdicts. Guarded by the mirror's lock.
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

	void suspect(String path) {
		this.suspects.add(path);
	}

	/**
	 * Returns the verdict on a list from what is known so far.
	 * @param children the current number of children
	 * @param buffer the maximum response size in bytes
	 */
	Verdict check(String path, int children, int buffer) {
		if (!this.suspects.contains(path)) {
			return Verdict.LIST;
		}
		return isKnownToBeTooLong(path, children, buffer) ? Verdict.TOO_LONG : Verdict.MEASURE;
	}

	private boolean isKnownToBeTooLong(String path, int children, int buffer) {
		Size size = this.oversized.get(path);
		if (size == null || this.ticker.getAsLong() - size.measuredAt() >= VALID_NANOS) {
			return false;
		}
		return size.bytes() * children / Math.max(1, size.children()) >= buffer;
	}

	/**
	 * Returns the verdict on a list that has been measured. A list that may be requested
	 * is no longer a suspect.
	 */
	Verdict recordMeasurement(String path, int children, int buffer, ListMeasurement measurement) {
		if (measurement.outcome() == ListMeasurement.Outcome.LOST) {
			return Verdict.MEASURE_LATER;
		}
		boolean isMeasured = measurement.outcome() == ListMeasurement.Outcome.MEASURED;
		if (isMeasured && measurement.bytes() >= buffer) {
			this.oversized.put(path, new Size(children, measurement.bytes(), this.ticker.getAsLong()));
			return Verdict.TOO_LONG;
		}
		this.suspects.remove(path);
		this.oversized.remove(path);
		return isMeasured ? Verdict.LIST : Verdict.LIST_UNMEASURED;
	}

	void clear() {
		this.suspects.clear();
		this.oversized.clear();
	}

	enum Verdict {

		/** The list may be requested. */
		LIST,

		/** No separate session can measure the list, so only a request shows its size. */
		LIST_UNMEASURED,

		/** The list must be measured first. */
		MEASURE,

		/** The connection of the measurement broke, too. */
		MEASURE_LATER,

		/** The list must not be requested. */
		TOO_LONG

	}

	private record Size(int children, long bytes, long measuredAt) {
	}

}
