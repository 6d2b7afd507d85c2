package io.roster.command.status;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.roster.command.api.InstanceEvent;
import io.roster.command.terminal.Terminal;

/**
 * Analyzes instance events for flapping instances, which the service list does not show.
 * A loss is a departure without a normal stop. The thresholds of flapping match those of
 * the console's overview.
 *
 * @param events the history, oldest event first
 */
record InstanceLosses(List<InstanceEvent> events) {

	/**
	 * The period whose events are analyzed.
	 */
	static final Duration REPORTING_PERIOD = Duration.ofHours(1);

	private static final int FLAPPING_THRESHOLD = 3;

	/**
	 * The time without a loss after which the count of losses is reset.
	 */
	private static final Duration RESET_PERIOD = Duration.ofMinutes(10);

	/**
	 * The minimum time for which an instance must stay registered to count as stable
	 * again.
	 */
	private static final Duration MIN_STABLE_TIME = Duration.ofMinutes(1);

	/**
	 * Returns a mutable set of the services that an instance has left, including by a
	 * normal stop.
	 */
	Set<String> servicesWithDepartures() {
		return this.events.stream()
			.filter(InstanceEvent::hasLeft)
			.map(InstanceEvent::service)
			.collect(Collectors.toCollection(HashSet::new));
	}

	/**
	 * Returns a message for each instance, identified by service and address, that has a
	 * current series of at least {@link #FLAPPING_THRESHOLD} losses and has not become
	 * stable since.
	 * @param now the current time on the server's clock
	 */
	List<String> describeFlappingInstances(Instant now) {
		Map<List<String>, List<InstanceEvent>> instances = new LinkedHashMap<>();
		for (InstanceEvent event : this.events) {
			instances.computeIfAbsent(List.of(event.service(), event.address()), (key) -> new ArrayList<>()).add(event);
		}
		List<String> messages = new ArrayList<>();
		for (List<InstanceEvent> history : instances.values()) {
			List<InstanceEvent> losses = latestLosses(history, now);
			if (losses.size() >= FLAPPING_THRESHOLD && !isStable(history.get(history.size() - 1), losses, now)) {
				InstanceEvent last = losses.get(0);
				messages.add("%s %s comes and goes: it left %d times since %s (%s).".formatted(last.service(),
						last.address(), losses.size(), Terminal.formatTime(losses.get(losses.size() - 1).at()),
						last.text()));
			}
		}
		return messages;
	}

	private static List<InstanceEvent> latestLosses(List<InstanceEvent> events, Instant now) {
		List<InstanceEvent> losses = new ArrayList<>();
		Instant next = now;
		for (int i = events.size() - 1; i >= 0 && events.get(i).at().plus(RESET_PERIOD).isAfter(next); i--) {
			if (events.get(i).isLoss()) {
				losses.add(events.get(i));
				next = events.get(i).at();
			}
		}
		return losses;
	}

	private static boolean isStable(InstanceEvent last, List<InstanceEvent> losses, Instant now) {
		Duration usual = Duration.between(losses.get(losses.size() - 1).at(), losses.get(0).at())
			.dividedBy(losses.size());
		Duration since = Duration.between(last.at(), now);
		return !last.hasLeft() && since.compareTo(MIN_STABLE_TIME) > 0
				&& since.compareTo(usual.multipliedBy(FLAPPING_THRESHOLD)) > 0;
	}

}
