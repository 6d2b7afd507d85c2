package io.roster.registry.instances.findings;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.findings.Lifetime.End;
import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.instances.history.HistoryEvent.Cause;
import io.roster.registry.instances.history.HistoryEvent.Change;
import org.jspecify.annotations.Nullable;

/**
 * What the recent events of one service say about its instances: when they have joined
 * and left, and since when they are not up.
 */
final class Timeline {

	/** How long a death is reported. */
	static final Duration DEATH_PERIOD = Duration.ofHours(1);

	/**
	 * How far back the events must reach. {@link Replacements} omits the departures of
	 * the first overlap. Their replacements join within the second, and could hide a
	 * death within the third.
	 */
	static final Duration LENGTH = DEATH_PERIOD.plus(Replacements.OVERLAP.multipliedBy(3));

	/** The two znodes of one instance are written within this time. */
	private static final Duration BOTH_ZNODES = Duration.ofSeconds(5);

	private final List<Lifetime> ended = new ArrayList<>();

	private final Map<String, Lifetime> runningByPath = new HashMap<>();

	private final Map<String, String> firstZnodeBySecond = new HashMap<>();

	private final Map<String, HistoryEvent> lastMoveByEndpoint = new HashMap<>();

	private final Set<String> pathsThatWereUp = new HashSet<>();

	private final Set<String> failingPaths = new HashSet<>();

	private final Map<String, Instant> notUpSinceByPath = new HashMap<>();

	private @Nullable HistoryEvent lastEvent;

	private Instant lastTime = Instant.MIN;

	private boolean hasDeaths;

	/** Adds the next event, in the order of the history. */
	void add(HistoryEvent event) {
		this.lastEvent = event;
		// Joins and departures have their times from different clocks.
		this.lastTime = event.at().isAfter(this.lastTime) ? event.at() : this.lastTime.plusNanos(1);
		if (event.change() == Change.LEFT) {
			leave(event);
			return;
		}
		if (event.change() == Change.JOINED) {
			join(event);
		}
		recordStatus(event);
	}

	private void join(HistoryEvent event) {
		HistoryEvent twin = findTwin(event);
		if (twin != null) {
			this.firstZnodeBySecond.put(event.path(), twin.path());
		}
		else {
			this.runningByPath.put(event.path(), new Lifetime(event.path(), event.endpoint(), this.lastTime, null));
		}
	}

	private void leave(HistoryEvent event) {
		String path = event.path();
		if (findTwin(event) == null) {
			Lifetime running = this.runningByPath.remove(firstZnodeOf(path));
			boolean isDeath = isDeath(event);
			this.hasDeaths |= isDeath;
			if (running == null || wasUp(path) || isDeath) {
				End end = new End(this.lastTime, lossTime(event), isDeath, event);
				this.ended.add(new Lifetime(path, event.endpoint(), (running != null) ? running.start() : null, end));
			}
		}
		// In Curator's layout, a restarted instance can have the same path.
		this.firstZnodeBySecond.remove(path);
		this.pathsThatWereUp.remove(path);
		this.failingPaths.remove(path);
		this.notUpSinceByPath.remove(path);
	}

	/**
	 * Returns the same move of the instance's other znode. An instance can have a znode
	 * in each layout, and counts only once.
	 */
	private @Nullable HistoryEvent findTwin(HistoryEvent event) {
		HistoryEvent previous = this.lastMoveByEndpoint.put(event.endpoint(), event);
		boolean isTwin = previous != null && previous.change() == event.change()
				&& !folderOf(previous).equals(folderOf(event)) && previous.at().plus(BOTH_ZNODES).isAfter(event.at());
		return isTwin ? previous : null;
	}

	private String firstZnodeOf(String path) {
		return this.firstZnodeBySecond.getOrDefault(path, path);
	}

	private static String folderOf(HistoryEvent event) {
		return event.path().substring(0, event.path().lastIndexOf('/'));
	}

	private void recordStatus(HistoryEvent event) {
		if (isUp(event)) {
			this.pathsThatWereUp.add(event.path());
			this.notUpSinceByPath.remove(event.path());
		}
		else {
			this.notUpSinceByPath.putIfAbsent(event.path(), event.at());
		}
		if (event.reason() != null) {
			this.failingPaths.add(event.path());
		}
		else {
			this.failingPaths.remove(event.path());
		}
	}

	private static boolean isUp(HistoryEvent event) {
		return event.status() == null || event.status().equals(InstanceStatus.UP.name());
	}

	/**
	 * A departure that no replica has seen may have been a normal stop, and an instance
	 * that was out of service by plan may be stopped in any way.
	 */
	private boolean isDeath(HistoryEvent departure) {
		return departure.cause() == Cause.EXPIRED && (isUp(departure) || this.failingPaths.contains(departure.path()));
	}

	private Instant lossTime(HistoryEvent departure) {
		if (!this.failingPaths.contains(departure.path())) {
			return this.lastTime;
		}
		return this.notUpSinceByPath.getOrDefault(departure.path(), this.lastTime);
	}

	boolean hasDeaths() {
		return this.hasDeaths;
	}

	/**
	 * Returns the instances that have left, except those that were stopped before they
	 * were up.
	 */
	List<Lifetime> ended() {
		return List.copyOf(this.ended);
	}

	/** Returns the instances that have joined, have been up, and have not left. */
	List<Lifetime> running() {
		return this.runningByPath.values().stream().filter((instance) -> wasUp(instance.path())).toList();
	}

	/** Returns the instance with a znode, or {@code null} if no event shows its join. */
	@Nullable Lifetime joined(String path) {
		return this.runningByPath.get(firstZnodeOf(path));
	}

	/**
	 * Returns the last event if it is a departure of the last hour without a normal stop.
	 */
	@Nullable HistoryEvent finalLoss(Instant now) {
		HistoryEvent event = this.lastEvent;
		if (event == null || event.change() != Change.LEFT || event.cause().isPlanned()) {
			return null;
		}
		return event.at().isAfter(now.minus(DEATH_PERIOD)) ? event : null;
	}

	/** Returns whether one of the events shows the instance as up. */
	boolean wasUp(String path) {
		return this.pathsThatWereUp.contains(path);
	}

	/** Returns since when the instance is not up, or {@code null} if no event says so. */
	@Nullable Instant notUpSince(String path) {
		return this.notUpSinceByPath.get(path);
	}

}
