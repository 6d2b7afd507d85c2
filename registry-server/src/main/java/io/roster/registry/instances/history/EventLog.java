package io.roster.registry.instances.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import lombok.RequiredArgsConstructor;

/**
 * A bounded in-memory log of events, without duplicates and ordered by zxid. This class
 * is thread-safe.
 */
@RequiredArgsConstructor
final class EventLog {

	private final int capacity;

	private final TreeSet<EventRecord> ordered = new TreeSet<>(EventRecord.ORDER);

	private final Map<EventRecord.Key, EventRecord> byKey = new HashMap<>();

	private final Map<String, TreeSet<EventRecord>> byAddress = new HashMap<>();

	/**
	 * The keys of the events that were read from ZooKeeper, and are therefore identical
	 * on all replicas.
	 */
	private final Set<EventRecord.Key> storedKeys = new HashSet<>();

	/**
	 * The highest zxid of any event that has been discarded.
	 */
	private long lastDiscardedZxid;

	private long changeCount;

	/**
	 * Adds an event that was read from ZooKeeper, replacing the version that this replica
	 * observed itself. If an event was stored twice, the first copy wins.
	 * @return whether the event is new and was retained
	 */
	synchronized boolean addStored(EventRecord eventRecord) {
		return this.storedKeys.add(eventRecord.key()) && add(eventRecord);
	}

	/**
	 * Adds an event, replacing any event with the same key. Evicts the oldest events if
	 * the log is full.
	 * @return whether the event is new and was retained
	 */
	synchronized boolean add(EventRecord eventRecord) {
		EventRecord before = this.byKey.put(eventRecord.key(), eventRecord);
		if (before != null) {
			unlist(before);
		}
		list(eventRecord);
		while (this.ordered.size() > this.capacity) {
			evictOldest();
		}
		return before == null && contains(eventRecord.key());
	}

	private void list(EventRecord eventRecord) {
		this.changeCount++;
		this.ordered.add(eventRecord);
		if (eventRecord.address() != null) {
			this.byAddress.computeIfAbsent(eventRecord.address(), (_) -> new TreeSet<>(EventRecord.ORDER))
				.add(eventRecord);
		}
	}

	private void unlist(EventRecord eventRecord) {
		this.changeCount++;
		this.ordered.remove(eventRecord);
		if (eventRecord.address() != null) {
			this.byAddress.computeIfPresent(eventRecord.address(), (_, events) -> {
				events.remove(eventRecord);
				return events.isEmpty() ? null : events;
			});
		}
	}

	private void evictOldest() {
		EventRecord first = this.ordered.first();
		unlist(first);
		this.byKey.remove(first.key());
		this.storedKeys.remove(first.key());
		markDiscarded(first.zxid());
	}

	/**
	 * Records that an event with the given zxid was discarded, so that queries from an
	 * earlier revision report a gap.
	 */
	synchronized void markDiscarded(long zxid) {
		this.lastDiscardedZxid = Math.max(this.lastDiscardedZxid, zxid);
	}

	/**
	 * Returns a number that rises whenever an event is added, replaced or removed.
	 */
	synchronized long changeCount() {
		return this.changeCount;
	}

	synchronized boolean contains(EventRecord.Key key) {
		return this.byKey.containsKey(key);
	}

	/**
	 * Removes events from the start of the log while they are older than the given time,
	 * and records them as discarded.
	 */
	synchronized void evictBefore(Instant oldest) {
		while (!this.ordered.isEmpty() && this.ordered.first().at().isBefore(oldest)) {
			evictOldest();
		}
	}

	/**
	 * Removes all events and resets the record of discarded events, so that queries
	 * report no gap.
	 */
	synchronized void clear() {
		this.changeCount++;
		this.ordered.clear();
		this.byAddress.clear();
		this.byKey.clear();
		this.storedKeys.clear();
		this.lastDiscardedZxid = 0;
	}

	/**
	 * Returns a page of the events that follow a transaction. The events of one
	 * transaction are never split, so the page may exceed the limit. The page indicates
	 * whether more events follow, and reports a gap if {@code after} is positive and a
	 * later event has been discarded.
	 * @param after the zxid after which the page starts
	 * @param limit the number of events to return
	 * @param isWanted selects the events
	 * @return the oldest matching events
	 */
	synchronized EventsView findAfter(long after, int limit, Predicate<EventRecord> isWanted) {
		List<HistoryEvent> events = new ArrayList<>();
		boolean hasGap = after > 0 && this.lastDiscardedZxid > after;
		long last = after;
		for (EventRecord eventRecord : this.ordered) {
			if (eventRecord.zxid() <= after || !isWanted.test(eventRecord)) {
				continue;
			}
			if (events.size() >= limit && eventRecord.zxid() != last) {
				return new EventsView(events, true, hasGap);
			}
			events.add(eventRecord.toHistoryEvent());
			last = eventRecord.zxid();
		}
		return new EventsView(events, false, hasGap);
	}

	/**
	 * Returns the most recent events, newest first.
	 */
	synchronized List<HistoryEvent> findRecent(int limit) {
		return this.ordered.descendingSet().stream().limit(limit).map(EventRecord::toHistoryEvent).toList();
	}

	/**
	 * Returns the events that are later than a time, oldest first.
	 */
	synchronized List<HistoryEvent> findSince(Instant time) {
		return this.ordered.stream()
			.filter((each) -> each.at().isAfter(time))
			.map(EventRecord::toHistoryEvent)
			.toList();
	}

	/**
	 * Returns the most recent events of the instances with a wanted address, newest
	 * first.
	 */
	synchronized List<HistoryEvent> findRecent(int limit, Predicate<String> isWantedAddress) {
		return this.byAddress.entrySet()
			.stream()
			.filter((entry) -> isWantedAddress.test(entry.getKey()))
			.flatMap((entry) -> entry.getValue().descendingSet().stream().limit(limit))
			.sorted(EventRecord.ORDER.reversed())
			.limit(limit)
			.map(EventRecord::toHistoryEvent)
			.toList();
	}

}
