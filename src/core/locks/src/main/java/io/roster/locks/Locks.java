package io.roster.locks;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * Asynchronous operations on lease-based locks.
 * {@code io.roster.locks.replica.ZooKeeperLocks} implements this interface on ZooKeeper.
 * <p>
 * No method blocks. Each operation returns a future and occupies no thread while it
 * waits. Callbacks on these futures must not block, because they run on a thread that is
 * shared by all calls. Cancelling the future of {@link #acquire} ends the call. If the
 * request allowed waiting, its place in the queue is then kept until its TTL has elapsed,
 * unless the request is repeated.
 * <p>
 * A lease belongs to the principal that acquired it. Calls by other principals change
 * nothing, and their result indicates that the lease is not theirs. Any caller may use a
 * lease that was acquired without a principal.
 * <p>
 * A request with an invalid value, such as a TTL that is too long, immediately throws an
 * {@link InvalidLockRequestException} and changes nothing. The limits for the numbers of
 * locks and waiters are reported in the {@link AcquireResult}.
 */
public interface Locks extends AutoCloseable {

	/**
	 * Acquires a lock, or several locks at once. The lease is given a place in the queue
	 * of the lock. If the request is a repetition and the lease already has a place, it
	 * keeps that place. The places in a queue are granted in order:
	 * <ul>
	 * <li>an exclusive place, when no place is ahead of it</li>
	 * <li>a shared place, when no exclusive place is ahead of it</li>
	 * <li>a place of a semaphore, when fewer places than permits are ahead of it</li>
	 * </ul>
	 * A request for several locks creates its places in all queues in one transaction,
	 * and waits until all of them are granted. Two such requests cannot deadlock, because
	 * they have the same order in every queue. A lock that is granted early is held while
	 * the lease waits for the other locks.
	 * @param request the locks, the lease and the maximum wait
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
	 * Releases a lock, or leaves its queue. If an acquire call for the lease is still
	 * waiting at this replica, that call completes with {@link AcquireResult.Gone}.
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
	 * Declares the kind of a lock. A declared kind is retained even while the lock is
	 * unused. Without a declaration, the first request determines the kind until the
	 * queue is empty again. Declare every lock that is also used through Curator's
	 * read-write lock, because such clients do not recognize the places of a mutex.
	 * <p>
	 * A semaphore has up to as many holders as permits. Their fencing tokens are unique
	 * but cannot protect a resource, because there are several holders at the same time.
	 * Permits can be added at any time. Reducing the permits or changing the kind is
	 * possible only while the lock is unused.
	 * @param lock the name of the lock
	 * @param kind the kind to declare
	 * @param permits the maximum number of holders of a semaphore, from 1 to 10,000; 1
	 * for other kinds
	 * @return the kind and the permits that the lock has now
	 */
	CompletableFuture<DeclareResult> declare(String lock, LockKind kind, int permits);

	/**
	 * Declares the kind of a lock with a single permit. Intended for locks other than
	 * semaphores.
	 * @param lock the name of the lock
	 * @param kind the kind to declare
	 * @return the kind that the lock has now
	 */
	default CompletableFuture<DeclareResult> declare(String lock, LockKind kind) {
		return declare(lock, kind, 1);
	}

	/**
	 * Revokes a lease on an operator's request, regardless of its principal. The next
	 * renewal fails with the given reason. The lease ends when its holder releases it, or
	 * when the TTL has elapsed since its last renewal.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param reason the reason to report to the holder and to record in the audit trail
	 * @return whether the lease existed
	 */
	CompletableFuture<EndResult> revoke(String lock, UUID lease, String reason);

	/**
	 * Immediately removes a lease from all of its locks on an operator's request,
	 * regardless of its principal. The holder may take up to a TTL to notice. Until then,
	 * two clients may work at the same time, and only the check of the fencing token
	 * protects the data.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param reason the reason to record in the audit trail
	 * @return whether the lease existed
	 */
	CompletableFuture<EndResult> force(String lock, UUID lease, String reason);

	/**
	 * Reads a lease without renewing it.
	 * <p>
	 * For a holder, {@code expiresInMs} is the remainder of the time granted to its last
	 * answered call, or 0 if this replica does not know that time. For a waiter, it is
	 * the time for which this replica keeps the place without a renewal. Another replica
	 * may delete the place earlier.
	 * @param claim the lease, and the principal that reads it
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
	 * Stops serving calls. Pending calls fail with a {@link LocksUnavailableException}.
	 * Closing twice has no effect.
	 */
	@Override
	void close();

}
