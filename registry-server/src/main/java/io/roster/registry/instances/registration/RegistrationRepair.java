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
import io.roster.registry.instances.registration.RegistrationListener.Change;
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
	private static final long SEEN_NANOS = TimeUnit.SECONDS.toNanos(2);

	/**
	 * The delay before a repair if this replica has missed the deletion. Another replica
	 * may have seen the znode, and gets time to restore it.
	 */
	private static final long UNSEEN_NANOS = TimeUnit.SECONDS.toNanos(30);

	private final RegistrationTable table;

	/**
	 * The registrations that may need a repair, by record path.
	 */
	private final Map<String, Broken> broken = new HashMap<>();

	/**
	 * Schedules an examination of the registration if the change has deleted one of its
	 * znodes, or has created a znode while several instances refer to the record.
	 * @param now the current ticker time
	 */
	void changed(Change change, long now) {
		if (change.cause() instanceof NodeChange.Deleted deleted) {
			this.broken.put(change.recordPath(), new Broken(deleted.node(), now + SEEN_NANOS));
		}
		else if (change.cause() instanceof NodeChange.Created && change.after().instancePaths().size() > 1) {
			this.broken.putIfAbsent(change.recordPath(), new Broken(null, now + SEEN_NANOS));
		}
	}

	/**
	 * Examines all mirrored registrations and schedules a repair of the broken ones,
	 * because this replica may have missed deletions.
	 */
	void findBroken(long now) {
		for (String record : this.table.recordPaths()) {
			if (isBroken(this.table.mirrored(record))) {
				this.broken.putIfAbsent(record, new Broken(null, now + UNSEEN_NANOS));
			}
		}
	}

	/**
	 * Returns whether the registration has an orphaned instance, or a record with checks
	 * but no instance. A record without checks needs no repair, because it expires if its
	 * client does not return.
	 */
	private static boolean isBroken(Registration found) {
		return !found.others().isEmpty() || (found.instanceNode() == null && !found.checks().isEmpty());
	}

	/**
	 * Starts the repairs that are due and still needed, each with a fresh read from
	 * ZooKeeper. Does nothing until both mirrors are loaded.
	 */
	void tick(long now) {
		if (this.broken.isEmpty() || !this.table.instances().snapshot().loaded()
				|| !this.table.records().snapshot().loaded()) {
			return;
		}
		Map<String, Broken> candidates = new LinkedHashMap<>(this.broken);
		for (Map.Entry<String, Broken> entry : candidates.entrySet()) {
			String record = entry.getKey();
			Broken candidate = entry.getValue();
			boolean isDue = candidate.due - now <= 0;
			if (!isDue) {
				continue;
			}
			boolean wasPending = this.broken.remove(record, candidate);
			if (wasPending && isBroken(this.table.mirrored(record))) {
				// Retry until the mirrors have the repair, because the connection may
				// be lost at any moment.
				this.broken.put(record, new Broken(candidate.missing, now + SEEN_NANOS));
				Znodes znodes = this.table.znodes();
				CompletableFuture<Void> unused = new RegistrationLookup(this.table, record).ask(znodes)
					.thenAccept((found) -> mend(znodes, found, candidate.missing));
			}
		}
	}

	/**
	 * Sends the transaction that repairs a registration, if it is still broken. Recreates
	 * the missing znode if its data is known. Otherwise deletes the orphaned instances,
	 * and the record if it has no instance. The transaction fails if the record has
	 * changed since it was read.
	 * @param missing the last known state of the deleted znode, or {@code null} if it is
	 * unknown
	 */
	private void mend(Znodes znodes, Registration found, @Nullable Node missing) {
		if (!isBroken(found)) {
			return;
		}
		String path = String.valueOf(found.recordPath());
		Node record = found.recordNode();
		List<Op> ops = new ArrayList<>();
		if (record != null) {
			ops.add(Op.check(path, Registration.version(record)));
		}
		else {
			// Creating and deleting the record asserts that it still does not exist.
			ops.add(found.layout().createRecord(path, new RegistrationRecord(1, null, null, null).bytes()));
			ops.add(Op.delete(path, Znodes.ANY));
		}
		if (found.instanceNode() == null && missing != null && missing.data() != null
				&& isMissingHalf(missing, path, record)) {
			ZnodeGrant grant = (record != null) ? ZnodeGrant.READABLE : ZnodeGrant.PRIVATE;
			ops.add(znodes.creation(missing.path(), missing.data(), grant, CreateMode.PERSISTENT));
		}
		else {
			for (Node orphan : found.others()) {
				ops.add(Op.delete(orphan.path(), Registration.version(orphan)));
			}
			if (found.instanceNode() == null && record != null) {
				ops.add(Op.delete(path, Registration.version(record)));
			}
		}
		CompletableFuture<Void> unused = znodes.commit(ops).thenAccept((reply) -> {
			if (reply.isDone()) {
				log.warn("A znode of the registration {} was deleted externally. Repaired: {}", found.recordPath(),
						reply.nodes().stream().map(Node::path).distinct().toList());
			}
		});
	}

	/**
	 * Returns whether the deleted znode is the one that the registration lacks: the
	 * record if there is none, and otherwise the instance. This need not be so if both
	 * were deleted, because only the last deletion is remembered.
	 */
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
	private record Broken(@Nullable Node missing, long due) {
	}

}
