package io.roster.locks.watch;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

import io.roster.locks.QueueEvent;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.QueueNode;
import org.jspecify.annotations.Nullable;

/**
 * Somebody who watches one lock, or all.
 */
public final class Watcher {

	/** The name of the lock; all locks are the empty name, which no lock has. */
	final String lock;

	final Consumer<QueueEvent> listener;

	/** What its snapshot has shown of nodes of which others are yet to be told. */
	final Map<NodeKey, @Nullable Told> ahead = new HashMap<>();

	boolean hasBegun;

	volatile boolean isClosed;

	/**
	 * Somebody new.
	 * @param lock the lock, or {@code null} for all
	 * @param listener what is told
	 */
	public Watcher(@Nullable String lock, Consumer<QueueEvent> listener) {
		this.lock = (lock != null) ? lock : "";
		this.listener = listener;
	}

	boolean watches(String other) {
		return this.lock.isEmpty() || this.lock.equals(other);
	}

	/**
	 * What was told of a node.
	 *
	 * @param node the node
	 * @param isHolding whether it held its lock
	 */
	record Told(QueueNode node, boolean isHolding) {

		/** A renewal alone is not told, nor what was never known before. */
		boolean differsFrom(Told before) {
			return this.isHolding != before.isHolding
					|| (before.node.data() != null && !before.node.data().equals(this.node.data()));
		}

	}

}
