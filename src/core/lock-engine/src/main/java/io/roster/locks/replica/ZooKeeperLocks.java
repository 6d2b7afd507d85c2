package io.roster.locks.replica;

import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorListener;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Journal;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.AuditPage;
import io.roster.locks.Claim;
import io.roster.locks.DeadlockList;
import io.roster.locks.DeclareResult;
import io.roster.locks.EndResult;
import io.roster.locks.FindResult;
import io.roster.locks.LockCounts;
import io.roster.locks.LockEvent;
import io.roster.locks.LockKind;
import io.roster.locks.LockList;
import io.roster.locks.LockNames;
import io.roster.locks.LockView;
import io.roster.locks.Locks;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.QueueEvent;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import io.roster.locks.audit.AuditRecords;
import io.roster.locks.audit.AuditTrail;
import io.roster.locks.lease.LeaseProtocol;
import io.roster.locks.lease.PendingRequest;
import io.roster.locks.queue.FencingTokens;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.NodeName;
import io.roster.locks.store.LockStore;
import io.roster.locks.watch.Watcher;
import org.jspecify.annotations.Nullable;

/**
 * The locks of one ensemble, as one replica of the lock service serves them. Any replica
 * serves any lease. What it shows is what this replica sees, also while the ensemble is
 * away.
 * <p>
 * Futures complete on any thread that brings a task to the serial executor: the caller's,
 * that of another call, the event thread of the ZooKeeper handle, or the timer's. What
 * hangs on them must not block. They complete exceptionally with
 * {@link LocksUnavailableException} when the ensemble cannot be reached or does not
 * answer in time.
 */
public final class ZooKeeperLocks implements Locks {

	/** From here on an empty queue gets a new counter; the old one ends at 2^31. */
	private static final long HIGH_COUNTER = 1L << 30;

	private final LockStore store;

	private final Mirror mirror;

	private final LockLimits limits;

	private final Replica replica;

	private final AuditRecords records;

	private final AuditTrail trail;

	private final TimerThreads timer;

	private final AtomicBoolean closed = new AtomicBoolean();

	private ZooKeeperLocks(Mirror mirror, Mirror records, Supplier<Znodes> znodes, LockOptions options,
			LongSupplier ticker, Clock clock, long highCounter) {
		this.store = new LockStore(mirror, znodes, options.writesTogether());
		this.mirror = mirror;
		this.limits = options.limits();
		this.records = new AuditRecords(new Journal(records, znodes), clock);
		this.trail = new AuditTrail(clock);
		this.replica = new Replica(this.store, options, ticker, clock, this.records, highCounter, LeaseProtocol::next);
		this.replica.listeners.add(this.trail);
		this.replica.open();
		this.timer = new TimerThreads(this.replica);
	}

	/**
	 * Serves the locks of an ensemble. Returns at once, connected or not.
	 * @param coordination the connection; closing the locks leaves it open
	 * @param options the limits
	 * @return the locks
	 */
	public static ZooKeeperLocks over(Coordination coordination, LockOptions options) {
		return over(coordination, options, System::nanoTime, Clock.systemUTC(), HIGH_COUNTER);
	}

	static ZooKeeperLocks over(Coordination coordination, LockOptions options, LongSupplier ticker, Clock clock,
			long highCounter) {
		Mirror mirror = coordination.mirror(options.root(), MirrorOptions.namesOnly());
		Mirror records = coordination.mirror(AuditRecords.ROOT, MirrorOptions.withData());
		return new ZooKeeperLocks(mirror, records, () -> Znodes.inStepWith(mirror), options, ticker, clock,
				highCounter);
	}

	/**
	 * Serves the locks in any mirror.
	 * @param mirror names below the root of the locks; closing the locks closes both
	 * mirrors
	 * @param records the znodes below {@link AuditRecords#ROOT}, with data
	 * @param znodes gives the znodes that the mirrors are in step with
	 * @param options the limits
	 * @return the locks
	 */
	public static ZooKeeperLocks over(Mirror mirror, Mirror records, Supplier<Znodes> znodes, LockOptions options) {
		return new ZooKeeperLocks(mirror, records, znodes, options, System::nanoTime, Clock.systemUTC(), HIGH_COUNTER);
	}

