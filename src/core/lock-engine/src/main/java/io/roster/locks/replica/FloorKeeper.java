package io.roster.locks.replica;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.roster.locks.queue.FencingFloor;
import io.roster.locks.queue.FencingTokens;
import io.roster.locks.store.StoreEvent;
import io.roster.locks.store.StoreReply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the floor of the fencing tokens. It raises the floor if the ensemble has gone
 * back, or stores a lower floor than this replica knows or is configured with. Confined
 * to the serial executor.
 */
final class FloorKeeper {

	private static final Logger log = LoggerFactory.getLogger(FloorKeeper.class);

	private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

	private final Replica replica;

	private final Clock clock;

	private FencingTokens tokens;

	/** The newest transaction of the ensemble, as far as the events tell. */
	private long zxid;

	/** Where the ensemble stood before it went back. */
	private long zxidBefore;

	/** Whether the floor must be raised, until the ensemble confirms it. */
	private boolean isOwed;

	private boolean isRefused;

	FloorKeeper(Replica replica, int epoch, Clock clock) {
		this.replica = replica;
		this.clock = clock;
		this.tokens = new FencingTokens(epoch);
	}

	FencingTokens tokens() {
		return this.tokens;
	}

	/** Takes an event before the queues do, and returns what is left of it for them. */
	StoreEvent take(StoreEvent event) {
		if (event instanceof StoreEvent.Resynced resynced) {
			return resynced(resynced);
		}
		this.zxid = Math.max(this.zxid, event.revision());
		if (event instanceof StoreEvent.Created created && FencingFloor.isStoredIn(created.znode().lock())) {
			this.tokens = this.tokens.with(name(created.znode()), this.replica.queues());
			return new StoreEvent.Other(event.revision());
		}
		return event;
	}

	private StoreEvent resynced(StoreEvent.Resynced event) {
		List<StoreEvent.Znode> locks = new ArrayList<>();
		FencingFloor stored = FencingFloor.NONE;
		for (StoreEvent.Znode znode : event.znodes()) {
			if (FencingFloor.isStoredIn(znode.lock())) {
				stored = stored.with(name(znode));
				this.tokens = this.tokens.with(name(znode), this.replica.queues());
			}
			else {
				locks.add(znode);
			}
		}
		if (event.isRebuilt() || !stored.equals(this.tokens.floor())) {
			this.zxidBefore = Math.max(this.zxid, this.isOwed ? this.zxidBefore : 0);
			this.isOwed = true;
		}
		this.zxid = event.revision();
		raiseIfOwed();
		return new StoreEvent.Resynced(event.revision(), locks, event.isRebuilt());
	}

	private static String name(StoreEvent.Znode znode) {
		return (znode.node() != null) ? znode.lock() + "/" + znode.node() : znode.lock();
	}

	/** The ensemble writes the floor before all nodes that this replica creates later. */
	private void raiseIfOwed() {
		if (!this.isOwed) {
			return;
		}
		FencingFloor known = this.tokens.floor();
		if (!known.fits()) {
			log.error("No lock is granted: fencing-epoch {} is too great for this ensemble. Remove it", known.epoch());
			return;
		}
		List<String> paths = known.raised(this.clock.instant(), this.zxid, known, this.zxidBefore)
			.paths(this.replica.store.root());
		List<StoreReply> replies = new ArrayList<>();
		paths.forEach((path) -> this.replica.store.ensure(path, FencingFloor.data(), (reply) -> {
			replies.add(reply);
			if (replies.size() == paths.size()) {
				written(replies.stream().filter((each) -> !each.isDone()).findFirst().orElse(reply));
			}
		}));
	}

	/** After a lost connection, the next sync tries again. */
	private void written(StoreReply reply) {
		if (reply.isDone()) {
			this.isOwed = false;
			this.isRefused = false;
			log.info("The fencing tokens were raised: the ensemble has gone back, or fencing-epoch is new");
		}
		else if (!reply.isLost()) {
			if (!this.isRefused) {
				log.error("The fencing tokens cannot be raised, and may be lower than before", reply.failure());
			}
			this.isRefused = true;
			this.replica.after(RETRY_AFTER, this::raiseIfOwed);
		}
	}

}
