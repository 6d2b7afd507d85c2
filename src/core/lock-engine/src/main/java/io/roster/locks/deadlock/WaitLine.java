package io.roster.locks.deadlock;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The queue of one lock, reduced to the data that deadlock detection needs.
 *
 * @param lock the name of the lock
 * @param permits the number of non-shared entries that can hold the lock at the same time
 * @param entries the entries, in queue order
 */
record WaitLine(String lock, int permits, List<QueueEntry> entries) {

	/**
	 * Returns a copy in which every waiter that is queued behind an entry of the same
	 * owner is anonymous. Such a waiter is assumed to be an independent thread. Threads
	 * that share an owner name and compete for one lock always produce this pattern, and
	 * it is not a deadlock.
	 */
	WaitLine anonymizeRepeatedOwners() {
		Set<Owner> seenOwners = new HashSet<>();
		List<QueueEntry> result = new ArrayList<>();
		int exclusives = 0;
		for (QueueEntry entry : this.entries) {
			int conflictsAhead = entry.shared ? exclusives : result.size();
			boolean isWaiting = conflictsAhead >= this.permits;
			boolean isRepeatedOwner = entry.owner != null && !seenOwners.add(entry.owner);
			if (isWaiting && isRepeatedOwner) {
				result.add(new QueueEntry(null, entry.shared));
			}
			else {
				result.add(entry);
			}
			if (!entry.shared) {
				exclusives++;
			}
		}
		return new WaitLine(this.lock, this.permits, result);
	}

	/**
	 * The identity of a client that acquires locks one after another. It includes the
	 * principal, because two principals may use the same owner name.
	 *
	 * @param name the owner name in the requests
	 * @param principal the principal that sent the requests
	 */
	record Owner(String name, @Nullable String principal) {
	}

	/**
	 * A holder or waiter in the queue.
	 *
	 * @param owner the owner, or {@code null} for an anonymous entry, whose client is
	 * assumed to be in no other queue
	 * @param shared whether the entry requests the lock in shared mode
	 */
	record QueueEntry(@Nullable Owner owner, boolean shared) {
	}

}
