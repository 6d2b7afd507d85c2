package io.roster.registry.instances.findings;

import java.time.Instant;

import io.roster.registry.instances.history.HistoryEvent;
import org.jspecify.annotations.Nullable;

/**
 * The time in which one instance was part of its service.
 *
 * @param path the path of its znode
 * @param endpoint its address and port
 * @param start when it joined, or {@code null} if that was before the known events
 * @param end its end, or {@code null} if it still runs
 */
record Lifetime(String path, String endpoint, @Nullable Instant start, @Nullable End end) {

	boolean leftBefore(Instant time) {
		return this.end != null && this.end.departure() != null && this.end.at().isBefore(time);
	}

	/**
	 * The end of an instance.
	 *
	 * @param at when it left, or ceased to answer
	 * @param lostAt since when it has not served: before {@code at} if it had failed
	 * @param isLoss {@code false} if it may have ended by plan
	 * @param departure the event, or {@code null} if its entry is still registered
	 */
	record End(Instant at, Instant lostAt, boolean isLoss, @Nullable HistoryEvent departure) {
	}

}
