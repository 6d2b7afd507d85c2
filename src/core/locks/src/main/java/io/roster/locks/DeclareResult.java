package io.roster.locks;

/**
 * The result of declaring the kind of a lock.
 */
public sealed interface DeclareResult {

	/**
	 * The lock now has the requested kind, or already had it. The lock keeps this kind
	 * even while it is unused.
	 *
	 * @param kind the kind of the lock
	 * @param permits the number of permits
	 */
	record Declared(LockKind kind, int permits) implements DeclareResult {
	}

	/**
	 * The lock was left unchanged because it has holders or waiters.
	 *
	 * @param kind the current kind of the lock
	 * @param permits the current number of permits
	 */
	record InUse(LockKind kind, int permits) implements DeclareResult {
	}

}
