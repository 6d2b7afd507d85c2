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
 * Mends registrations of which somebody has deleted one of the two znodes: writes it
 * again as it was. If no replica has seen it, the other znode goes, too. Several replicas
 * may do so at the same time: only one succeeds. Confined to the thread of the
 * {@link RegistrationExpiry}.
 */
@Slf4j
@RequiredArgsConstructor
final class RegistrationRepair {

	/** Both znodes are in mirrors of their own, which may be behind each other. */
	private static final long SEEN_NANOS = TimeUnit.SECONDS.toNanos(2);

	/** Another replica may have seen it. */
	private static final long UNSEEN_NANOS = TimeUnit.SECONDS.toNanos(30);

	private final RegistrationTable table;

	private final Map<String, Broken> broken = new HashMap<>();

	/** Notes a change that may have broken a registration, at a time of the ticker. */
	void changed(Change change, long now) {
		if (change.cause() instanceof NodeChange.Deleted deleted) {
			this.broken.put(change.recordPath(), new Broken(deleted.node(), now + SEEN_NANOS));
		}
		else if (change.cause() instanceof NodeChange.Created && change.after().instancePaths().size() > 1) {
			this.broken.putIfAbsent(change.recordPath(), new Broken(null, now + SEEN_NANOS));
		}
	}

	/** Examines all registrations, because this replica may have missed deletions. */
	void findBroken(long now) {
		for (String record : this.table.recordPaths()) {
			if (isBroken(this.table.mirrored(record))) {
				this.broken.putIfAbsent(record, new Broken(null, now + UNSEEN_NANOS));
			}
		}
	}

	/**
	 * Whether there is an instance that is no record's, or a record that lacks its
	 * instance. A record that waits for heartbeats expires if its client does not come
	 * back.
	 */
	private static boolean isBroken(Registration found) {
		return !found.others().isEmpty() || (found.instanceNode() == null && !found.checks().isEmpty());
	}

	void tick(long now) {
		if (this.broken.isEmpty() || !this.table.instances().snapshot().loaded()
				|| !this.table.records().snapshot().loaded()) {
			return;
		}
		new LinkedHashMap<>(this.broken).forEach((record, half) -> {
			boolean isDue = half.due - now <= 0;
			if (isDue && this.broken.remove(record, half) && isBroken(this.table.mirrored(record))) {
				// Until it shows that it is mended: the connection may be lost just now.
				this.broken.put(record, new Broken(half.missing, now + SEEN_NANOS));
				Znodes znodes = this.table.znodes();
				CompletableFuture<Void> unused = new RegistrationLookup(this.table, record).ask(znodes)
					.thenAccept((found) -> mend(znodes, found, half.missing));
			}
		});
	}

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
			// There is still no record.
			ops.add(found.layout().createRecord(path, new RegistrationRecord(1, null, null, null).bytes()));
			ops.add(Op.delete(path, Znodes.ANY));
		}
		// If somebody has deleted both halves, the first half is unknown.
		Node half = (missing != null && missing.path().equals(path) == (record == null)) ? missing : null;
		if (found.instanceNode() == null && half != null && half.data() != null) {
			ops.add(znodes.creation(half.path(), half.data(),
					(record != null) ? ZnodeGrant.READABLE : ZnodeGrant.PRIVATE, CreateMode.PERSISTENT));
		}
		else {
			found.others().forEach((node) -> ops.add(Op.delete(node.path(), Registration.version(node))));
			if (found.instanceNode() == null && record != null) {
				ops.add(Op.delete(path, Registration.version(record)));
			}
		}
		CompletableFuture<Void> unused = znodes.commit(ops).thenAccept((reply) -> {
			if (reply.isDone()) {
				log.warn("Somebody had deleted a part of the registration {}. It is mended: {}", found.recordPath(),
						reply.nodes().stream().map(Node::path).distinct().toList());
			}
		});
	}

	/**
	 * What may be broken.
	 *
	 * @param missing the znode that was deleted, {@code null} if that is not known
	 * @param due when to look, on the ticker
	 */
	private record Broken(@Nullable Node missing, long due) {
	}

}
