package io.roster.discovery.balance;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * A list of instances, grouped by preference. Instances with a positive weight in the
 * caller's zone come first, followed by those in any zone, instances with weight 0, and
 * finally suspects, which are still listed although their znodes have disappeared.
 * <p>
 * The caller's zone is not preferred while all of its instances fail repeatedly and
 * another instance does not. Without requests to other zones, the {@link Ejector} would
 * have nothing to compare them with.
 * <p>
 * If all zones fail alike, a part of the requests leaves the zone, too.
 *
 * @param <T> the type of an instance
 */
final class InstanceGroups<T> {

	private final List<T> instances;

	private final List<Entry<T>> entries;

	/**
	 * The groups in order of preference. Each group also contains the instances of the
	 * preceding groups.
	 */
	private final List<Rotation<T>> groups = new ArrayList<>();

	private final List<Entry<T>> weighted;

	private final List<Entry<T>> inOwnZone;

	private final boolean hasRegistered;

	/**
	 * Builds one rotation per preference group, omitting groups that add no instance. If
	 * all instances are suspects, they are ranked by zone and weight like registered
	 * ones.
	 */
	InstanceGroups(List<T> instances, List<Entry<T>> entries) {
		this.instances = instances;
		this.entries = entries;
		List<Entry<T>> registered = entries.stream().filter((entry) -> !entry.candidate().suspect()).toList();
		this.hasRegistered = !registered.isEmpty();
		List<Entry<T>> preferred = this.hasRegistered ? registered : entries;
		this.weighted = preferred.stream().filter((entry) -> entry.load().weight() > 0).toList();
		this.inOwnZone = this.weighted.stream().filter(Entry::inOwnZone).toList();
		int previousSize = 0;
		for (List<Entry<T>> group : List.of(this.inOwnZone, this.weighted, preferred, entries)) {
			if (group.size() > previousSize) {
				this.groups.add(new Rotation<>(group));
				previousSize = group.size();
			}
		}
	}

	/**
	 * Returns whether at least one instance is not a suspect.
	 */
	boolean hasRegistered() {
		return this.hasRegistered;
	}

	/**
	 * Returns whether the given list contains the identical objects, in the same order,
	 * as the list from which these groups were built.
	 */
	@SuppressWarnings("ReferenceEquality") // a changed list or instance is a new one
	boolean isBuiltFrom(List<T> others) {
		if (this.instances == others) {
			return true;
		}
		if (this.instances.size() != others.size()) {
			return false;
		}
		for (int i = 0; i < others.size(); i++) {
			if (this.instances.get(i) != others.get(i)) {
				return false;
			}
		}
		return true;
	}

	List<Entry<T>> entries() {
		return this.entries;
	}

	/**
	 * Chooses the next instance from the first group that has an eligible instance, and
	 * advances that group's rotation. Returns {@code null} if no instance is eligible.
	 */
	@Nullable Entry<T> next(Predicate<Entry<T>> eligible, long now) {
		int first = isOwnZoneWorse(now) ? 1 : 0;
		for (int index = first; index < this.groups.size(); index++) {
			Entry<T> chosen = this.groups.get(index).next(eligible, now);
			if (chosen != null) {
				return chosen;
			}
		}
		return null;
	}

	private boolean isOwnZoneWorse(long now) {
		if (this.inOwnZone.isEmpty() || hasHealthy(this.inOwnZone, now)) {
			return false;
		}
		// A zone with only ejected instances stays first, so that its probes are not
		// delayed.
		boolean isInUse = this.inOwnZone.stream().anyMatch((entry) -> !entry.load().isEjected());
		return isInUse && hasHealthy(this.weighted, now);
	}

	private boolean hasHealthy(List<Entry<T>> group, long now) {
		for (Entry<T> entry : group) {
			if (!entry.load().isEjected() && !entry.load().failures().failsRepeatedly(now)) {
				return true;
			}
		}
		return false;
	}

}
