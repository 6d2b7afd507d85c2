package io.roster.locks.deadlock;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the strongly connected components of a directed graph with Tarjan's algorithm
 * ("Depth-first search and linear graph algorithms", 1972). The implementation is
 * iterative, because a queue of ten thousand waiters produces a path of that length. The
 * running time is linear in the number of nodes and edges.
 */
final class Components {

	private static final int NOT_SEEN = -1;

	private final int[][] edges;

	private final int[] index;

	private final int[] low;

	private final boolean[] open;

	/**
	 * For each node on the search path, the index of the next edge to follow.
	 */
	private final int[] next;

	private final int[] path;

	private final int[] stack;

	private final List<int[]> found = new ArrayList<>();

	private int depth;

	private int stacked;

	private int seen;

	private Components(int[][] edges) {
		this.edges = edges;
		this.index = new int[edges.length];
		Arrays.fill(this.index, NOT_SEEN);
		this.low = new int[edges.length];
		this.open = new boolean[edges.length];
		this.next = new int[edges.length];
		this.path = new int[edges.length];
		this.stack = new int[edges.length];
	}

	/**
	 * Finds the strongly connected components that have more than one node.
	 * @param edges for each node, the targets of its outgoing edges
	 * @return the nodes of each component
	 */
	static List<int[]> of(int[][] edges) {
		Components components = new Components(edges);
		for (int node = 0; node < edges.length; node++) {
			if (components.index[node] == NOT_SEEN) {
				components.search(node);
			}
		}
		return components.found;
	}

	/**
	 * Runs a depth-first search from the given node, collecting the components that it
	 * reaches.
	 */
	private void search(int root) {
		enter(root);
		while (this.depth > 0) {
			int node = this.path[this.depth - 1];
			if (this.next[node] == this.edges[node].length) {
				leave(node);
				continue;
			}
			int target = this.edges[node][this.next[node]];
			this.next[node]++;
			if (this.index[target] == NOT_SEEN) {
				enter(target);
			}
			else if (this.open[target]) {
				this.low[node] = Math.min(this.low[node], this.index[target]);
			}
		}
	}

	/**
	 * Assigns the next index to a node, and pushes the node onto the search path and the
	 * component stack.
	 */
	private void enter(int node) {
		this.index[node] = this.seen;
		this.low[node] = this.seen;
		this.seen++;
		this.open[node] = true;
		this.path[this.depth++] = node;
		this.stack[this.stacked++] = node;
	}

	/**
	 * Pops a node from the search path and propagates its low-link value to its parent.
	 * If the node is the root of a component, pops that component from the stack, and
	 * records it if it has several nodes.
	 */
	private void leave(int node) {
		this.depth--;
		if (this.depth > 0) {
			int before = this.path[this.depth - 1];
			this.low[before] = Math.min(this.low[before], this.low[node]);
		}
		if (this.low[node] == this.index[node]) {
			int end = this.stacked;
			do {
				this.stacked--;
				this.open[this.stack[this.stacked]] = false;
			}
			while (this.stack[this.stacked] != node);
			if (end - this.stacked > 1) {
				this.found.add(Arrays.copyOfRange(this.stack, this.stacked, end));
			}
		}
	}

}
