package io.roster.registry.instances.findings;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.instances.history.InstanceHistory;

/**
 * The events that the findings depend on, by service. Does not change once it is created.
 */
final class RecentEvents {

	private final long historyChanges;

	/** The time at which the oldest event ceases to be recent. */
	private final Instant validUntil;

	private final Map<String, Timeline> timelines = new HashMap<>();

	private final Map<String, List<HistoryEvent>> losses;

	private final Flapping flapping;

	RecentEvents(InstanceHistory history, Instant now) {
		// The count comes first, so that it is never newer than the events.
		this.historyChanges = history.changeCount();
		List<HistoryEvent> events = history.since(now.minus(Timeline.LENGTH));
		this.validUntil = events.stream()
			.map(HistoryEvent::at)
			.min(Comparator.naturalOrder())
			.map((oldest) -> oldest.plus(Timeline.LENGTH))
			.orElse(Instant.MAX);
		events.forEach((event) -> this.timelines.computeIfAbsent(event.service(), (_) -> new Timeline()).add(event));
		this.losses = events.stream().filter(Flapping::isLoss).collect(Collectors.groupingBy(HistoryEvent::service));
		this.flapping = new Flapping(events);
	}

	/** Returns whether reading the history again would give the same events. */
	boolean isCurrent(InstanceHistory history, Instant now) {
		return history.changeCount() == this.historyChanges && now.isBefore(this.validUntil);
	}

	Timeline timelineOf(String service) {
		Timeline timeline = this.timelines.get(service);
		return (timeline != null) ? timeline : new Timeline();
	}

	Set<String> servicesWithLosses() {
		return this.losses.keySet();
	}

	/** Returns the departures without a normal stop, oldest first. */
	List<HistoryEvent> lossesOf(String service) {
		return this.losses.getOrDefault(service, List.of());
	}

	Flapping flapping() {
		return this.flapping;
	}

}
