package io.roster.locks;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * One lock in the list of all.
 *
 * @param name the name of the lock
 * @param kind what it is
 * @param holders how many hold it
 * @param waiters how many wait for it
 * @param holder the owner or the principal of the first holder; absent where none is
 * known
 * @param heldMs how long the first holder has held it; absent where nobody does
 * @param waitingMs how long the first waiter has waited; absent where nobody does
 * @param match where the owner stands that was searched for; absent without a search
 * @param task the scheduled task whose claims the lock stores, with its last due time;
 * absent for an ordinary lock
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LockSummary(String name, LockKind kind, int holders, int waiters, @Nullable String holder,
		@Nullable Long heldMs, @Nullable Long waitingMs, @Nullable Match match, @Nullable ClaimedTask task) {

	/**
	 * Creates the summary of an ordinary lock.
	 * @param name the name of the lock
	 * @param kind the kind of the lock
	 * @param holders the number of holders
	 * @param waiters the number of waiters
	 * @param holder the owner or the principal of the first holder
	 * @param heldMs how long the first holder has held the lock
	 * @param waitingMs how long the first waiter has waited
	 * @param match the place of the owner that was searched for
	 */
	public LockSummary(String name, LockKind kind, int holders, int waiters, @Nullable String holder,
			@Nullable Long heldMs, @Nullable Long waitingMs, @Nullable Match match) {
		this(name, kind, holders, waiters, holder, heldMs, waitingMs, match, null);
	}

	/**
	 * A place in the queue. If the places of several owners match, this is the one with
	 * the closest name.
	 *
	 * @param owner the owner or the principal
	 * @param position how many places are in front of it; 0 for a holder
	 */
	public record Match(String owner, int position) {
	}

}
