package io.roster.registry.instances.findings;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.status.StatusReason;
import org.jspecify.annotations.Nullable;

/**
 * Finds the instances of one service that no longer answer, and that others have
 * replaced. An instance with a health check stays registered when it is killed, so its
 * entry outlasts the events that {@link Deaths} reads.
 */
record Replacements(Timeline timeline, Instant now) {

	/** Without events, an instance that has failed later than this has been up. */
	private static final Duration FIRST_CHECKS = Duration.ofMinutes(5);

	/**
	 * Returns the paths of the replaced instances. Each instance that is or was up
	 * replaces at most one other.
	 */
	Set<String> findReplaced(List<Instance> registered, Function<Instance, @Nullable StatusReason> faults) {
		List<Entry> silent = new ArrayList<>();
		List<Entry> candidates = new ArrayList<>();
		for (Instance instance : registered) {
			Instant start = instance.registeredAt();
			StatusReason fault = faults.apply(instance);
			Instant failedAt = (fault != null && fault.lacksAnswer()) ? fault.since() : null;
			if (start != null && failedAt != null) {
				Entry entry = new Entry(instance, start, failedAt);
				silent.add(entry);
				if (this.timeline.wasUp(instance.path()) || failedAt.isAfter(start.plus(FIRST_CHECKS))) {
					candidates.add(entry);
				}
			}
			else if (start != null && instance.status() == InstanceStatus.UP) {
				candidates.add(new Entry(instance, start, Instant.MAX));
			}
		}
		silent.sort(Comparator.comparing(Entry::end));
		candidates.sort(Comparator.comparing(Entry::start));
		Set<String> replaced = new HashSet<>();
		for (Entry entry : silent) {
			if (takeReplacement(entry, candidates)) {
				replaced.add(entry.instance().path());
			}
		}
		return replaced;
	}

	private boolean takeReplacement(Entry silent, List<Entry> candidates) {
		Instant earliest = Deaths.earliestReplacement(silent.start(), silent.end());
		boolean hasAllEvents = earliest.isAfter(this.now.minus(Timeline.LENGTH));
		for (int i = 0; i < candidates.size(); i++) {
			Entry candidate = candidates.get(i);
			// Instances that have failed together do not replace each other.
			Instant after = candidate.isUp() ? earliest : silent.end();
			if (!candidate.start().isAfter(after)) {
				continue;
			}
			if (!hasAllEvents || !this.timeline.continuesOneBefore(candidate.instance(), earliest)) {
				candidates.remove(i);
				return true;
			}
		}
		return false;
	}

	private record Entry(Instance instance, Instant start, Instant end) {

		boolean isUp() {
			return this.end.equals(Instant.MAX);
		}

	}

}
