package io.roster.locks.lease;

import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.FencingTokenCalculator;
import org.jspecify.annotations.Nullable;

/**
 * The two rules that keep the fencing tokens rising when a replica hands a lock over
 * before the release has committed.
 * <p>
 * Such a replica must know the floor of the token that the releasing client has used. The
 * client may have repeated its acquire at another replica, after a raise of the floor. So
 * a replica hands over only shortly after one of its writes, whose reply follows the
 * events of all earlier raises. And after a raise, each replica waits longer than that
 * before it gives a token to an older lease. Newer leases need not wait, because a
 * replica that sees their nodes has seen the raise.
 * <p>
 * Like a TTL, the rules require clocks that run at about the same speed.
 */
public final class HandOverRules {

	/** Far longer than a commit takes, so that a busy lock is always handed over. */
	private static final long HAND_OVER_WINDOW_NANOS = 200_000_000;

	private static final long DELAY_AFTER_RAISE_NANOS = HAND_OVER_WINDOW_NANOS * 5 / 4;

	private HandOverRules() {
	}

	/**
	 * Returns whether a replica knows the floor of each token that the leases in its
	 * queues have received.
	 * @param nanosSinceWrite the time since the replica sent its last confirmed write
	 * @return whether the replica may hand a lock over
	 */
	public static boolean knowsFloor(long nanosSinceWrite) {
		return nanosSinceWrite < HAND_OVER_WINDOW_NANOS;
	}

	/**
	 * Delays the answers that would give a token to a lease from before a recent raise.
	 */
	static @Nullable Step awaitOtherReplicas(RuleInput input, LeaseNodes leaseNodes) {
		long delayEnd = input.conditions().floorRaisedAt() + DELAY_AFTER_RAISE_NANOS;
		if (input.conditions().isPast(delayEnd) || !asksForToken(input) || !input.holds(leaseNodes)) {
			return null;
		}
		FencingTokenCalculator tokens = input.conditions().tokens();
		boolean isNewerThanRaise = tokens.history().lowerBoundAt(leaseNodes.czxid()).equals(tokens.floor());
		return isNewerThanRaise ? null : LeaseProtocol.sleepUntil(delayEnd, input);
	}

	private static boolean asksForToken(RuleInput input) {
		return !input.openAcquires().isEmpty() || input.asksWhetherHeld();
	}

}
