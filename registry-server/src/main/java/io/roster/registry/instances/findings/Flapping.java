package io.roster.registry.instances.findings;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.Sentences;

/**
 * Finds the instances that come and go. An instance is identified by its service and its
 * address. A loss is a departure without a normal stop.
 */
final class Flapping {

	private static final int MIN_LOSSES = 3;

	/** The time without a loss after which the count of losses is reset. */
	private static final Duration RESET_PERIOD = Duration.ofMinutes(10);

	/** The shortest time after which a registered instance counts as stable again. */
	private static final Duration MIN_STABLE_TIME = Duration.ofMinutes(1);

	/** The events of each instance that has enough of them to flap, oldest first. */
	private final List<List<HistoryEvent>> candidates;

	/** Takes a history that begins with its oldest event. */
	Flapping(List<HistoryEvent> events) {
		Map<List<String>, List<HistoryEvent>> instances = new LinkedHashMap<>();
		for (HistoryEvent event : events) {
			instances.computeIfAbsent(List.of(event.service(), event.endpoint()), (_) -> new ArrayList<>()).add(event);
		}
		this.candidates = instances.values().stream().filter((history) -> history.size() >= MIN_LOSSES).toList();
	}

	List<Finding> find(Instant now) {
		List<Finding> findings = new ArrayList<>();
		for (List<HistoryEvent> history : this.candidates) {
			List<HistoryEvent> losses = latestLosses(history, now);
			if (losses.size() >= MIN_LOSSES && !isStable(history.getLast(), losses, now)) {
				findings.add(toFinding(losses));
			}
		}
		return findings;
	}

	static boolean isLoss(HistoryEvent event) {
		return event.change() == HistoryEvent.Change.LEFT && !event.cause().isPlanned();
	}

	static String describeLoss(String cause) {
		return switch (cause) {
			case "EXPIRED" -> "session ended";
			case "REMOVED" -> "znode deleted";
			case "UNSEEN" -> "left while no registry server was connected";
			default -> cause.toLowerCase(Locale.ROOT);
		};
	}

	private static Finding toFinding(List<HistoryEvent> losses) {
		HistoryEvent last = losses.getFirst();
		Instant since = losses.getLast().at();
		String text = "%s %s comes and goes: it left %d times since %s (%s).".formatted(last.service(),
				Sentences.address(last.address(), last.port(), last.instance()), losses.size(), since,
				describeLoss(last.cause().name()));
		return Finding.of(Kind.FLAPPING, last.service(), text)
			.with("place", last.endpoint())
			.with("hosts", Stream.ofNullable(last.address()).toList())
			.with("times", losses.size())
			.with("since", since)
			.with("cause", last.cause());
	}

	private static List<HistoryEvent> latestLosses(List<HistoryEvent> events, Instant now) {
		List<HistoryEvent> losses = new ArrayList<>();
		Instant next = now;
		for (HistoryEvent event : events.reversed()) {
			if (!event.at().plus(RESET_PERIOD).isAfter(next)) {
				break;
			}
			if (isLoss(event)) {
				losses.add(event);
				next = event.at();
			}
		}
		return losses;
	}

	private static boolean isStable(HistoryEvent last, List<HistoryEvent> losses, Instant now) {
		Duration usual = Duration.between(losses.getLast().at(), losses.getFirst().at()).dividedBy(losses.size());
		Duration since = Duration.between(last.at(), now);
		return last.change() != HistoryEvent.Change.LEFT && since.compareTo(MIN_STABLE_TIME) > 0
				&& since.compareTo(usual.multipliedBy(MIN_LOSSES)) > 0;
	}

}
