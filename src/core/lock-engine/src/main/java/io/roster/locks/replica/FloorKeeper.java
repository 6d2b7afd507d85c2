package io.roster.locks.replica;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.roster.locks.queue.FencingFloor;
import io.roster.locks.queue.FencingTokenCalculator;
import io.roster.locks.queue.FloorHistory;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.store.StoreEvent;
import io.roster.locks.store.StoreReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the floor (the offset that is added to every fencing token), raises it, and
 * deletes its obsolete znodes. Confined to the serial executor, except that any thread
 * may call {@link #tokens()}.
 * <p>
 * A client cannot prove that ZooKeeper has kept its data: a disk snapshot also restores
 * sessions and ephemeral znodes, and the next election hides the lower zxid. However,
 * every rollback breaks all connections, so a replica raises the floor after each new
 * connection. ZooKeeper preserves the order of a session's requests, and each grant waits
 * for a reply, so the raise precedes the first grant.
 */
final class FloorKeeper {

	private static final Logger log = LoggerFactory.getLogger(FloorKeeper.class);

	private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

	private final Replica replica;

	private final FloorClock clock;

	private volatile FencingTokenCalculator tokens;

	private long raisedAt;

	/**
	 * The latest transaction of the ensemble that an event has reported.
	 */
	private long zxid;

	/**
	 * The latest transaction seen before the reconnections that the pending raise covers.
	 * The raise puts new tokens above those of this transaction, even if the ensemble's
	 * zxid has gone back.
	 */
	private long zxidBeforeReconnect;

	/**
	 * Whether the floor must be raised. Remains set until the ensemble confirms the
	 * raise.
	 */
	private boolean isRaisePending;

	/**
	 * Whether the pending raise is due to a detected loss of data or a new epoch, rather
	 * than a precaution.
	 */
	private boolean isLossKnown;

	/**
	 * Whether the ensemble refused the last raise, which has been logged.
	 */
	private boolean isRefused;

	private SerialExecutor.@Nullable Timer retry;

	FloorKeeper(Replica replica, int epoch, Clock clock) {
		this.replica = replica;
		this.clock = new FloorClock(clock);
		this.tokens = new FencingTokenCalculator(epoch);
		this.raisedAt = replica.now();
	}

	long raisedAt() {
		return this.raisedAt;
	}

	FencingTokenCalculator tokens() {
		return this.tokens;
	}

	/**
	 * Records the revision of an event, and adds a created or written floor znode to the
	 * history, or removes a deleted one. A resync reloads the history, and starts a
	 * raise. Must be called before the event is applied to the queues.
	 * @return the event to pass on to the queues, without any znodes of the floor. The
	 * event of a single floor znode is replaced by one that only carries the revision
	 */
	StoreEvent applyAndFilter(StoreEvent event) {
		if (event instanceof StoreEvent.Resynced resynced) {
			return onResync(resynced);
		}
		this.zxid = Math.max(this.zxid, event.revision());
		switch (event) {
			case StoreEvent.Created created when isFloorZnode(created.znode()) -> addToHistory(created.znode());
			case StoreEvent.Written written when isFloorZnode(written.znode()) -> {
				// Servers older than 3.9 report the czxid only now.
				addToHistory(written.znode());
			}
			case StoreEvent.Deleted deleted when isFloorZnode(deleted.znode()) ->
				setHistory(this.tokens.history().without(relativePath(deleted.znode())));
			default -> {
				return event;
			}
		}
		return new StoreEvent.Other(event.revision());
	}

	/** If the floor rises, the current holders keep their tokens. */
	private void addToHistory(StoreEvent.Znode znode) {
		setHistory(this.tokens.history().with(relativePath(znode), znode.czxid()));
	}

	private void setHistory(FloorHistory history) {
		FencingFloor before = this.tokens.floor();
		this.tokens = this.tokens.withHistory(history, this.replica.queues());
		if (!this.tokens.floor().equals(before)) {
			this.raisedAt = this.replica.now();
		}
	}

	/** Returns the event without the znodes of the floor. */
	private StoreEvent onResync(StoreEvent.Resynced event) {
		List<StoreEvent.Znode> locks = new ArrayList<>();
		FloorHistory history = FloorHistory.NONE;
		for (StoreEvent.Znode znode : event.znodes()) {
			if (isFloorZnode(znode)) {
				history = history.with(relativePath(znode), znode.czxid());
			}
			else {
				locks.add(znode);
			}
		}
		setHistory(history);
		if (event.isRebuilt() || !history.highest().equals(this.tokens.floor())) {
			this.isLossKnown = true;
		}
		long zxidOfPendingRaise = this.isRaisePending ? this.zxidBeforeReconnect : 0;
		this.zxidBeforeReconnect = Math.max(this.zxid, zxidOfPendingRaise);
		this.isRaisePending = true;
		this.zxid = event.revision();
		raiseIfPending();
		return new StoreEvent.Resynced(event.revision(), locks, event.isRebuilt());
	}

	/**
	 * Infers and retains the tokens of the current holders, so that they match those of
	 * the original grants. A token that is not known yet is based on the floor at the
	 * last change of the holder's queue. Must be called after the resync has been applied
	 * to the queues.
	 */
	void restoreHolderTokens(StoreEvent.Resynced event) {
		Map<String, Long> changedAt = new HashMap<>();
		for (StoreEvent.Znode znode : event.znodes()) {
			if (znode.changedAt() != null) {
				changedAt.put(znode.lock(), znode.changedAt());
			}
		}
		this.tokens = this.tokens.withHolders(this.replica.queues(), changedAt);
	}

	private static boolean isFloorZnode(StoreEvent.Znode znode) {
		return FencingFloor.isFloorZnode(znode.lock());
	}

	private static String relativePath(StoreEvent.Znode znode) {
		return (znode.node() != null) ? znode.lock() + "/" + znode.node() : znode.lock();
	}

	/**
	 * The ensemble stores the new floor before any node that this replica creates
	 * afterwards. The floor is derived from the wall-clock time if possible, so that it
	 * also exceeds tokens of which no record remains.
	 */
	private void raiseIfPending() {
		if (this.retry != null) {
			this.retry.cancel();
			this.retry = null;
		}
		if (!this.isRaisePending) {
			return;
		}
		FencingFloor known = this.tokens.floor();
		if (!known.fits()) {
			log.error("No lock is granted: fencing-epoch {} is too great for this ensemble. Remove it", known.epoch());
			return;
		}
		FencingFloor raised = known.raised(this.clock.dateForRaise(known, this.isLossKnown), this.zxid, known,
				this.zxidBeforeReconnect);
		if (raised.equals(known)) {
			raised = known.raised(FloorClock.NO_DATE, this.zxid, known, this.zxidBeforeReconnect);
		}
		if (raised.equals(known)) {
			log.warn("The fencing tokens cannot be raised: higher ones would not fit into 63 bits");
		}
		List<String> paths = raised.paths(this.replica.store.root());
		List<StoreReply> replies = new ArrayList<>();
		for (String path : paths) {
			this.replica.store.ensure(path, FencingFloor.data(), (reply) -> {
				replies.add(reply);
				if (replies.size() == paths.size()) {
					Optional<StoreReply> firstFailure = replies.stream().filter((each) -> !each.isDone()).findFirst();
					handleRaiseReply(firstFailure.orElse(reply));
				}
			});
		}
	}

	/**
	 * A lost reply is ignored, because the next resync retries. A refusal, for example by
	 * an exhausted quota, does not stop the locks, because most raises are only a
	 * precaution.
	 */
	private void handleRaiseReply(StoreReply reply) {
		if (reply.isLost()) {
			return;
		}
		if (!reply.isDone() && !this.isRefused) {
			log.error("The fencing tokens cannot be raised, and may be lower than before", reply.failure());
		}
		this.isRefused = !reply.isDone();
		if (reply.isDone()) {
			if (this.isLossKnown) {
				log.info("The fencing tokens were raised: the ensemble has gone back, or fencing-epoch is new");
			}
			this.isRaisePending = false;
			this.isLossKnown = false;
		}
		else {
			this.retry = this.replica.schedule(RETRY_AFTER, this::raiseIfPending);
		}
		deleteObsolete();
	}

	/**
	 * Failures are ignored: either another replica was faster, or the next raise repeats
	 * the delete.
	 */
	private void deleteObsolete() {
		long oldestLease = this.replica.queues()
			.locks()
			.values()
			.stream()
			.flatMap((queue) -> queue.line().values().stream())
			.filter((node) -> node.lease() != null)
			.mapToLong(QueueNode::czxid)
			.min()
			.orElse(Long.MAX_VALUE);
		for (String name : this.tokens.history().obsoleteBases(oldestLease)) {
			this.replica.store.delete(this.replica.store.root() + "/" + name);
		}
	}

}
