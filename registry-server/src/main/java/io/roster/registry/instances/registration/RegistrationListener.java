package io.roster.registry.instances.registration;

import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import org.jspecify.annotations.Nullable;

/**
 * Listener for changes of the {@link RegistrationTable}. Callbacks are invoked one at a
 * time after the table has been updated, usually on ZooKeeper's event thread, and must
 * not block.
 */
interface RegistrationListener {

	/**
	 * Called when one znode of a registration has changed, except by a heartbeat.
	 */
	default void changed(RowChange change) {
	}

	/**
	 * Called when one of the mirrors has been fully loaded, and when this listener
	 * subscribes. The given changes are not also reported to {@link #changed}.
	 */
	default void synced(List<RowChange> changes) {
	}

	/**
	 * Called when a record was created or written, including by a heartbeat.
	 * @param node the record znode
	 * @param record supplies the content, or {@code null} if it is unreadable. Parses the
	 * data unless the table has already done so
	 */
	default void recordWritten(Node node, Supplier<@Nullable RegistrationRecord> record) {
	}

	default void recordDeleted(String recordPath) {
	}

	/**
	 * Called when all records have been loaded. From then on, each write and deletion is
	 * reported.
	 */
	default void recordsSynced(Collection<Node> records) {
	}

	/**
	 * Called when the mirror of the records has lost its connection. Writes and deletions
	 * are not reported until the next {@link #recordsSynced}.
	 */
	default void recordsDisconnected() {
	}

	/**
	 * The change of one row, which is the table's summary of a registration.
	 *
	 * @param recordPath the key of the row
	 * @param before the previous row, or {@link RegistrationRow#ABSENT}
	 * @param after the new row, or {@link RegistrationRow#ABSENT}
	 * @param cause the change of the instance or of the record; {@code null} if it is not
	 * known, as for the rows that a new listener starts with
	 */
	record RowChange(String recordPath, RegistrationRow before, RegistrationRow after, @Nullable NodeChange cause) {
	}

}
