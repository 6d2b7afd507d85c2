package io.roster.locks;

import java.util.Collections;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The locks that have a znode, as returned by {@code GET /locks}.
 *
 * @param revision identifies this state of all locks; must only be compared for equality
 * @param locks the locks, ordered by name; may be a {@link LazyList}
 * @param all the totals for all matching locks in use if the list is partial, in which
 * case the locks with the longest waits come first; absent if the list is complete
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LockList(String revision, List<LockSummary> locks, @Nullable LockCounts all) {

	/**
	 * Wraps the locks in an unmodifiable view without copying them, so that a
	 * {@link LazyList} stays lazy.
	 */
	public LockList {
		locks = Collections.unmodifiableList(locks);
	}

	/**
	 * Creates a complete list of the requested locks.
	 * @param revision identifies this state of all locks
	 * @param locks the locks, ordered by name
	 */
	public LockList(String revision, List<LockSummary> locks) {
		this(revision, locks, null);
	}

}
