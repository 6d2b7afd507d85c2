package io.roster.coordination;

import java.util.List;
import java.util.Set;

/**
 * What a {@link Mirror} tells its listeners, in the order of the ensemble's transactions.
 */
public sealed interface MirrorEvent {

	/**
	 * The snapshot that includes this event.
	 * @return an immutable snapshot
	 */
	Snapshot snapshot();

	/**
	 * What it changes in the snapshot.
	 * @return the changes in their order, none for a {@link PartsRead} and a
	 * {@link Disconnected}
	 */
	default List<NodeChange> changes() {
		return List.of();
	}

	/**
	 * The mirror was read as a whole: the first time, after every reconnect, and once for
	 * each listener that subscribes to a mirror that has been read before.
	 *
	 * @param snapshot what stands in the subtree
	 * @param changes how it differs from the snapshot before, or from an empty one for a
	 * listener that comes late: the deletions, children before their parents, then the
	 * rest, ordered by path. A node that was made again is deleted and created
	 * @param rebuilt whether the ensemble stands at an older transaction than before, so
	 * that it lost its data or was restored: timers, grants and revisions start over
	 */
	record Synced(Snapshot snapshot, List<NodeChange> changes, boolean rebuilt) implements MirrorEvent {
	}

	/**
	 * Parts were read that a mirror {@linkplain MirrorOptions#onDemand on demand} had
	 * left out. Take their nodes from the snapshot: no {@link Changed} follows for them.
	 * After a reading of the whole mirror, {@link Synced} has them too. Also told once
	 * for each listener that subscribes later.
	 *
	 * @param snapshot the subtree with these parts
	 * @param parts the parts
	 */
	record PartsRead(Snapshot snapshot, Set<String> parts) implements MirrorEvent {
	}

	/**
	 * One node changed.
	 *
	 * @param snapshot the subtree with the change, and with those that were read together
	 * with it and are told next
	 * @param change the change
	 */
	record Changed(Snapshot snapshot, NodeChange change) implements MirrorEvent {

		@Override
		public List<NodeChange> changes() {
			return List.of(this.change);
		}

	}

	/**
	 * The connection is no longer good. The snapshot stays what it was, and is stale
	 * until the next {@link Synced}.
	 *
	 * @param snapshot the last good snapshot
	 */
	record Disconnected(Snapshot snapshot) implements MirrorEvent {
	}

}
