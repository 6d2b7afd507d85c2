package io.roster.registry.instances.registration;

import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import org.jspecify.annotations.Nullable;

/**
 * Follows the {@link RegistrationTable}. The calls come one at a time, usually on
 * ZooKeeper's event thread, and must not block. The table already has the change.
 */
interface RegistrationListener {

	/** One znode of a registration has changed. Not called for heartbeats. */
	default void changed(Change change) {
	}

	/**
	 * One of the mirrors was read as a whole, or this listener is new. The changes are
	 * reported by this call only.
	 */
	default void synced(List<Change> changes) {
	}

	/**
	 * A record was created or written, also by a heartbeat.
	 * @param node its znode
	 * @param record returns its content, or {@code null} if it is unreadable. Parses the
	 * data unless the table has done so
	 */
	default void recordWritten(Node node, Supplier<@Nullable RegistrationRecord> record) {
	}

	default void recordDeleted(String recordPath) {
	}

	/** All records were read. From now on, each write and deletion is reported. */
	default void recordsSynced(Collection<Node> records) {
	}

	/** Writes and deletions are missed until the next {@link #recordsSynced}. */
	default void recordsDisconnected() {
	}

	/**
	 * The change of one row.
	 *
	 * @param recordPath the key of the row
	 * @param before the previous row, or {@link RegistrationRow#ABSENT}
	 * @param after the new row, or {@link RegistrationRow#ABSENT}
	 * @param cause the change of the instance or of the record; {@code null} if it is not
	 * known, as for the rows that a new listener starts with
	 */
	record Change(String recordPath, RegistrationRow before, RegistrationRow after, @Nullable NodeChange cause) {
	}

}
