package io.roster.registry.instances.findings;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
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

	/** The departure that each join replaces. */
	private final Map<HistoryEvent, HistoryEvent> replacedByJoin = new HashMap<>();

	private final Map<HistoryEvent, HistoryEvent> joinsByDeparture = new HashMap<>();

	void join(HistoryEvent join) {
		this.joinsByPath.put(join.path(), join);
		this.deaths.takeAt(join.endpoint())
			.or(() -> this.stops.takeNewestAfter(join.at().minus(REPLACEMENT)))
			.or(() -> this.deaths.takeNewestAfter(Instant.MIN))
			.ifPresentOrElse((departure) -> this.replacedByJoin.put(join, departure), () -> this.spares.add(join));
	}

	/**
	 * Adds a departure.
	 * @param lostAt when the instance was lost: before its departure if it had failed
	 */
	void leave(HistoryEvent departure, Instant lostAt, boolean isDeath) {
		HistoryEvent ownJoin = this.joinsByPath.remove(departure.path());
		if (ownJoin != null) {
			this.spares.take(ownJoin);
			this.joinsByDeparture.put(departure, ownJoin);
		}
		Instant earliest = earliestReplacement((ownJoin != null) ? ownJoin.at() : null, lostAt);
		Unmatched unreplaced = isDeath ? this.deaths : this.stops;
		this.spares.takeAt(departure.endpoint())
			.or(() -> this.spares.takeNewestAfter(earliest))
			.ifPresentOrElse((spare) -> this.replacedByJoin.put(spare, departure), () -> unreplaced.add(departure));
	}

	/**
	 * Returns whether an instance replaces one that has joined before a time, directly or
	 * through other instances.
	 */
	boolean continuesOneBefore(String path, Instant time) {
		HistoryEvent departure = this.replacedByJoin.get(this.joinsByPath.get(path));
		while (departure != null) {
			HistoryEvent join = this.joinsByDeparture.get(departure);
			if (join == null || !join.at().isAfter(time)) {
				return true;
			}
			departure = this.replacedByJoin.get(join);
		}
		return false;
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

		Optional<HistoryEvent> take(@Nullable HistoryEvent event) {
			if (event == null || !this.byTime.remove(event)) {
				return Optional.empty();
			}
			return Optional.of(event);
		}

		Optional<HistoryEvent> takeAt(String endpoint) {
			return take(this.lastByEndpoint.get(endpoint));
		}

		Optional<HistoryEvent> takeNewestAfter(Instant time) {
			boolean hasOne = !this.byTime.isEmpty() && this.byTime.last().at().isAfter(time);
			return hasOne ? take(this.byTime.last()) : Optional.empty();
		}

	}

}
