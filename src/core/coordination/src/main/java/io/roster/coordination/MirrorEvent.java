package io.roster.coordination;

import java.util.List;
import java.util.Set;

/**
 * An event that a {@link Mirror} delivers to its listeners, in transaction order.
 */
public sealed interface MirrorEvent {

	/**
	 * Returns the snapshot that includes this event.
	 * @return an immutable snapshot
	 */
	Snapshot snapshot();

	/**
	 * Returns the changes that this event makes to the snapshot.
	 * @return the changes in order. The default implementation, which {@link PartsRead}
	 * and {@link Disconnected} use, returns an empty list
	 */
	default List<NodeChange> changes() {
		return List.of();
	}

	/**
	 * Signals that the whole subtree has been read, at startup or after a reconnect. Also
	 * delivered once to each listener that subscribes after the first read.
	 *
	 * @param snapshot the content of the subtree
	 * @param changes the differences from the previous snapshot, or from an empty
	 * snapshot for a new subscriber. Deletions come first, children before their parents,
	 * followed by the other changes in path order. A recreated node is reported as
	 * deleted and created
	 * @param rebuilt whether the ensemble is at an older transaction than before, which
	 * means that it lost its data or was restored. Timers, grants and revisions then
	 * start over
	 */
	record Synced(Snapshot snapshot, List<NodeChange> changes, boolean rebuilt) implements MirrorEvent {
	}

	/**
	 * Signals that an {@linkplain MirrorOptions#onDemand on-demand} mirror has read
	 * additional parts. Take their nodes from the snapshot, because no {@link Changed}
	 * events follow for them. After a full read, the {@link Synced} event also contains
	 * those nodes. Also delivered once to each listener that subscribes later.
	 *
	 * @param snapshot the subtree including these parts
	 * @param parts the names of the parts
	 */
	record PartsRead(Snapshot snapshot, Set<String> parts) implements MirrorEvent {
	}

	/**
	 * Signals that one node has changed.
	 *
	 * @param snapshot the subtree including this change, and including any changes that
	 * were read together with it and are delivered next
	 * @param change the change
	 */
	record Changed(Snapshot snapshot, NodeChange change) implements MirrorEvent {

		@Override
		public List<NodeChange> changes() {
			return List.of(this.change);
		}

	}

	/**
	 * Signals that the mirror is no longer in sync with the ensemble. The snapshot is
	 * unchanged, and is stale until the next {@link Synced}.
	 *
	 * @param snapshot the last good snapshot
	 */
	record Disconnected(Snapshot snapshot) implements MirrorEvent {
	}

}
