package io.roster.locks.replica;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.roster.locks.lease.LockQuota;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.StoreReply;
import io.roster.locks.store.StoreReply.StoredZnode;
import io.roster.locks.store.StoreRequest;
import io.roster.locks.store.StoreRequest.Change;
import org.jspecify.annotations.Nullable;

/**
 * Removes the znodes of locks that nobody uses. They are persistent, because ZooKeeper
 * deletes empty containers by their path, also when somebody has declared the lock
 * meanwhile. Each replica does it; two of them racing are harmless. Confined to the event
 * executor.
 * <p>
 * Only znodes are removed that Roster has made and nobody has written to: a declaration
 * is the second version of its znode.
 */
final class IdleLocks {

	/** How often to look. */
	static final Duration EVERY = Duration.ofSeconds(1);

	/**
	 * How many idle locks are kept; none where the names of all locks take more than half
	 * of what they may.
	 */
	static final int MOST = 1_000;

	/** A lock that is used again sooner than this needs no new znode. */
	private static final long KEPT = TimeUnit.MINUTES.toNanos(1);

	private static final int TOGETHER = 50;

	private final Replica replica;

	/**
	 * Since when a lock was idle whose znode is not to be removed until it is used again.
	 */
	private final Map<String, Long> kept = new HashMap<>();

	private boolean isRemoving;

	IdleLocks(Replica replica) {
		this.replica = replica;
	}

	/** Removes those that have been idle for long, and the oldest of too many. */
	void remove() {
		if (this.isRemoving || !this.replica.isInSync()) {
			return;
		}
		Queues queues = this.replica.queues();
		long now = this.replica.now();
		this.kept.keySet().removeIf((lock) -> queues.find(lock) == null);
		List<LockQueue> idle = queues.locks()
			.values()
			.stream()
			.filter(this::isIdle)
			.sorted(Comparator.comparingLong((queue) -> queue.idleSince() - now))
			.toList();
		int tooMany = (queues.listed().bytes() > LockQuota.MAX_BYTES / 2) ? idle.size() : idle.size() - MOST;
		remove(IntStream.range(0, idle.size())
			.filter((i) -> i < tooMany || now - idle.get(i).idleSince() >= KEPT)
			.mapToObj(idle::get)
			.toList());
	}

	private boolean isIdle(@Nullable LockQueue queue) {
		return queue != null && !queue.isUsed() && !Long.valueOf(queue.idleSince()).equals(this.kept.get(queue.lock()));
	}

	private void keep(LockQueue queue) {
		this.kept.put(queue.lock(), queue.idleSince());
	}

	private void remove(List<LockQueue> idle) {
		this.isRemoving = !idle.isEmpty();
		List<LockQueue> some = idle.subList(0, Math.min(TOGETHER, idle.size()));
		int[] left = { some.size() };
		Runnable ended = () -> {
			if (--left[0] == 0) {
				remove(idle.subList(some.size(), idle.size()));
			}
		};
		// Each by a request of its own: others may keep so much data in their znodes that
		// one answer with all of it would cost the connection.
		some.forEach((queue) -> this.replica.store.send(new StoreRequest.Read(List.of(path(queue))), (reply) -> {
			if (isRemovable(queue, reply)) {
				delete(queue, ended);
			}
			else {
				ended.run();
			}
		}));
	}

	private boolean isRemovable(LockQueue queue, StoreReply reply) {
		StoredZnode znode = reply.isDone() ? reply.znodes().get(0) : null;
		if (znode == null || znode.isMissing()) {
			return false;
		}
		this.replica.state.takeLockConfig(queue.lock(), znode.czxid(), LockConfig.parse(znode.data()));
		boolean isOwn = znode.version() == StoreRequest.NEVER_WRITTEN
				&& Arrays.equals(LockConfig.NONE.bytes(), znode.data());
		if (!isOwn) {
			keep(queue);
		}
		return isOwn && isIdle(this.replica.queues().find(queue.lock()));
	}

	/** Refused if somebody uses or declares the lock meanwhile. */
	private void delete(LockQueue queue, Runnable then) {
		Change delete = new Change.Remove(path(queue), StoreRequest.NEVER_WRITTEN);
		this.replica.store.send(new StoreRequest.Commit(List.of(delete), true), (reply) -> {
			if (!reply.isDone() && !reply.isLost()) {
				keep(queue);
			}
			then.run();
		});
	}

	private String path(LockQueue queue) {
		return this.replica.queues().path(queue.lock());
	}

}