	Replica replica() {
		return this.replica;
	}

	/**
	 * The start: the first time that this replica is in sync with the ensemble.
	 * @return completes then; exceptionally with a {@link LocksUnavailableException} if
	 * the locks are closed before
	 */
	public CompletableFuture<Void> started() {
		return this.replica.started.copy();
	}

	/**
	 * Whether this replica is in sync with the ensemble, and its timers run. While it is
	 * not in sync, every new call that writes is answered as unavailable. In the first 2
	 * seconds after a loss of the connection, calls about leases wait for the next one.
	 * @return {@code true} if it can grant, renew and expire
	 */
	public boolean available() {
		return this.replica.isInSync() && !this.mirror.stale() && this.timer.runs();
	}

	/**
	 * Why this replica is not available, where somebody must act: the ensemble refuses
	 * its credentials, or its timers have stopped.
	 * @return a sentence for an operator, without a password; {@code null} where there is
	 * nothing to do
	 */
	public @Nullable String refusal() {
		return this.timer.runs() ? this.store.refusal()
				: "the timers of this replica have stopped; restart it, and look for the error in its log";
	}

	/**
	 * Follows the znodes below the root, for those who care for their ACLs.
	 * @param listener called on the event thread of the handle; it must not block
	 * @return ends the subscription when it is closed
	 */
	public Subscription onZnodes(MirrorListener listener) {
		return this.mirror.subscribe(listener);
	}

	@Override
	public CompletableFuture<AcquireResult> acquire(AcquireRequest request) {
		this.limits.check(request);
		if (request.fencingToken() == null) {
			return submit(request.lease(), new PendingRequest.Acquire(request));
		}
		// A client with a token holds the lock already, and asks for a longer TTL.
		CompletableFuture<RenewResult> renewal = submit(request.lease(), new PendingRequest.Renew(request));
		CompletableFuture<AcquireResult> result = renewal.thenApply((done) -> AcquireResult.of(done, request.mode()));
		// If the caller cancels the result, the renewal ends too.
		CompletableFuture<?> unused = result.whenComplete((answer, failure) -> renewal.cancel(false));
		return result;
	}

	/**
	 * Acquires locks if they are free now, for a replica that cannot let more calls wait.
	 * Writes nothing where this replica sees that others hold a lock or wait for it. A
	 * lease that has a place in the queue keeps it for another TTL.
	 * @param request what is asked for, with any wait
	 * @return how it ended: {@link AcquireResult.Refused}, which may name no holders, or
	 * {@link AcquireResult.Waiting} if the call would have to wait
	 */
	public CompletableFuture<AcquireResult> acquireIfFree(AcquireRequest request) {
		this.limits.check(request);
		return (request.fencingToken() != null) ? acquire(request)
				: submit(request.lease(), new PendingRequest.Acquire(request.withoutWait(), true));
	}

	private <R> CompletableFuture<R> submit(UUID lease, PendingRequest<R> request) {
		return this.replica.driver.submit(lease, request);
	}

	@Override
	public CompletableFuture<RenewResult> renew(Claim claim, @Nullable String fencingToken) {
		return renew(claim, fencingToken, null);
	}

	/**
	 * Renews a lease, for the last time if it is to end. Then it ends without its client,
	 * and without this replica.
	 * @param claim which lease, and in whose name
	 * @param fencingToken as for {@link #renew(Claim, String)}
	 * @param endAfter after which time the lease ends, {@code null} to keep it for its
	 * TTL
	 * @return the renewed lease, or that it is surely gone
	 */
	public CompletableFuture<RenewResult> renew(Claim claim, @Nullable String fencingToken,
			@Nullable Duration endAfter) {
		this.limits.check(claim);
		if (endAfter != null) {
			this.limits.checkEnd(endAfter);
		}
		return submit(claim.lease(), new PendingRequest.Renew(claim, FencingTokens.parse(fencingToken), endAfter));
	}

	@Override
	public CompletableFuture<ReleaseResult> release(Claim claim) {
		this.limits.check(claim);
		return submit(claim.lease(), new PendingRequest.Release(claim));
	}

