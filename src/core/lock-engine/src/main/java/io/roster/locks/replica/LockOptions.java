package io.roster.locks.replica;

import java.time.Duration;

import io.roster.locks.queue.FencingFloor;
import org.apache.zookeeper.common.PathUtils;

/**
 * The options of a {@link ZooKeeperLocks}.
 *
 * @param root the parent znode of the locks; an absolute path other than {@code /}
 * @param fencingEpoch the minimum epoch of the {@link FencingFloor}, from 0 to 32,767
 * @param answerWithin the time that a call may take in addition to its wait before it
 * fails as unavailable
 * @param limits the limits for requests
 * @param handToHand whether a lock that is released at this replica is granted to the
 * next waiter at this replica before the ensemble has committed the release, so that this
 * hand-over is not limited by the ensemble's writes. Must be disabled if the machine's
 * clock can stand still, because a fencing token could then fall
 * @param writesTogether whether writes that arrive while others are in flight are batched
 * into one transaction. This is safe, and can be disabled for troubleshooting
 */
public record LockOptions(String root, int fencingEpoch, Duration answerWithin, LockLimits limits, boolean handToHand,
		boolean writesTogether) {

	/**
	 * Validates the root and the epoch.
	 * @throws IllegalArgumentException if either is invalid
	 */
	public LockOptions {
		PathUtils.validatePath(root);
		if (root.equals("/")) {
			throw new IllegalArgumentException(
					"the locks live below a znode of their own, such as /locks, not below /");
		}
		var _ = new FencingFloor(fencingEpoch, 0);
	}

	/**
	 * Returns the default options: the root {@code /locks}, the fencing epoch 0, answers
	 * within 4 seconds, the {@linkplain LockLimits#defaults() default limits}, early
	 * handovers and batched writes.
	 * @return the default options
	 */
	public static LockOptions defaults() {
		return new LockOptions("/locks", 0, Duration.ofSeconds(4), LockLimits.defaults(), true, true);
	}

}
