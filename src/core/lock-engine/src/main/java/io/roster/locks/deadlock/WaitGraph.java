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
 * Who can never go on. An owner takes locks one after the other and gives them back when
 * it has had all for which it waits. Its place waits for those in front: an exclusive one
 * for all of them, a shared one for the exclusive ones, one of a semaphore for all but
 * {@code permits - 1}, whichever these are. So an owner with several waits (several locks
 * at once, or several threads) needs all of them, and one at a semaphore any of those who
 * hold it.
 * <p>
 * Therefore a cycle of waits is not yet a deadlock. What can finish is taken out first,
 * in any order, because nobody who finishes ever holds up another one (the graph
 * reduction of Holt, "Some deadlock properties of computer systems", 1972); what is left
 * can never go on, and its cycles are {@link StuckOwners}' to find. Both cost about as
 * much as there are places. Immutable when it is made.
 */
final class WaitGraph {

	private final Map<Owner, Integer> actors = new HashMap<>();

	private final List<@Nullable Owner> owners = new ArrayList<>();

	private final List<List<Line>> linesOf = new ArrayList<>();

	private final List<Line> lines;

	/** How many of its waits will not end, as far as is known, of each actor. */
	private final int[] waits;

	WaitGraph(List<WaitLine> queues) {
		this.lines = queues.stream().map(this::line).toList();
		// At first each place waits.
		this.waits = this.linesOf.stream().mapToInt(List::size).toArray();
		reduce();
	}

	private Line line(WaitLine queue) {
		Line line = new Line(queue);
		for (int place = 0; place < line.actors.length; place++) {
			Owner owner = queue.places().get(place).owner();
			line.actors[place] = (owner != null) ? this.actors.computeIfAbsent(owner, this::newActor) : newActor(null);
			this.linesOf.get(line.actors[place]).add(line);
		}
		return line;
	}

	private int newActor(@Nullable Owner owner) {
		this.owners.add(owner);
		this.linesOf.add(new ArrayList<>(1));
		return this.owners.size() - 1;
	}

	private void reduce() {
		Deque<Line> open = new ArrayDeque<>(this.lines);
		for (Line line = open.poll(); line != null; line = open.poll()) {
			line.isOpen = false;
			reduce(line, open);
		}
	}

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
				exclusivesLeft += line.isShared(place) ? 0 : 1;
			}
		}
	}

	/** Whoever stands in one place only has been counted where it stands. */
	private void reopen(int actor, Deque<Line> open) {
		List<Line> its = this.linesOf.get(actor);
		for (Line line : (its.size() > 1) ? its : List.<Line>of()) {
			if (!line.isOpen) {
				line.isOpen = true;
				open.add(line);
			}
		}
	}

	/**
	 * The deadlocks: each a set of owners, more than one, who all wait for each other.
	 * Where a cycle leads by holders of locks alone, those are told who are on it, and
	 * not the others who stand in the queue in between.
	 * @return the deadlocks, in an order of their own; no owner is in two of them
	 */
	List<Deadlock> deadlocks() {
		return stuck().deadlocks();
	}

	/**
	 * The cycle that a wait closes.
	 * @param owner who waits
	 * @param lock for which lock
	 * @return a shortest one, from this owner on, who may be alone in it; {@code null} if
	 * there is none
	 */
	@Nullable Deadlock closedBy(Owner owner, String lock) {
		Integer actor = this.actors.get(owner);
		return (actor != null && this.waits[actor] > 0) ? stuck().closedBy(actor, lock) : null;
	}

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

	private static final class Line {

		private final WaitLine queue;

		private final int[] actors;

		/** Whether it waits for ever, as far as is known. */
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
