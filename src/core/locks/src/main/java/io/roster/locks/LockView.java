package io.roster.locks;

import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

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
 */
public record LockView(String name, LockKind kind, int permits, String revision, List<Place> holders,
		List<Place> waiters) {

	public LockView {
		holders = Collections.unmodifiableList(holders);
		waiters = Collections.unmodifiableList(waiters);
	}

	/**
	 * The same queue as somebody may see it.
	 * @param form shows one place
	 * @return the queue, whose places are made when they are read
	 */
	public LockView seen(UnaryOperator<Place> form) {
		return new LockView(this.name, this.kind, this.permits, this.revision,
				new LazyList<>(this.holders, (place, index) -> form.apply(place)),
				new LazyList<>(this.waiters, (place, index) -> form.apply(place)));
	}

}
