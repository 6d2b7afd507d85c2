package io.roster.locks.lease;

import java.util.HashMap;
import java.util.Map;

import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.NodeName;
import io.roster.locks.queue.Numbering;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.StoreEvent;
import org.jspecify.annotations.Nullable;

/**
 * Makes the queues anew after everything was read. What was known of a znode that is
 * still there stays known, but for what may have been written while nobody looked: all
 * versions, and the permits of semaphores.
 */
final class Resync {

	private final Queues before;

	private final long lastContactAt;

	private final long now;

	private final Map<String, LockQueue> locks = new HashMap<>();

	private Resync(Queues before, long lastContactAt, long now) {
		this.before = before;
		this.lastContactAt = lastContactAt;
		this.now = now;
	}

	static Queues of(Queues before, StoreEvent.Resynced event, long lastContactAt, long now) {
		Resync resync = new Resync(event.isRebuilt() ? Queues.none(before.root()) : before, lastContactAt, now);
		event.znodes().forEach(resync::take);
		Queues after = Queues.none(before.root()).at(event.revision());
		for (LockQueue queue : resync.locks.values()) {
			after = after.with(queue);
		}
		return after;
	}

	private void take(StoreEvent.Znode znode) {
		if (znode.node() == null) {
			this.locks.put(znode.lock(), lock(znode, this.before.find(znode.lock())));
			return;
		}
		NodeName name = NodeName.parse(znode.node());
		LockQueue queue = this.locks.get(znode.lock());
		if (name != null && queue != null) {
			QueueNode known = this.before.find(new NodeKey(znode.lock(), name));
			QueueNode node = (known != null && known.isSame(znode.czxid()))
					? known.reconnected(this.lastContactAt, this.now)
					: QueueNode.created(znode.lock(), name, znode.czxid(), this.now);
			this.locks.put(znode.lock(), queue.with(node, this.now));
		}
	}

	private LockQueue lock(StoreEvent.Znode znode, @Nullable LockQueue known) {
		LockQueue queue = LockQueue.empty(znode.lock(), znode.czxid(), this.now)
			.withNumbering(new Numbering(znode.created(), znode.created() != null));
		boolean isSame = known != null && known.czxid() == znode.czxid() && znode.czxid() != QueueNode.UNKNOWN_CZXID;
		LockConfig config = (known != null && isSame) ? known.config() : null;
		if (config == null) {
			return queue;
		}
		LockQueue declared = queue.withConfig(znode.czxid(), config, this.now);
		boolean isConfigCurrent = known != null && known.isConfigCurrent() && !config.semaphore();
		return !isConfigCurrent ? declared.withOutdatedConfig(znode.czxid()) : declared;
	}

}
