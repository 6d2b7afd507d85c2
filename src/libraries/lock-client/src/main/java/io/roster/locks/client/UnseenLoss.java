package io.roster.locks.client;

import org.jspecify.annotations.Nullable;

/**
 * Reports at the end of the work that a lock was lost, if its holder has not seen the
 * loss. Intended for internal use by Roster.
 */
public final class UnseenLoss {

	private UnseenLoss() {
	}

	/**
	 * Checks a lock without calling the lock service. Unlike {@link HeldLock#isHeld()},
	 * the check does not count as having seen the loss.
	 * @param lock the lock, which has not been released yet
	 * @param work the work that has ended, for the message
	 * @return the exception to throw, or {@code null} unless the lock is lost and its
	 * holder has not seen that
	 */
	public static @Nullable LeaseLostException find(HeldLock lock, Object work) {
		LostLock loss = lock.unseenLoss();
		return (loss != null) ? toException(loss, work + " ended") : null;
	}

	/**
	 * Checks a lock like {@link #find}, for work that has no reference to it. Only an
	 * observer of {@link LockClient#heldLocks()} can have seen such a loss.
	 * @param lock the lock, which has not been released yet
	 * @param work the work that has ended, for the message
	 * @return the exception to throw, or {@code null} unless the lock is lost
	 */
	public static @Nullable LeaseLostException findAny(HeldLock lock, Object work) {
		LostLock loss = lock.isValid() ? null : lock.loss();
		return (loss != null) ? toException(loss, work + " ended") : null;
	}

	static LeaseLostException toException(LostLock loss, String end) {
		return new LeaseLostException(("lock %s was lost before %s: %s. The work has run, and nothing was rolled back. "
				+ "Another holder may have worked at the same time, so check the result before you repeat the work")
			.formatted(loss.lock(), end, describe(loss.reason())));
	}

	/** The detail of a loss may advise a holder whose work is still running. */
	private static String describe(LostLock.Reason reason) {
		return switch (reason) {
			case EXPIRED -> "its lease was not renewed in time";
			case GONE -> "its lease has expired or was removed";
			case REVOKED -> "an operator has revoked its lease";
			case CLIENT_CLOSED -> "the client was closed";
			case HELD_TOO_LONG -> "it was held for longer than maxHold";
		};
	}

}
