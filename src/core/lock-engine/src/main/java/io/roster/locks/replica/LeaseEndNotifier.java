package io.roster.locks.replica;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.QueueNodeName;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;

/**
 * Notifies the clients of this replica when one of their leases has been revoked, has
 * expired or has been removed. The next renewal would report this in any case, but later.
 * A lease that ends while the ensemble is unreachable is reported after the reconnection.
 */
final class LeaseEndNotifier {

	private final Map<UUID, Consumer<UUID>> listeners = new ConcurrentHashMap<>();

	/**
	 * The nodes with a listener that have changed during the current task of the serial
	 * executor.
	 */
	private final List<QueueNode> changedNodes = new ArrayList<>();

	/**
	 * Registers the listener for the end of a lease, replacing any previous one.
	 * Thread-safe.
	 */
	void setListener(UUID lease, Consumer<UUID> listener) {
		this.listeners.put(lease, listener);
	}

	/**
	 * Removes the listener of a lease. Thread-safe.
	 */
	void removeListener(UUID lease) {
		this.listeners.remove(lease);
	}

	/**
	 * Removes a listener from all leases. Thread-safe.
	 */
	@SuppressWarnings("ReferenceEquality") // the same listener
	void removeListener(Consumer<UUID> listener) {
		this.listeners.values().removeIf((other) -> other == listener);
	}

	/**
	 * Records a node that has changed or is about to change, if its lease has a listener,
	 * so that {@link #notifyEndedLeases} checks it.
	 */
	void onNodeChanged(QueueNode node) {
		UUID lease = node.name().lease();
		if (lease != null && this.listeners.containsKey(lease)) {
			this.changedNodes.add(node);
		}
	}

	/**
	 * Notifies and removes the listeners of all leases that have no nodes after a resync,
	 * because their delete events may have been missed.
	 */
	void onResync(Queues queues, SerialExecutor executor) {
		Set<UUID> existing = new HashSet<>();
		for (LockQueue queue : queues.locks().values()) {
			for (QueueNodeName name : queue.line().keySet()) {
				existing.add(name.lease());
			}
		}
		for (UUID lease : this.listeners.keySet()) {
			if (!existing.contains(lease)) {
				notifyListener(lease, executor);
			}
		}
	}

	/**
	 * Notifies and removes the listeners of the changed nodes that have left their queues
	 * or been revoked, and clears the recorded changes. Must be called at the very end of
	 * a task of the serial executor.
	 */
	void notifyEndedLeases(Queues queues, SerialExecutor executor) {
		for (QueueNode node : this.changedNodes) {
			QueueNode current = queues.findInLine(node.key());
			UUID lease = node.name().lease();
			boolean hasEnded = current == null || (current.data() != null && current.data().revoked() != null);
			if (hasEnded && lease != null) {
				notifyListener(lease, executor);
			}
		}
		this.changedNodes.clear();
	}

	private void notifyListener(UUID lease, SerialExecutor executor) {
		Consumer<UUID> listener = this.listeners.remove(lease);
		if (listener != null) {
			executor.afterUnlock(() -> listener.accept(lease));
		}
	}

}
