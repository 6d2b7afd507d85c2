package io.roster.locks.deadlock;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.locks.Deadlock;
import io.roster.locks.deadlock.WaitLine.Owner;
import org.jspecify.annotations.Nullable;

/**
 * A wait-for graph that determines which owners can never proceed.
 * <p>
 * The model assumes that an owner acquires locks one after another, and releases them
 * once it has acquired all that it waits for. A queue entry waits for the entries ahead
 * of it: an exclusive entry for all of them, a shared entry for the exclusive ones, and a
 * semaphore entry until at most {@code permits - 1} of them remain. So an owner with
 * several waits (a multi-lock lease, or several threads) needs all of them to end, while
 * a waiter at a semaphore needs any one holder to finish.
 * <p>
 * A cycle of waits is therefore not necessarily a deadlock. The owners that can finish
 * are removed first. The order does not matter, because finishing never blocks another
 * owner (the graph reduction of Holt, "Some deadlock properties of computer systems",
 * 1972). The remaining owners can never proceed, and {@link StuckOwners} finds their
 * cycles. Both steps are roughly linear in the number of entries. Instances are immutable
 * after construction.
 */
final class WaitGraph {

	/**
	 * Map from an owner to its index in the graph, called an actor.
	 */
	private final Map<Owner, Integer> actors = new HashMap<>();

	private final List<@Nullable Owner> owners = new ArrayList<>();

	private final List<List<Line>> linesOf = new ArrayList<>();

	private final List<Line> lines;

	/**
	 * For each actor, the number of its waits that have not been shown to end.
	 */
	private final int[] waits;

	/**
	 * Builds the graph for the given queues and reduces it.
	 */
	WaitGraph(List<WaitLine> queues) {
		this.lines = queues.stream().map(this::line).toList();
		// Initially, every entry counts as waiting.
		this.waits = this.linesOf.stream().mapToInt(List::size).toArray();
		reduce();
	}

	/**
	 * Creates the reduction state of a queue and registers its entries with their actors.
	 * Each anonymous entry gets a separate actor.
	 */
	private Line line(WaitLine queue) {
		Line line = new Line(queue);
		for (int place = 0; place < line.actors.length; place++) {
			Owner owner = queue.places().get(place).owner();
			if (owner != null) {
				line.actors[place] = this.actors.computeIfAbsent(owner, this::newActor);
			}
			else {
				line.actors[place] = newActor(null);
			}
			this.linesOf.get(line.actors[place]).add(line);
		}
		return line;
	}

	/**
	 * Registers an actor for the given owner and returns its index.
	 */
	private int newActor(@Nullable Owner owner) {
		this.owners.add(owner);
		this.linesOf.add(new ArrayList<>(1));
		return this.owners.size() - 1;
	}

	/**
	 * Reduces the queues repeatedly until no further wait can be resolved.
	 */
	private void reduce() {
		Deque<Line> open = new ArrayDeque<>(this.lines);
		for (Line line = open.poll(); line != null; line = open.poll()) {
			line.isOpen = false;
			reduce(line, open);
		}
	}

	/**
	 * Resolves each wait in a queue that has fewer conflicting stuck entries ahead of it
	 * than the lock has permits. When the last wait of an actor is resolved, the actor's
	 * queues are added to the worklist again.
	 */
	private void reduce(Line line, Deque<Line> open) {
		int left = 0;
		int exclusivesLeft = 0;
		for (int place = 0; place < line.actors.length; place++) {
			int actor = line.actors[place];
			int before = line.isShared(place) ? exclusivesLeft : left;
			if (line.waits[place] && before < line.queue.permits()) {
				line.waits[place] = false;
				this.waits[actor]--;
				if (this.waits[actor] == 0) {
					reopen(actor, open);
				}
			}
			if (this.waits[actor] > 0) {
				left++;
				if (!line.isShared(place)) {
					exclusivesLeft++;
				}
			}
		}
	}

	/**
	 * Adds the queues of an actor that can finish to the worklist. Does nothing if the
	 * actor has a single entry, because the current pass already accounts for it.
	 */
	private void reopen(int actor, Deque<Line> open) {
		List<Line> its = this.linesOf.get(actor);
		if (its.size() <= 1) {
			return;
		}
		for (Line line : its) {
			if (!line.isOpen) {
				line.isOpen = true;
				open.add(line);
			}
		}
	}

	/**
	 * Returns the deadlocks, each a set of two or more owners that wait for each other.
	 * If a cycle runs through lock holders only, just the owners on that cycle are
	 * reported, without the waiters that are queued between them.
	 * @return the deadlocks, sorted by their first owner. No owner occurs in more than
	 * one
	 */
	List<Deadlock> deadlocks() {
		return stuck().deadlocks();
	}

	/**
	 * Finds the shortest cycle that an owner closes by waiting for a lock.
	 * @param owner the waiting owner
	 * @param lock the name of the lock
	 * @return the cycle, which starts with the given owner and may contain no other, or
	 * {@code null} if there is none
	 */
	@Nullable Deadlock closedBy(Owner owner, String lock) {
		Integer actor = this.actors.get(owner);
		if (actor == null || this.waits[actor] <= 0) {
			return null;
		}
		return stuck().closedBy(actor, lock);
	}

	/**
	 * Builds the graph of the actors that still have unresolved waits after the
	 * reduction.
	 */
	private StuckOwners stuck() {
		StuckOwners stuck = new StuckOwners(this.owners);
		for (Line line : this.lines) {
			StuckOwners.Queue queue = stuck.queue(line.queue.lock());
			for (int place = 0; place < line.actors.length; place++) {
				if (this.waits[line.actors[place]] > 0) {
					queue.add(line.actors[place], line.isShared(place), line.waits[place]);
				}
			}
		}
		return stuck;
	}

	/**
	 * The state of one queue during the reduction.
	 */
	private static final class Line {

		private final WaitLine queue;

		private final int[] actors;

		/**
		 * For each entry, whether its wait has not been shown to end.
		 */
		private final boolean[] waits;

		private boolean isOpen = true;

		Line(WaitLine queue) {
			this.queue = queue;
			this.actors = new int[queue.places().size()];
			this.waits = new boolean[this.actors.length];
			Arrays.fill(this.waits, true);
		}

		boolean isShared(int place) {
			return this.queue.places().get(place).shared();
		}

	}

}
