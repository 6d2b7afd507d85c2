package io.roster.locks;

import java.util.List;

/**
 * The current deadlocks, as returned by {@code GET /deadlocks}.
 *
 * @param revision identifies the state of all locks in which the deadlocks were detected;
 * must only be compared for equality
 * @param deadlocks the deadlocks; an owner is part of at most one deadlock
 */
public record DeadlockList(String revision, List<Deadlock> deadlocks) {

	public DeadlockList {
		deadlocks = List.copyOf(deadlocks);
	}

}