	@Override
	public CompletableFuture<FindResult> find(Claim claim) {
		this.limits.check(claim);
		return submit(claim.lease(), new PendingRequest.Find(claim));
	}

	@Override
	public CompletableFuture<DeclareResult> declare(String lock, LockKind kind, int permits) {
		String name = this.limits.checkNewLock(lock);
		LockKind.checkDeclared(kind, permits);
		return this.replica
			.call((call) -> this.replica.declarations.declare(name, new LockConfig(kind, permits), call));
	}

	@Override
	public CompletableFuture<EndResult> revoke(String lock, UUID lease, String reason) {
		return revoke(lock, lease, reason, null);
	}

	/**
	 * Revokes a lease, and records who did it.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param reason why, for the holder and for the audit trail
	 * @param by the principal of the operator, {@code null} if it is not known
	 * @return whether it was there
	 */
	public CompletableFuture<EndResult> revoke(String lock, UUID lease, String reason, @Nullable String by) {
		return submit(lease, end(lock, reason, by, false));
	}

	@Override
	public CompletableFuture<EndResult> force(String lock, UUID lease, String reason) {
		return force(lock, lease, reason, null);
	}

	/**
	 * Removes a lease at once, and records who did it.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param reason why, for the audit trail
	 * @param by the principal of the operator, {@code null} if it is not known
	 * @return whether it was there
	 */
	public CompletableFuture<EndResult> force(String lock, UUID lease, String reason, @Nullable String by) {
		return submit(lease, end(lock, reason, by, true));
	}

	private PendingRequest.End end(String lock, String reason, @Nullable String by, boolean isForced) {
		String name = this.limits.checkLock(lock);
		this.limits.checkReason(reason);
		return new PendingRequest.End(name, reason, by, isForced);
	}

	/**
	 * Removes a place at once, whosever it is: also one of a session that Roster knows
	 * nothing of. Recorded with its reason, in the transaction that does it.
	 * @param lock the name of the lock
	 * @param node the name of the place's znode, as the view of the queue shows it
	 * @param reason why, for the audit trail
	 * @param by the principal of the operator, {@code null} if it is not known
	 * @return whether it was there
	 */
	public CompletableFuture<EndResult> forcePlace(String lock, String node, String reason, @Nullable String by) {
		PendingRequest.End end = end(lock, reason, by, true);
		NodeName name = NodeName.parse(node);
		return (name != null) ? this.replica.driver.submit(new NodeKey(LockNames.stored(lock), name), end)
				: CompletableFuture.completedFuture(EndResult.GONE);
	}

	/**
	 * Reads the audit trail.
	 * @param lock only of this lock, or {@code null} for all
	 * @param after only later than this revision
	 * @param limit how many records, or a few more where the last ones share a revision
	 * @return the oldest of them
	 */
	public CompletableFuture<AuditPage> audit(@Nullable String lock, long after, int limit) {
		String name = (lock != null) ? LockNames.stored(lock) : null;
		return this.replica.call((call) -> {
			long before = this.trail.revision();
			CompletableFuture<?> unused = this.records.read()
				.whenComplete((stored, failure) -> this.replica.executor.execute(() -> {
					if (failure == null) {
						call.complete(this.trail.page(stored, before, name, after, limit));
					}
					else {
						call.completeExceptionally((failure.getCause() instanceof LocksUnavailableException reason)
								? reason : LocksUnavailableException.because("the ensemble could not be asked"));
					}
				}));
		});
	}

	/**
	 * Tells a listener what this replica does for leases.
	 * @param listener must not block: it is called on the threads of the locks
	 */
	public void listen(Consumer<LockEvent> listener) {
		this.replica.listeners.add(listener);
	}

	/**
	 * Tells a client once that its lease was revoked, has expired, or was removed. This
	 * is a hint, which may be missing or wrong; a renewal says for certain.
	 * @param lease the id of a lease that the client holds
	 * @param listener takes the id. It must not block: it is called on the threads of the
	 * locks. It replaces an earlier one
	 */
	public void onEnd(UUID lease, Consumer<UUID> listener) {
		this.replica.leaseEnds.listen(lease, listener);
	}

