package io.roster.locks.client;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * One period in which this process leads. It ends when the lock is lost, when
 * {@link #resign()} is called, or when the election is closed. A leadership that has
 * ended never becomes valid again.
 * <p>
 * All methods may be called by several threads at the same time.
 */
public final class Leadership {

	private final HeldLock held;

	private final CompletableFuture<Void> ended = new CompletableFuture<>();

	/**
	 * Creates a leadership that ends as soon as the given lock is closed or lost.
	 */
	Leadership(HeldLock held) {
		this.held = held;
		held.onEnd(this::resign);
	}

	/**
	 * Returns the name of the lock that decides the election.
	 * @return the name
	 */
	public String lock() {
		return this.held.lock();
	}

	/**
	 * Returns the id of the lease. The lock service shows this id in the queue of the
	 * lock.
	 * @return the id
	 */
	public UUID lease() {
		return this.held.lease();
	}

	/**
	 * Returns the fencing token. Each leader gets a greater token than the leader before.
	 * Send the token with every write, and let the resource reject lower tokens than the
	 * greatest it has seen. Otherwise, a former leader that was paused can still write.
	 * @return the token
	 */
	public long fencingToken() {
		return this.held.fencingToken();
	}

	/**
	 * Returns whether this process is still the leader. Does not call the lock service.
	 * No other process can become the leader before the {@linkplain HeldLock deadline} of
	 * the lock.
	 * @return {@code false} after the leadership was lost or resigned
	 */
	public boolean isValid() {
		return !this.ended.isDone() && this.held.isHeld();
	}

	/**
	 * Returns the time until the deadline of the lock. Each renewal moves the deadline.
	 * @return the time, or zero if the leadership has ended
	 */
	public Duration remaining() {
		return this.ended.isDone() ? Duration.ZERO : this.held.remaining();
	}

	/**
	 * Ends this leadership. Returns at once. The election then calls
	 * {@link LeadershipListener#revoked}, and releases the lock after that. This process
	 * takes part in the election again, at the end of the queue.
	 */
	public void resign() {
		this.ended.complete(null);
	}

	/**
	 * Returns why the lock was lost.
	 * @return the reason, or empty if the lock was not lost, for example after
	 * {@link #resign()}
	 */
	public Optional<LostLock> loss() {
		return Optional.ofNullable(this.held.loss());
	}

	/**
	 * Returns a future that completes when this leadership ends.
	 */
	CompletableFuture<Void> whenEnded() {
		return this.ended;
	}

	@Override
	public String toString() {
		return "Leadership[" + this.held + "]";
	}

}
