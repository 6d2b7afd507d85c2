package io.roster.registry.instances.registration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.instances.registration.RegistrationListener.RowChange;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * Repairs registrations after one of their two znodes was deleted externally, by
 * recreating the znode with its last data. If no replica has seen that data, the
 * remaining znode is deleted too. Several replicas may attempt a repair at the same time,
 * but only one succeeds.
 * <p>
 * This class is confined to the thread of the {@link RegistrationExpiry}.
 */
@Slf4j
@RequiredArgsConstructor
final class RegistrationRepair {

	/**
	 * The delay before a repair if this replica has seen the change. The two znodes are
	 * in separate mirrors, either of which may lag behind the other.
	 */
	private static final long REPAIR_DELAY_NANOS = TimeUnit.SECONDS.toNanos(2);

	/**
	 * The delay before a repair if this replica has missed the deletion. Another replica
	 * may have seen the znode, and gets time to restore it.
	 */
	private static final long MISSED_DELETION_DELAY_NANOS = TimeUnit.SECONDS.toNanos(30);

	private final RegistrationTable table;

	/**
	 * The registrations that may need a repair, by record path.
	 */
	private final Map<String, PendingRepair> pendingRepairs = new HashMap<>();

	/**
	 * Schedules an examination of the registration in two seconds if the change has
	 * deleted one of its znodes, or has created a znode while several instances refer to
	 * the record. A deletion replaces any pending repair, and the deleted znode is kept
	 * so that it can be recreated. A creation leaves a pending repair unchanged.
	 * @param now the current ticker time
	 */
	void changed(RowChange change, long now) {
		if (change.cause() instanceof NodeChange.Deleted deleted) {
			this.pendingRepairs.put(change.recordPath(), new PendingRepair(deleted.node(), now + REPAIR_DELAY_NANOS));
		}
		else if (change.cause() instanceof NodeChange.Created && change.after().instancePaths().size() > 1) {
			this.pendingRepairs.putIfAbsent(change.recordPath(), new PendingRepair(null, now + REPAIR_DELAY_NANOS));
		}
	}

	/**
	 * Examines all mirrored registrations and schedules a repair of the broken ones in 30
	 * seconds, because this replica may have missed deletions. Pending repairs are
	 * unchanged.
	 */
	void scheduleRepairs(long now) {
		for (String recordPath : this.table.recordPaths()) {
			if (isBroken(this.table.findInMirrors(recordPath))) {
				this.pendingRepairs.putIfAbsent(recordPath, new PendingRepair(null, now + MISSED_DELETION_DELAY_NANOS));
			}
		}
	}

	/**
	 * A record without checks needs no repair, because it expires if its client does not
	 * return.
	 */
	private static boolean isBroken(StoredRegistration found) {
		return !found.orphans().isEmpty() || (found.instanceNode() == null && !found.checks().isEmpty());
	}

	/**
	 * Starts the repairs that are due, each with a fresh read from ZooKeeper, and
	 * schedules another attempt in two seconds. A due repair is dropped if the mirrored
	 * registration is not broken. Does nothing until both mirrors are loaded.
	 */
	void tick(long now) {
		if (this.pendingRepairs.isEmpty() || !this.table.instances().snapshot().loaded()
				|| !this.table.records().snapshot().loaded()) {
			return;
		}
		Map<String, PendingRepair> candidates = new LinkedHashMap<>(this.pendingRepairs);
		for (Map.Entry<String, PendingRepair> entry : candidates.entrySet()) {
			String recordPath = entry.getKey();
			PendingRepair candidate = entry.getValue();
			boolean isDue = candidate.due - now <= 0;
			if (!isDue) {
				continue;
			}
			boolean wasPending = this.pendingRepairs.remove(recordPath, candidate);
			if (wasPending && isBroken(this.table.findInMirrors(recordPath))) {
				// Retry until the mirrors have the repair, because the connection may
				// be lost at any moment.
				this.pendingRepairs.put(recordPath, new PendingRepair(candidate.missing, now + REPAIR_DELAY_NANOS));
				Znodes znodes = this.table.znodes();
				var _ = new RegistrationLookup(this.table, recordPath).fetch(znodes)
					.thenAccept((found) -> repair(znodes, found, candidate.missing));
			}
		}
	}

	/**
	 * The {@code missing} node is the last known state of the deleted znode, or
	 * {@code null} if that state is unknown.
	 */
	private void repair(Znodes znodes, StoredRegistration found, @Nullable Node missing) {
		if (!isBroken(found)) {
			return;
		}
		String path = String.valueOf(found.recordPath());
		Node record = found.recordNode();
		List<Op> ops = new ArrayList<>();
		if (record != null) {
			ops.add(Op.check(path, StoredRegistration.version(record)));
		}
		else {
			// Creating and deleting the record asserts that it still does not exist.
			ops.add(found.layout().createRecordOp(path, new RegistrationRecord(1, null, null, null).bytes()));
			ops.add(Op.delete(path, Znodes.ANY_VERSION));
		}
		if (found.instanceNode() == null && missing != null && missing.data() != null
				&& isMissingHalf(missing, path, record)) {
			ZnodeGrant grant = (record != null) ? ZnodeGrant.READABLE : ZnodeGrant.PRIVATE;
			ops.add(znodes.createOp(missing.path(), missing.data(), grant, CreateMode.PERSISTENT));
		}
		else {
			for (Node orphan : found.orphans()) {
				ops.add(Op.delete(orphan.path(), StoredRegistration.version(orphan)));
			}
			if (found.instanceNode() == null && record != null) {
				ops.add(Op.delete(path, StoredRegistration.version(record)));
			}
		}
		var _ = znodes.commit(ops).thenAccept((reply) -> {
			if (reply.isDone()) {
				log.warn("A znode of the registration {} was deleted externally. Repaired: {}", found.recordPath(),
						reply.nodes().stream().map(Node::path).distinct().toList());
			}
		});
	}

	/** If both znodes were deleted, only the last deletion is remembered. */
	private static boolean isMissingHalf(Node deleted, String recordPath, @Nullable Node record) {
		boolean deletedWasRecord = deleted.path().equals(recordPath);
		if (record == null) {
			return deletedWasRecord;
		}
		return !deletedWasRecord;
	}

	/**
	 * A registration that may need a repair.
	 *
	 * @param missing the znode that was deleted, or {@code null} if it is unknown
	 * @param due the ticker time at which to examine the registration
	 */
	private record PendingRepair(@Nullable Node missing, long due) {
	}

}
