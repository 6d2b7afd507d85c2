package io.roster.discovery.balance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;

import io.roster.discovery.balance.InstanceLoad.Standing;
import org.jspecify.annotations.Nullable;

/**
 * The instances of one list, which are grouped once and not for each request. Instances
 * of the own zone with a weight above 0 come first, then those of all zones, then those
 * of the weight 0, then the suspects.
 *
 * @param <T> what stands for an instance
 */
final class InstanceGroups<T> {

	static final int EXACT_UP_TO = 32;

	/** How often two are drawn before all are compared. */
	private static final int DRAWS = 4;

	private final List<T> instances;

	private final List<Entry<T>> entries;

	/** Each contains the one before it, and more. */
	private final List<Group<T>> groups = new ArrayList<>();

	private final boolean hasZoneGroup;

	private final boolean hasRegistered;

	private final LongUnaryOperator random;

	InstanceGroups(List<T> instances, List<Entry<T>> entries, LongUnaryOperator random) {
		this.instances = instances;
		this.random = random;
		// The comparison of unlike weights is coarse, so the heavy are compared first.
		this.entries = entries.stream().sorted(Comparator.comparingInt((entry) -> -entry.load().weight())).toList();
		List<Entry<T>> registered = this.entries.stream().filter((entry) -> !entry.candidate().suspect()).toList();
		this.hasRegistered = !registered.isEmpty();
		List<Entry<T>> first = this.hasRegistered ? registered : this.entries;
		List<Entry<T>> weighted = first.stream().filter((entry) -> entry.load().weight() > 0).toList();
		List<Entry<T>> near = weighted.stream().filter(Entry::inOwnZone).toList();
		this.hasZoneGroup = !near.isEmpty() && near.size() < weighted.size();
		int size = 0;
		for (List<Entry<T>> group : List.of(near, weighted, first, this.entries)) {
			if (group.size() > size) {
				this.groups.add(new Group<>(group));
				size = group.size();
			}
		}
	}

	boolean hasRegistered() {
		return this.hasRegistered;
	}

	/** Whether a list has the very same objects. */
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

	/**
	 * Offers the groups to a choice, until it has a good instance.
	 * @param anyZone whether the own zone has no preference
	 */
	void offerTo(Choice<T> choice, boolean anyZone) {
		for (int i = (anyZone && this.hasZoneGroup) ? 1 : 0; i < this.groups.size()
				&& choice.standing.isLastResort(); i++) {
			Group<T> group = this.groups.get(i);
			boolean large = group.entries.size() > EXACT_UP_TO;
			for (int draw = 0; large && draw < DRAWS && choice.standing != Standing.READY; draw++) {
				int first = group.draw(-1, this.random);
				choice.consider(group, first);
				choice.consider(group, group.draw(first, this.random));
			}
			if (!large || choice.standing.isLastResort()) {
				for (int each = 0; each < group.entries.size(); each++) {
					choice.consider(group, each);
				}
			}
		}
	}

	/** The best instance for one request so far. */
	static final class Choice<T> {

		private final long now;

		private final boolean probes;

		private final boolean leaves;

		private final Attempts attempts;

		private final @Nullable InstanceLoad skipped;

		private @Nullable Entry<T> best;

		private Standing standing = Standing.PAUSED;

		private long allWeights;

		/**
		 * Begins a choice.
		 * @param probes whether the request may be the probe of an ejected instance
		 * @param leaves whether a probe is better than the next place of the request
		 * @param skipped an instance that rests for this request
		 */
		Choice(long now, boolean probes, boolean leaves, @Nullable InstanceLoad skipped, Attempts attempts) {
			this.now = now;
			this.probes = probes;
			this.leaves = leaves;
			this.skipped = skipped;
			this.attempts = attempts;
		}

		private void consider(Group<T> group, int index) {
			Entry<T> entry = group.entries.get(index);
			entry.load().followWarmUp(this.now);
			Standing its = entry.load().standing(this.now, this.probes, this.leaves);
			if ((entry.load() == this.skipped || this.attempts.avoids(entry.candidate())) && !its.isLastResort()) {
				its = Standing.RESTING;
			}
			if (this.best == null || its.compareTo(this.standing) < 0
					|| (its == this.standing && entry.load().isPreferredTo(this.best.load(), its, this.now))) {
				this.best = entry;
				this.standing = its;
				this.allWeights = group.allWeights();
			}
		}

		boolean isUsable() {
			return this.standing != Standing.PAUSED;
		}

		/** Counts the request at the best instance, and returns this instance. */
		@Nullable Entry<T> take() {
			if (this.best != null) {
				this.best.load().chosen((double) this.allWeights, this.now);
			}
			return this.best;
		}

	}

	/** Instances that compete for a request. */
	private static final class Group<T> {

		private final List<Entry<T>> entries;

		/** The weights of the first n + 1 entries together. */
		private final long[] cumulated;

		Group(List<Entry<T>> entries) {
			this.entries = entries;
			this.cumulated = entries.stream().mapToLong((entry) -> entry.load().divisor()).toArray();
			for (int i = 1; i < this.cumulated.length; i++) {
				this.cumulated[i] += this.cumulated[i - 1];
			}
		}

		long allWeights() {
			return this.cumulated[this.cumulated.length - 1];
		}

		/**
		 * Draws an entry, each as likely as its weight says.
		 * @param other an entry that is left out, or -1
		 */
		int draw(int other, LongUnaryOperator random) {
			if (allWeights() == this.cumulated[0] * this.cumulated.length) {
				// The heaviest stands first, so all weights are equal.
				int drawn = (int) random.applyAsLong(this.cumulated.length - ((other >= 0) ? 1L : 0L));
				return (other >= 0 && drawn >= other) ? drawn + 1 : drawn;
			}
			long from = (other > 0) ? this.cumulated[other - 1] : 0;
			long leftOut = (other >= 0) ? this.cumulated[other] - from : 0;
			long drawn = random.applyAsLong(allWeights() - leftOut);
			int found = Arrays.binarySearch(this.cumulated, ((drawn < from) ? drawn : drawn + leftOut) + 1);
			return (found >= 0) ? found : -found - 1;
		}

	}

	/** An instance of the list. */
	record Entry<T>(T instance, InstanceLoad load, Candidate candidate, boolean inOwnZone) {
	}

}
