package io.roster.registry.console;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.roster.http.stream.StreamEvent;
import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;

/**
 * The difference between two states of the activity feed, sent as the data of an
 * {@code activity} event.
 *
 * @param changed the new and changed lines
 * @param gone the ids of the removed lines
 */
public record ActivityDelta(List<Activity> changed, List<String> gone) implements Maskable {

	/**
	 * Computes the difference between two states of the feed.
	 * @param before the lines that the subscriber already has
	 * @param current the current lines
	 * @return the difference
	 */
	public static ActivityDelta between(List<Activity> before, List<Activity> current) {
		Map<String, Activity> unmatched = new LinkedHashMap<>();
		before.forEach((line) -> unmatched.put(line.id(), line));
		List<Activity> changed = new ArrayList<>();
		for (Activity line : current) {
			if (!line.equals(unmatched.remove(line.id()))) {
				changed.add(line);
			}
		}
		return new ActivityDelta(changed, List.copyOf(unmatched.keySet()));
	}

	/**
	 * Returns whether this difference is empty.
	 * @return {@code true} if no line was added, changed or removed
	 */
	public boolean empty() {
		return this.changed.isEmpty() && this.gone.isEmpty();
	}

	/**
	 * Wraps this difference in an {@code activity} event.
	 * @return an event without an id
	 */
	public StreamEvent toEvent() {
		return new StreamEvent("activity", null, () -> this);
	}

	@Override
	public ActivityDelta maskedFor(SecretAccess access) {
		return new ActivityDelta(this.changed.stream().map((line) -> line.maskedFor(access)).toList(), this.gone);
	}

}
