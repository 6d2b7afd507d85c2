package io.roster.registry.instances.findings;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

import io.roster.registry.instances.history.HistoryEvent;
import org.jspecify.annotations.Nullable;

/**
 * The instances of one service that have died, and are not replaced.
 * <p>
 * Nobody tells Roster how many instances a service should have. So each instance that
 * joins replaces one that has just stopped, or else one that has died. If there is
 * neither, the instance is a <em>spare</em>: it may replace one that is about to stop, or
 * whose session or TTL has not ended yet. A replacement at the same endpoint comes first.
 */
final class Deaths {

	/**
	 * How far a normal stop and its replacement may be apart, and how long before a death
	 * its replacement may join. This is longer than a session of ZooKeeper, and than a
	 * lease of Eureka.
	 */
	static final Duration REPLACEMENT = Duration.ofMinutes(2);

	/** Instances that join within this time do not replace each other. */
	private static final Duration SAME_START = Duration.ofSeconds(10);

	private final Unmatched deaths = new Unmatched();

	private final Unmatched stops = new Unmatched();

	private final Unmatched spares = new Unmatched();

	private final Map<String, HistoryEvent> joinsByPath = new HashMap<>();

	void join(HistoryEvent join) {
		this.joinsByPath.put(join.path(), join);
		boolean isReplacement = this.deaths.takeAt(join.endpoint())
				|| this.stops.takeNewestAfter(join.at().minus(REPLACEMENT)) || this.deaths.takeNewestAfter(Instant.MIN);
		if (!isReplacement) {
			this.spares.add(join);
		}
	}

	/**
	 * Adds a departure.
	 * @param lostAt when the instance was lost: before its departure if it had failed
	 */
	void leave(HistoryEvent departure, Instant lostAt, boolean isDeath) {
		HistoryEvent ownJoin = this.joinsByPath.remove(departure.path());
		this.spares.take(ownJoin);
		Instant earliest = earliestReplacement((ownJoin != null) ? ownJoin.at() : null, lostAt);
		boolean isReplaced = this.spares.takeAt(departure.endpoint()) || this.spares.takeNewestAfter(earliest);
		if (!isReplaced) {
			(isDeath ? this.deaths : this.stops).add(departure);
		}
	}

	/** Returns the time after which a new instance may replace one that is lost. */
	static Instant earliestReplacement(@Nullable Instant joinedAt, Instant lostAt) {
		Instant earliest = lostAt.minus(REPLACEMENT);
		if (joinedAt != null && joinedAt.plus(SAME_START).isAfter(earliest)) {
			earliest = joinedAt.plus(SAME_START);
		}
		return earliest.isBefore(lostAt) ? earliest : lostAt;
	}

	/** Returns the departures after a time, oldest first. */
	List<HistoryEvent> after(Instant time) {
		return this.deaths.byTime.stream().filter((death) -> death.at().isAfter(time)).toList();
	}

	/** Events that wait for their counterpart. Each can be taken once. */
	private static final class Unmatched {

		private final NavigableSet<HistoryEvent> byTime = new TreeSet<>(
				Comparator.comparing(HistoryEvent::at).thenComparing(HistoryEvent::path));

		private final Map<String, HistoryEvent> lastByEndpoint = new HashMap<>();

		void add(HistoryEvent event) {
			this.byTime.add(event);
			this.lastByEndpoint.put(event.endpoint(), event);
		}

		boolean take(@Nullable HistoryEvent event) {
			return event != null && this.byTime.remove(event);
		}

		boolean takeAt(String endpoint) {
			return take(this.lastByEndpoint.get(endpoint));
		}

		boolean takeNewestAfter(Instant time) {
			return !this.byTime.isEmpty() && this.byTime.last().at().isAfter(time) && take(this.byTime.last());
		}

	}

}
