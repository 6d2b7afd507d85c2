package io.roster.ensemble;

import java.time.Duration;
import java.util.function.LongSupplier;

import org.apache.zookeeper.server.quorum.QuorumPeer.ZabState;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs that a newly elected leader has given up because no majority caught up within
 * {@code initLimit}. ZooKeeper then repeats the election and the transfer without end.
 * The error is logged once until the member serves again. This class is thread-safe.
 */
final class CatchUpWatch {

	private static final Logger log = LoggerFactory.getLogger(CatchUpWatch.class);

	private final long memberId;

	private final Duration limit;

	private final LongSupplier ticker;

	private @Nullable Long waitingSince;

	private boolean hasLogged;

	CatchUpWatch(long memberId, Duration limit, LongSupplier ticker) {
		this.memberId = memberId;
		this.limit = limit;
		this.ticker = ticker;
	}

	/**
	 * Records that the member has entered a phase of ZooKeeper's protocol.
	 * @param leads whether the member is the leader. A follower cannot know why its
	 * leader has ended a transfer
	 */
	synchronized void enter(ZabState phase, boolean leads) {
		long now = this.ticker.getAsLong();
		boolean hasReachedLimit = this.waitingSince != null && now - this.waitingSince >= this.limit.toNanos();
		this.waitingSince = null;
		if (phase == ZabState.SYNCHRONIZATION && leads) {
			this.waitingSince = now;
		}
		else if (phase == ZabState.BROADCAST) {
			this.hasLogged = false;
		}
		else if (hasReachedLimit && !this.hasLogged) {
			this.hasLogged = true;
			log.error("Member {} was elected, but no majority has copied its data within initLimit ({} s). "
					+ "Unless a member has failed meanwhile, the link or the disk is too slow for this limit: "
					+ "raise roster.embedded.init-limit on all members. See \"A member cannot catch up\" in the "
					+ "manual, which also explains SASL errors during the transfer", this.memberId,
					this.limit.toSeconds());
		}
	}

}
