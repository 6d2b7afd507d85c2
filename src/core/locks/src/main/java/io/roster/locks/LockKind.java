package io.roster.locks;

/**
 * The kind of a lock. All places in a queue must be of the same kind, because Curator's
 * mutex and its read and write locks do not recognize each other's places.
 */
public enum LockKind {

	/**
	 * A lock with at most one holder.
	 */
	MUTEX,

	/**
	 * A lock that is held by either one writer or any number of readers.
	 */
	READ_WRITE,

	/**
	 * A lock with <i>n</i> permits, which is held by the first <i>n</i> places in its
	 * queue.
	 */
	SEMAPHORE;

	/**
	 * The maximum number of permits. The names of this many places fit into one ZooKeeper
	 * response.
	 */
	private static final int MAX_PERMITS = 10_000;

	/**
	 * Returns the kind that an undeclared lock takes on when it is first acquired.
	 * @param mode the mode of the first request
	 * @return {@link #READ_WRITE} for a shared request, otherwise {@link #MUTEX}
	 */
	public static LockKind of(Mode mode) {
		return (mode == Mode.SHARED) ? READ_WRITE : MUTEX;
	}

	/**
	 * Validates the declaration of a lock. A semaphore must have 1 to 10,000 permits, and
	 * any other kind exactly one.
	 * @param kind the declared kind
	 * @param permits the declared number of permits
	 * @throws InvalidLockRequestException if the number of permits is invalid for the
	 * kind
	 */
	public static void checkDeclared(LockKind kind, int permits) {
		if (kind != SEMAPHORE && permits != 1) {
			throw new InvalidLockRequestException("permits",
					"a " + kind + " has 1 permit, and not " + permits + "; a SEMAPHORE may have more");
		}
		if (permits < 1 || permits > MAX_PERMITS) {
			throw new InvalidLockRequestException("permits",
					"permits are from 1 to " + MAX_PERMITS + ", and not " + permits);
		}
	}

	/**
	 * Returns the kind that determines how the znodes in a queue of this kind are named.
	 * A semaphore uses the names of a mutex, because each of its places takes one permit
	 * regardless of the mode.
	 * @return {@link #MUTEX} for a semaphore, otherwise this kind
	 */
	public LockKind named() {
		return (this == SEMAPHORE) ? MUTEX : this;
	}

	/**
	 * Returns whether a lock of this kind can be acquired in the given mode.
	 * @param mode the mode to check
	 * @return {@code false} only for a mutex in shared mode
	 */
	public boolean has(Mode mode) {
		return this != MUTEX || mode == Mode.EXCLUSIVE;
	}

}
