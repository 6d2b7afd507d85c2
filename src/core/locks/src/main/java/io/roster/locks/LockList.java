package io.roster.locks;

import java.util.Collections;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * All locks that have a znode, the answer to {@code GET /locks}.
 *
 * @param revision names this state of all locks; compared for equality only
 * @param locks the locks, ordered by name; may be a {@link LazyList}
 * @param all counts the locks in use where the list has only some of them, those with the
 * longest waits first; absent where it has all
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LockList(String revision, List<LockSummary> locks, @Nullable LockCounts all) {

	public LockList {
		locks = Collections.unmodifiableList(locks);
	}

	/**
	 * A list of all locks that were asked for.
	 * @param revision names this state of all locks
	 * @param locks the locks, ordered by name
	 */
	public LockList(String revision, List<LockSummary> locks) {
		this(revision, locks, null);
	}

}
