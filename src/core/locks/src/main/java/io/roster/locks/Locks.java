package io.roster.locks;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * Locks with leases. {@code io.roster.locks.replica.ZooKeeperLocks} keeps them on
 * ZooKeeper.
 * <p>
 * No method blocks. Each returns a future, and no thread waits for it. The callbacks of a
 * future must not block, because they run on a thread that all calls share. Cancelling
 * the future of {@link #acquire} ends the call. The place in the queue is kept until its
 * TTL has passed, unless the same request comes again.
 * <p>
 * A lease belongs to the principal that acquired it. The calls of other principals for
 * this lease change nothing, and their result says that the lease is not theirs.
 * Everybody may use a lease that was acquired without a principal.
 * <p>
 * A request that breaks a limit throws {@link InvalidLockRequestException} at once, and
 * changes nothing.
 */
public interface Locks extends AutoCloseable {

	/**
	 * Acquires a lock, or several at once. The lease gets a place in the queue of the
	 * lock. If the lease has a place already, because the same request came before, it
	 * keeps that place. The places of a queue are granted in order:
	 * <ul>
	 * <li>an exclusive place, when no place is in front of it</li>
	 * <li>a shared place, when no exclusive place is in front of it</li>
	 * <li>a place of a semaphore, when fewer places than permits are in front of it</li>
	 * </ul>
	 * A request for several locks gets its places in all queues in one transaction, and
	 * waits until all are granted. Two such requests cannot block each other, because
	 * they stand in all queues in the same order. A lock that is granted early is held
	 * while the lease waits for the others.
	 * @param request the locks, the lease, and how long to wait
	 * @return the result of the request
	 */
	CompletableFuture<AcquireResult> acquire(AcquireRequest request);

	/**
	 * Renews a lease for its TTL.
	 * @param claim the lease, and the principal that renews it
	 * @param fencingToken the fencing token of the holder, as a decimal number, or
	 * {@code null}. With its token, a holder gets the state HELD even if an ended place
	 * is still in front of it in the queue.
	 * @return the renewed lease, or the reason why there is none
	 */
	CompletableFuture<RenewResult> renew(Claim claim, @Nullable String fencingToken);

	/**
	 * Renews a lease that was acquired without a principal.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param fencingToken as for {@link #renew(Claim, String)}
	 * @return the renewed lease, or the reason why there is none
	 */
	default CompletableFuture<RenewResult> renew(String lock, UUID lease, @Nullable String fencingToken) {
		return renew(new Claim(lock, lease, null), fencingToken);
	}

	/**
	 * Releases a lock, or leaves its queue. If an acquire of this lease still waits at
	 * this replica, it ends with {@link AcquireResult.Gone}.
	 * @param claim the lease, and the principal that releases it
	 * @return whether this call released the lease
	 */
	CompletableFuture<ReleaseResult> release(Claim claim);

	/**
	 * Releases a lease that was acquired without a principal.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @return whether this call released the lease
	 */
	default CompletableFuture<ReleaseResult> release(String lock, UUID lease) {
		return release(new Claim(lock, lease, null));
	}

	/**
	 * Declares the kind of a lock. The kind stays, also while nobody uses the lock.
	 * Without a declaration, the first request decides the kind, until the queue is empty
	 * again. Declare each lock that Curator's read-write lock uses, too: its clients do
	 * not see the places of a mutex.
	 * <p>
	 * A semaphore has as many holders as permits. Their fencing tokens are unique, but
	 * protect nothing, because several hold at the same time. Permits can be added at any
	 * time. Fewer permits, or another kind, are possible only while nobody uses the lock.
	 * @param lock the name of the lock
	 * @param kind the kind
	 * @param permits how many may hold a semaphore at once, from 1 to 10,000; 1 for other
	 * kinds
	 * @return the kind and the permits that the lock has now
	 */
	CompletableFuture<DeclareResult> declare(String lock, LockKind kind, int permits);

	/**
	 * Declares the kind of a lock that is no semaphore.
	 * @param lock the name of the lock
	 * @param kind the kind
	 * @return the kind that the lock has now
	 */
	default CompletableFuture<DeclareResult> declare(String lock, LockKind kind) {
		return declare(lock, kind, 1);
	}

	/**
	 * Revokes a lease, for operators. The next renewal fails with the reason. The lease
	 * ends when its holder releases it, or when the TTL since its last renewal has
	 * passed. This works for the leases of all principals.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param reason the reason, for the holder and for the audit trail
	 * @return whether there was such a lease
	 */
	CompletableFuture<EndResult> revoke(String lock, UUID lease, String reason);

	/**
	 * Removes a lease from all its locks at once, for operators. Its holder may learn of
	 * this only after a TTL. Until then, two clients may work at the same time, and only
	 * the check of the fencing token protects the data. This works for the leases of all
	 * principals.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param reason the reason, for the audit trail
	 * @return whether there was such a lease
	 */
	CompletableFuture<EndResult> force(String lock, UUID lease, String reason);

	/**
	 * Reads a lease. This renews nothing. For a holder, {@code expiresInMs} is the rest
	 * of the time that its last answered call got, or 0 if this replica does not know it.
	 * For a waiter, it is the time for which this replica keeps the place without a
	 * renewal. Another replica may delete the place earlier.
	 * @param claim the lease, and the principal that asks
	 * @return the lease, or the reason why there is none
	 */
	CompletableFuture<FindResult> find(Claim claim);

	/**
	 * Reads a lease that was acquired without a principal.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @return the lease, or the reason why there is none
	 */
	default CompletableFuture<FindResult> find(String lock, UUID lease) {
		return find(new Claim(lock, lease, null));
	}

	/**
	 * Reads the queue of a lock.
	 * @param lock the name of the lock
	 * @return the queue; empty for a lock that nobody uses
	 */
	CompletableFuture<LockView> view(String lock);

	/**
	 * Lists all locks.
	 * @return the locks, ordered by name
	 */
	CompletableFuture<LockList> locks();

	/**
	 * Lists the deadlocks between owners, as they were within the last second. Only waits
	 * that have lasted for 250 ms count.
	 * @return the deadlocks
	 */
	CompletableFuture<DeadlockList> deadlocks();

	/**
	 * Stops. Calls that still wait fail with a {@link LocksUnavailableException}. Closing
	 * twice does nothing.
	 */
	@Override
	void close();

}
