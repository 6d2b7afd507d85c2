package io.roster.locks.lease;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.QueueNode;

/**
 * The nodes that one transaction made for a lease, one in each of its locks: they share
 * one czxid, which is the fencing token.
 *
 * @param nodes those that are there, by the names of their locks
 */
record LeaseNodes(List<QueueNode> nodes) {

	/**
	 * Puts nodes together.
	 * @param nodes all nodes of a lease
	 * @return the oldest first: more than one when two replicas created nodes before they
	 * saw the other's
	 */
	static List<LeaseNodes> of(List<QueueNode> nodes) {
		if (nodes.size() < 2) {
			return nodes.isEmpty() ? List.of() : List.of(new LeaseNodes(nodes));
		}
		List<LeaseNodes> all = new ArrayList<>();
		List<QueueNode> left = new ArrayList<>(nodes);
		left.sort(Comparator.comparing(QueueNode::lock).thenComparing(QueueNode::name));
		while (!left.isEmpty()) {
			QueueNode first = left.get(0);
			List<QueueNode> together = left.stream().filter((node) -> isTogether(first, node)).toList();
			left.removeIf((node) -> isTogether(first, node));
			all.add(new LeaseNodes(together));
		}
		all.sort(LeaseNodes::byAge);
		return all;
	}

	private static boolean isTogether(QueueNode one, QueueNode other) {
		if (one.lock().equals(other.lock())) {
			return one.name().equals(other.name());
		}
		return one.czxid() == other.czxid() && one.locks().size() > 1 && one.locks().equals(other.locks());
	}

	/**
	 * The oldest first. Servers before 3.9 tell the czxid late. So the numbers in a
	 * common queue are compared, if there is one.
	 */
	private static int byAge(LeaseNodes one, LeaseNodes other) {
		for (QueueNode node : one.nodes) {
			for (QueueNode its : other.nodes) {
				if (its.lock().equals(node.lock())) {
					return node.name().compareTo(its.name());
				}
			}
		}
		return Long.compare(one.czxid(), other.czxid());
	}

	/** The node to which renewals write, if all are there. */
	QueueNode first() {
		return this.nodes.get(0);
	}

	long czxid() {
		return first().czxid();
	}

	boolean isRead() {
		return this.nodes.stream().allMatch((node) -> node.type() != QueueNode.Type.UNREAD);
	}

	/** What stood in the first node when it was read or written last. */
	LeaseData data() {
		return Objects.requireNonNull(first().data());
	}

	Set<String> locks() {
		return new TreeSet<>(first().locks());
	}

	boolean areIn(Set<String> locks) {
		List<String> own = first().locks();
		return locks.containsAll(own) && own.containsAll(locks);
	}

	/**
	 * Whether all nodes are there. If one is missing, its event has not come yet, or
	 * somebody has deleted the node.
	 */
	boolean isComplete() {
		return this.nodes.size() == first().locks().size();
	}

}
