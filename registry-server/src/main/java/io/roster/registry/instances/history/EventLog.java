package io.roster.registry.instances.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * The events that are kept in memory, each once, in the order of their transactions. Safe
 * for use by many threads.
 */
@RequiredArgsConstructor
final class EventLog {

	private final int most;

	private final TreeSet<EventRecord> ordered = new TreeSet<>(EventRecord.ORDER);

	private final Map<EventRecord.Key, EventRecord> byKey = new HashMap<>();

	/** Of those, what is as all replicas have it. */
	private final Set<EventRecord.Key> written = new HashSet<>();

	/** The newest transaction of which something is no longer kept. */
	private long forgotten;

	/**
	 * Adds an event as it is written down for all replicas, in place of what this one has
	 * made of it. Where it is written twice, the first one counts.
	 * @return whether the event is new, and is kept
	 */
	synchronized boolean replace(EventRecord eventRecord) {
		return this.written.add(eventRecord.key()) && add(eventRecord);
	}

	/**
	 * Adds an event, in place of an event with the same key.
	 * @return whether the event is new, and is kept
	 */
	synchronized boolean add(EventRecord eventRecord) {
		EventRecord before = this.byKey.put(eventRecord.key(), eventRecord);
		if (before != null) {
			this.ordered.remove(before);
		}
		this.ordered.add(eventRecord);
		while (this.ordered.size() > this.most) {
			forgetFirst();
		}
		return before == null && contains(eventRecord.key());
	}

	private void forgetFirst() {
		EventRecord first = Objects.requireNonNull(this.ordered.pollFirst());
		this.byKey.remove(first.key());
		this.written.remove(first.key());
		forgotten(first.zxid());
	}

	/** Something that happened in a transaction is not kept. */
	synchronized void forgotten(long zxid) {
		this.forgotten = Math.max(this.forgotten, zxid);
	}

	synchronized boolean contains(EventRecord.Key key) {
		return this.byKey.containsKey(key);
	}

	synchronized void forgetBefore(Instant oldest) {
		while (!this.ordered.isEmpty() && this.ordered.first().at().isBefore(oldest)) {
			forgetFirst();
		}
	}

	synchronized void clear() {
		this.ordered.clear();
		this.byKey.clear();
		this.written.clear();
		this.forgotten = 0;
	}

	/**
	 * What happened later than a transaction. All events of a transaction come together.
	 * @param after the transaction
	 * @param limit how many
	 * @param service whose events; {@code null} for all services
	 * @return the oldest of them
	 */
	synchronized EventsView after(long after, int limit, @Nullable String service) {
		List<HistoryEvent> events = new ArrayList<>();
		boolean hasGap = after > 0 && this.forgotten > after;
		long last = after;
		for (EventRecord eventRecord : this.ordered) {
			if (eventRecord.zxid() <= after || (service != null && !service.equals(eventRecord.service()))) {
				continue;
			}
			if (events.size() >= limit && eventRecord.zxid() != last) {
				return new EventsView(events, true, hasGap);
			}
			events.add(eventRecord.event());
			last = eventRecord.zxid();
		}
		return new EventsView(events, false, hasGap);
	}

	synchronized List<HistoryEvent> recent(int limit) {
		return this.ordered.descendingSet().stream().limit(limit).map(EventRecord::event).toList();
	}

}
