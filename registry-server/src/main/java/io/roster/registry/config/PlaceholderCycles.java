package io.roster.registry.config;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the properties whose placeholders lead back to themselves. Reads each value at
 * most once, with Tarjan's algorithm for strongly connected components. Uses no
 * recursion, because a chain can be longer than the stack is deep.
 */
final class PlaceholderCycles {

	/** Captures the name in a placeholder, without the default value. */
	private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\\\)\\$\\{([^{}:]+)");

	/** The position of a property whose component is complete. */
	private static final int DONE = Integer.MAX_VALUE;

	private final UnaryOperator<String> values;

	private final Map<String, Integer> positions = new HashMap<>();

	private final Deque<String> unfinished = new ArrayDeque<>();

	private final Set<String> cyclic = new HashSet<>();

	/**
	 * Creates a search.
	 * @param values returns the value of a property, or an empty string if it has none
	 */
	PlaceholderCycles(UnaryOperator<String> values) {
		this.values = values;
	}

	boolean leadsBackTo(String key) {
		if (!this.positions.containsKey(key)) {
			search(key);
		}
		return this.cyclic.contains(key);
	}

	private void search(String key) {
		Deque<Visit> path = new ArrayDeque<>();
		path.push(enter(key));
		while (!path.isEmpty()) {
			Visit visit = path.element();
			if (visit.placeholders.find()) {
				String name = visit.placeholders.group(1);
				Integer position = this.positions.get(name);
				if (position == null) {
					path.push(enter(name));
				}
				else {
					visit.reach(position);
				}
			}
			else {
				leave(path.pop());
				if (!path.isEmpty()) {
					path.element().reach(visit.earliestReached);
				}
			}
		}
	}

	private Visit enter(String name) {
		Visit visit = new Visit(name, this.positions.size(), PLACEHOLDER.matcher(this.values.apply(name)));
		this.positions.put(name, visit.position);
		this.unfinished.push(name);
		return visit;
	}

	private void leave(Visit visit) {
		if (visit.earliestReached <= visit.position) {
			this.cyclic.add(visit.name);
		}
		if (visit.earliestReached >= visit.position) {
			String member;
			do {
				member = this.unfinished.pop();
				this.positions.put(member, DONE);
			}
			while (!member.equals(visit.name));
			visit.earliestReached = DONE;
		}
	}

	private static final class Visit {

		private final String name;

		private final int position;

		private final Matcher placeholders;

		private int earliestReached = DONE;

		Visit(String name, int position, Matcher placeholders) {
			this.name = name;
			this.position = position;
			this.placeholders = placeholders;
		}

		void reach(int other) {
			this.earliestReached = Math.min(this.earliestReached, other);
		}

	}

}
