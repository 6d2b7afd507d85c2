package io.roster.discovery.balance;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The instances of one list, grouped by preference. Instances of the own zone with a
 * weight above 0 come first, then those of all zones, then those of the weight 0, then
 * the suspects.
 *
 * @param <T> the type of an instance
 */
final class InstanceGroups<T> {

	private final List<T> instances;

	private final List<Entry<T>> entries;

	/** Each group also contains the instances of the groups before it. */
	private final List<Rotation<T>> groups = new ArrayList<>();

	private final boolean hasRegistered;

	InstanceGroups(List<T> instances, List<Entry<T>> entries) {
		this.instances = instances;
		this.entries = entries;
		List<Entry<T>> registered = entries.stream().filter((entry) -> !entry.candidate().suspect()).toList();
		this.hasRegistered = !registered.isEmpty();
		List<Entry<T>> first = this.hasRegistered ? registered : entries;
		List<Entry<T>> weighted = first.stream().filter((entry) -> entry.load().weight() > 0).toList();
		List<Entry<T>> near = weighted.stream().filter(Entry::inOwnZone).toList();
		int size = 0;
		for (List<Entry<T>> group : List.of(near, weighted, first, entries)) {
			if (group.size() > size) {
				this.groups.add(new Rotation<>(group));
				size = group.size();
			}
		}
	}

	boolean hasRegistered() {
		return this.hasRegistered;
	}

	/** Returns whether a list has the very same objects as the grouped list. */
	boolean areOf(List<T> others) {
		if (this.instances == others) {
			return true;
		}
		boolean same = this.instances.size() == others.size();
		for (int i = 0; same && i < others.size(); i++) {
			same = this.instances.get(i) == others.get(i);
		}
		return same;
	}

	List<Entry<T>> entries() {
		return this.entries;
	}

	/** Returns the next instance of the first group that has an eligible one. */
	@Nullable Entry<T> next(Predicate<Entry<T>> eligible, long now) {
		for (Rotation<T> group : this.groups) {
			Entry<T> chosen = group.next(eligible, now);
			if (chosen != null) {
				return chosen;
			}
		}
		return null;
	}

}
