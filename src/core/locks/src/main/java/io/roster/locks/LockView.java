package io.roster.locks;

import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * One lock's queue, the answer to {@code GET /locks/{lock}}. A lock that nobody uses has
 * an empty queue; it is not an error.
 *
 * @param name the name of the lock
 * @param kind what it is
 * @param permits how many may hold it at once
 * @param revision names this state of all locks; compared for equality only
 * @param holders who holds it; may be a {@link LazyList}
 * @param waiters who waits, in order; likewise
 * @param task the scheduled task whose claims the lock stores, with its last due time;
 * absent for an ordinary lock
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LockView(String name, LockKind kind, int permits, String revision, List<Place> holders,
		List<Place> waiters, @Nullable ClaimedTask task) {

	public LockView {
		holders = Collections.unmodifiableList(holders);
		waiters = Collections.unmodifiableList(waiters);
	}

	/**
	 * Creates the view of an ordinary lock.
	 * @param name the name of the lock
	 * @param kind the kind of the lock
	 * @param permits how many may hold the lock at once
	 * @param revision names this state of all locks
	 * @param holders the holders
	 * @param waiters the waiters, in order
	 */
	public LockView(String name, LockKind kind, int permits, String revision, List<Place> holders,
			List<Place> waiters) {
		this(name, kind, permits, revision, holders, waiters, null);
	}

	/**
	 * The same queue as somebody may see it.
	 * @param form shows one place
	 * @return the queue, whose places are made when they are read
	 */
	public LockView seen(UnaryOperator<Place> form) {
		return new LockView(this.name, this.kind, this.permits, this.revision,
				new LazyList<>(this.holders, (place, index) -> form.apply(place)),
				new LazyList<>(this.waiters, (place, index) -> form.apply(place)), this.task);
	}

}
