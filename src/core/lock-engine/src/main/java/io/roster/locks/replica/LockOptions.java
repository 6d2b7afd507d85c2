package io.roster.locks.replica;

import java.time.Duration;

import io.roster.locks.queue.FencingFloor;
import org.apache.zookeeper.common.PathUtils;

/**
 * The options of a {@link ZooKeeperLocks}.
 *
 * @param root the znode below which the locks live; an absolute path other than {@code /}
 * @param fencingEpoch the least epoch of the {@link FencingFloor}, from 0 to 32,767
 * @param answerWithin how long a call may take beyond its wait before it is answered as
 * unavailable
 * @param limits what requests may ask for
 * @param handToHand whether a lock that is given back at this replica goes to the next
 * who waits at this replica before the ensemble has committed that, so that handovers are
 * not bound by its writes; safe, and can be switched off to trace a fault
 * @param writesTogether whether writes that come while others are on their way travel in
 * one transaction; safe, and can be switched off to trace a fault
 */
public record LockOptions(String root, int fencingEpoch, Duration answerWithin, LockLimits limits, boolean handToHand,
		boolean writesTogether) {

	/**
	 * Checks the values.
	 * @throws IllegalArgumentException if one of them cannot be
	 */
	public LockOptions {
		PathUtils.validatePath(root);
		if (root.equals("/")) {
			throw new IllegalArgumentException(
					"the locks live below a znode of their own, such as /locks, not below /");
		}
		FencingFloor unused = new FencingFloor(fencingEpoch, 0);
	}

	/**
	 * The defaults: below {@code /locks}, answers within 4 s, and the
	 * {@linkplain LockLimits#defaults() default limits}, hand to hand, and writes
	 * together.
	 * @return the options
	 */
	public static LockOptions defaults() {
		return new LockOptions("/locks", 0, Duration.ofSeconds(4), LockLimits.defaults(), true, true);
	}

}