	/**
	 * Tells nobody of the end of a lease, because its client is about to release it.
	 * @param lease the id of the lease
	 */
	public void forget(UUID lease) {
		this.replica.leaseEnds.forget(lease);
	}

	/**
	 * Tells a client no more, because it has gone.
	 * @param listener what it listened with
	 */
	public void forget(Consumer<UUID> listener) {
		this.replica.leaseEnds.forget(listener);
	}

	@Override
	public CompletableFuture<LockView> view(String lock) {
		return view(lock, Integer.MAX_VALUE);
	}

	/**
	 * Looks at the head of a lock's queue, as {@link #view(String)} does at all of it.
	 * @param lock the name of the lock
	 * @param most how many of the holders, and how many of the waiters
	 * @return the queue
	 */
	public CompletableFuture<LockView> view(String lock, int most) {
		String name = this.limits.checkLock(lock);
		return this.replica.reader.view(name, most);
	}

	@Override
	public CompletableFuture<LockList> locks() {
		return locks(null, false, Integer.MAX_VALUE);
	}

	/**
	 * Lists the locks that somebody holds or waits for.
	 * @param owner a part of the name of an owner or a principal, {@code null} for all
	 * locks
	 * @param orName whether such a part in the name of the lock is enough
	 * @param most how many; of more than that, those with the longest waits
	 * @return the locks, ordered by name
	 */
	public CompletableFuture<LockList> locks(@Nullable String owner, boolean orName, int most) {
		return this.replica.reader.locks(owner, orName, most);
	}

	/**
	 * Counts what this replica sees, without a read, also while the ensemble is away.
	 * @return the counts
	 */
	public LockCounts counts() {
		return this.replica.queues().counts();
	}

	/**
	 * Returns for how long the oldest waiting lease that this replica knows has waited.
	 * Does not read from ZooKeeper, and leaves out standbys.
	 * @return the wait so far, or zero if no lease waits
	 */
	public Duration longestWait() {
		return this.replica.queues().longestWait(this.replica.now());
	}

	@Override
	public CompletableFuture<DeadlockList> deadlocks() {
		return this.replica.reader.deadlocks();
	}

	/**
	 * Counts the deadlocks that this replica has seen last, without a read.
	 * @return how many there are
	 */
	public int deadlockCount() {
		return this.replica.deadlocks.found().deadlocks().size();
	}

	/**
	 * Tells a listener what happens to the places of a lock, or of all locks, as this
	 * replica sees it, in order. It begins with a snapshot, which is repeated where it is
	 * not known what has happened in between. Places are read while somebody watches
	 * them, once each and after each write by another replica.
	 * @param lock the name of the lock, or {@code null} for all
	 * @param seen the revision of the state that the listener has; if it is the present
	 * one, no snapshot is told
	 * @param listener must not block: one thread tells all listeners
	 * @return ends it when it is closed
	 * @throws LocksUnavailableException if this replica has never been in sync with the
	 * ensemble
	 */
	public Subscription watch(@Nullable String lock, @Nullable String seen, Consumer<QueueEvent> listener) {
		String name = (lock != null) ? this.limits.checkLock(lock) : null;
		if (!this.replica.isLoaded()) {
			throw LocksUnavailableException.because("the queues have not been read yet");
		}
		Watcher watcher = new Watcher(name, listener);
		this.replica.executor.execute(() -> this.replica.watches.add(watcher, seen, this.replica.isInSync()));
		return () -> this.replica.executor.execute(() -> this.replica.watches.remove(watcher));
	}

	/**
	 * How long ago the ensemble was last heard of: how old what this replica shows may
	 * be.
	 * @return the age, on this machine's monotonic clock
	 */
	public Duration age() {
		return this.mirror.age();
	}

	/**
	 * Ends all calls as unavailable and stops. The leases stay what they are. Closing
	 * twice does nothing.
	 */
	@Override
	public void close() {
		if (this.closed.compareAndSet(false, true)) {
			this.timer.close();
			this.replica.close();
			this.store.close();
			this.records.close();
			this.trail.close();
		}
	}

}
