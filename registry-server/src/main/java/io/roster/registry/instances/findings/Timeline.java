package io.roster.registry.instances.findings;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.instances.history.HistoryEvent.Cause;
import io.roster.registry.instances.history.HistoryEvent.Change;
import org.jspecify.annotations.Nullable;

/**
 * What the recent events of one service say about its instances: which have died, and
 * since when the others are not up.
 */
final class Timeline {

	/** How long a death is reported. */
	private static final Duration DEATH_PERIOD = Duration.ofHours(1);

	/** How far back the events must reach. */
	static final Duration LENGTH = DEATH_PERIOD.plus(Deaths.REPLACEMENT);

	/** The two znodes of one instance are written within this time. */
	private static final Duration BOTH_ZNODES = Duration.ofSeconds(5);

	private final Deaths deaths = new Deaths();

	private final Map<String, HistoryEvent> lastMoveByEndpoint = new HashMap<>();

	private final Map<String, HistoryEvent> firstEventByEndpoint = new HashMap<>();

	private final Set<String> pathsThatWereUp = new HashSet<>();

	private final Set<String> failingPaths = new HashSet<>();

	private final Map<String, Instant> notUpSinceByPath = new HashMap<>();

	private @Nullable HistoryEvent lastEvent;

	/** Adds the next event, in the order of the history. */
	void add(HistoryEvent event) {
		this.lastEvent = event;
		this.firstEventByEndpoint.putIfAbsent(event.endpoint(), event);
		if (event.change() == Change.JOINED && !isSecondZnode(event)) {
			this.deaths.join(event);
		}
		if (event.change() != Change.LEFT) {
			recordStatus(event);
			return;
		}
		if (!isSecondZnode(event)) {
			this.deaths.leave(event, lossTime(event), isDeath(event));
		}
		// In Curator's layout, a restarted instance can have the same path.
		this.pathsThatWereUp.remove(event.path());
		this.failingPaths.remove(event.path());
		this.notUpSinceByPath.remove(event.path());
	}

	/** An instance can have a znode in each layout, and counts only once. */
	private boolean isSecondZnode(HistoryEvent event) {
		HistoryEvent previous = this.lastMoveByEndpoint.put(event.endpoint(), event);
		return previous != null && previous.change() == event.change() && !folderOf(previous).equals(folderOf(event))
				&& previous.at().plus(BOTH_ZNODES).isAfter(event.at());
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
			return departure.at();
		}
		return this.notUpSinceByPath.getOrDefault(departure.path(), departure.at());
	}

	/**
	 * Returns whether an instance has restarted or replaced one that was registered
	 * before a time, and so adds nothing to the service.
	 */
	boolean continuesOneBefore(Instance instance, Instant time) {
		HistoryEvent first = this.firstEventByEndpoint.get(instance.address() + ":" + instance.port());
		boolean isRestart = first != null && (first.change() != Change.JOINED || !first.at().isAfter(time));
		return isRestart || this.deaths.continuesOneBefore(instance.path(), time);
	}

	/**
	 * Returns the departures of the last hour that were not announced, and have no
	 * replacement.
	 */
	List<HistoryEvent> losses(Instant now) {
		return this.deaths.after(now.minus(DEATH_PERIOD));
	}

	/**
	 * Returns the last event if it is a departure of the last hour without a normal stop.
	 */
	@Nullable HistoryEvent finalLoss(Instant now) {
		HistoryEvent event = this.lastEvent;
		if (event == null || event.change() != Change.LEFT || event.cause() == Cause.CLOSED) {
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
