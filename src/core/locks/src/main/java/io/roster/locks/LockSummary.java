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
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LockSummary(String name, LockKind kind, int holders, int waiters, @Nullable String holder,
		@Nullable Long heldMs, @Nullable Long waitingMs, @Nullable Match match) {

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
