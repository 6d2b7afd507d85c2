package io.roster.registry.instances.findings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.roster.discovery.Instance;
import io.roster.registry.instances.registration.StatusReason;

/**
 * The instances of one service that are up, each of which can replace one instance that
 * no longer answers. An instance with a health check stays registered when it is killed,
 * so its entry outlasts the events that {@link Deaths} reads.
 */
final class Replacements {

	private final List<Instance> unused;

	private final Timeline timeline;

	private final Instant now;

	Replacements(List<Instance> up, Timeline timeline, Instant now) {
		this.unused = new ArrayList<>(up);
		this.timeline = timeline;
		this.now = now;
	}

	/** Takes a replacement for the given instance, and returns whether there is one. */
	boolean take(Instance failed, StatusReason fault) {
		Instant failedAt = fault.since();
		if (failedAt == null || !fault.lacksAnswer()) {
			return false;
		}
		Instant earliest = Deaths.earliestReplacement(failed.registeredAt(), failedAt);
		boolean hasAllEvents = earliest.isAfter(this.now.minus(Timeline.LENGTH));
		for (int i = 0; i < this.unused.size(); i++) {
			Instance candidate = this.unused.get(i);
			Instant start = candidate.registeredAt();
			if (start != null && start.isAfter(earliest) && !(hasAllEvents && isRestart(candidate, earliest))) {
				this.unused.remove(i);
				return true;
			}
		}
		return false;
	}

	private boolean isRestart(Instance instance, Instant time) {
		return this.timeline.wasRegisteredBefore(instance.address() + ":" + instance.port(), time);
	}

}
