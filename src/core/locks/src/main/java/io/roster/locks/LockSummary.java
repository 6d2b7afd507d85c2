package io.roster.locks;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a lock in a {@link LockList}.
 *
 * @param name the name of the lock
 * @param kind the kind of the lock
 * @param holders the number of holders
 * @param waiters the number of waiters
 * @param holder the owner or the principal of the first holder, if known
 * @param heldMs how long the first holder has held the lock; absent if there is no holder
 * @param waitingMs how long the first waiter has waited; absent if there is no waiter.
 * Standbys count only if nobody else waits
 * @param onlyStandbys {@code true} if all waiters are {@linkplain AcquireRequest#STANDBY
 * standbys}, and otherwise absent
 * @param match the place of the owner that was searched for; absent without a search
 * @param task the scheduled task whose claims the lock stores, with its last due time;
 * absent for an ordinary lock
 * @param application the application with the last claim of the scheduled task; absent
 * for an ordinary lock, or if the claim names none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LockSummary(String name, LockKind kind, int holders, int waiters, @Nullable String holder,
		@Nullable Long heldMs, @Nullable Long waitingMs, @Nullable Boolean onlyStandbys, @Nullable Match match,
		@Nullable ClaimedTask task, @Nullable String application) {

	/**
	 * The place in the queue that matches a search for an owner. If several owners match,
	 * the owner with the closest name is chosen.
	 *
	 * @param owner the owner or the principal
	 * @param position the number of places ahead in the queue; 0 for a holder
	 */
	public record Match(String owner, int position) {
	}

}
