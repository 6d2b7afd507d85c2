package io.roster.locks;

/**
 * Totals across all locks. The counts cover the whole service, so every replica reports
 * the same values.
 *
 * @param locks the number of locks that have a znode. In a {@link LockList}, the number
 * of matching locks that have holders or waiters and do not belong to a task
 * @param held the number of holders
 * @param waiting the number of waiters
 * @param tasks the number of scheduled tasks that have a claim. Their places count
 * neither as holders nor as waiters
 */
public record LockCounts(int locks, int held, int waiting, int tasks) {

}
