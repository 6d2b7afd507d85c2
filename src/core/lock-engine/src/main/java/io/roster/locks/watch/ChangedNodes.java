package io.roster.locks.watch;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.NodeReader;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that have changed and of which watchers are not told yet, in the order of
 * their changes. What another replica has written to a node is read first.
 */
final class ChangedNodes {

	private static final int READ_TOGETHER = 256;

	private final Supplier<Queues> queues;

	private final NodeReader reader;

	private final Predicate<QueueNode> awaitsReply;

	/** As they were known last. */
	private final Map<NodeKey, QueueNode> nodes = new LinkedHashMap<>();

	/** Those that were read: what is not known by now will not be. */
	private final Set<NodeKey> read = new HashSet<>();

	private boolean isReading;

	ChangedNodes(Supplier<Queues> queues, NodeReader reader, Predicate<QueueNode> awaitsReply) {
		this.queues = queues;
		this.reader = reader;
		this.awaitsReply = awaitsReply;
	}

	void add(QueueNode node) {
		this.nodes.put(node.key(), node);
		this.read.remove(node.key());
	}

	void clear() {
		this.nodes.clear();
		this.read.clear();
	}

	/** A view: removing a key removes the node. */
	Set<NodeKey> keys() {
		return this.nodes.keySet();
	}

	/**
	 * Takes the next node out, if it is known what stands in it now; else reads that.
	 * @return the node as it was known last, {@code null} if there is none yet
	 */
	@Nullable QueueNode next() {
		if (this.nodes.isEmpty()) {
			return null;
		}
		QueueNode first = this.nodes.values().iterator().next();
		if (!isReady(first.key())) {
			readOutdated();
			return null;
		}
		this.nodes.remove(first.key());
		this.read.remove(first.key());
		return first;
	}

	private boolean isReady(NodeKey key) {
		QueueNode now = this.queues.get().findInLine(key);
		return now == null || now.isDataCurrent() || this.read.contains(key);
	}

	private void readOutdated() {
		if (this.isReading) {
			return;
		}
		List<QueueNode> outdated = this.nodes.keySet()
			.stream()
			.filter((key) -> !isReady(key))
			.map(this.queues.get()::find)
			.filter((node) -> node != null && !this.awaitsReply.test(node))
			.limit(READ_TOGETHER)
			.toList();
		if (!outdated.isEmpty()) {
			this.isReading = true;
			this.reader.read(outdated, List.of(), (answered) -> {
				this.isReading = false;
				if (answered) {
					outdated.forEach((node) -> this.read.add(node.key()));
				}
			});
		}
	}

}
