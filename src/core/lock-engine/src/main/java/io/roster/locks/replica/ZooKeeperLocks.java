package io.roster.locks.replica;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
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
import io.roster.locks.AuditRecord;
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
import io.roster.locks.RunLease;
import io.roster.locks.audit.AuditRecords;
import io.roster.locks.audit.AuditTrail;
import io.roster.locks.lease.LeaseProtocol;
import io.roster.locks.lease.PendingRequest;
import io.roster.locks.lease.QuotaUsage;
import io.roster.locks.queue.FencingTokenCalculator;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.QueueNodeName;
import io.roster.locks.store.LockStore;
import io.roster.locks.store.StoreRequest.Change;
import io.roster.locks.watch.Watcher;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Locks} implementation with which one replica of the lock service serves the
 * locks of an ensemble. Any replica can serve any lease. Views show the state that this
 * replica knows, even while the ensemble is unreachable.
 * <p>
 * Futures complete on any thread that submits a task to the serial executor: the caller's
 * thread, that of another call, the event thread of the ZooKeeper handle, or a timer
 * thread. Dependent stages must not block. Futures fail with a
 * {@link LocksUnavailableException} if the ensemble cannot be reached or does not answer
 * in time.
 */
public final class ZooKeeperLocks implements Locks {

	/**
	 * The sequence number from which the counter of an empty queue is reset. A counter
	 * overflows at 2^31.
	 */
	private static final long COUNTER_RESET_THRESHOLD = 1L << 30;

	private final LockStore store;

	private final Mirror mirror;

	private final LockLimits limits;

	private final Replica replica;

	private final AuditRecords records;

	private final AuditTrail trail;

	private final TimerThreads timer;

	private final AtomicBoolean closed = new AtomicBoolean();

	private ZooKeeperLocks(Mirror mirror, Mirror records, Supplier<Znodes> znodes, LockOptions options,
			LongSupplier ticker, Clock clock, long counterResetThreshold) {
		this.store = new LockStore(mirror, znodes, options.writesTogether());
		this.mirror = mirror;
		this.limits = options.limits();
		this.records = new AuditRecords(new Journal(records, znodes), clock);
		this.trail = new AuditTrail(clock);
		this.replica = new Replica(this.store, options, ticker, clock, this.records, counterResetThreshold,
				LeaseProtocol::next);
		this.replica.listeners.add(this.trail);
		this.replica.open();
		this.timer = new TimerThreads(this.replica);
	}

	/**
	 * Starts a replica that serves the locks of an ensemble. Returns immediately, without
	 * waiting for a connection.
	 * @param coordination the connection, which stays open when the locks are closed
	 * @param options the options
	 * @return the locks
	 */
	public static ZooKeeperLocks create(Coordination coordination, LockOptions options) {
		return create(coordination, options, System::nanoTime, Clock.systemUTC(), COUNTER_RESET_THRESHOLD);
	}

	/**
	 * Opens mirrors of the locks and the audit records, and starts a replica with the
	 * given clocks and threshold for resetting sequence counters.
	 */
	static ZooKeeperLocks create(Coordination coordination, LockOptions options, LongSupplier ticker, Clock clock,
			long counterResetThreshold) {
		Mirror mirror = coordination.mirror(options.root(), MirrorOptions.namesOnly());
		Mirror records = coordination.mirror(AuditRecords.ROOT, MirrorOptions.withData());
		return new ZooKeeperLocks(mirror, records, () -> Znodes.inStepWith(mirror), options, ticker, clock,
				counterResetThreshold);
	}

	/**
	 * Starts a replica that serves the locks in the given mirror. Closing the locks
	 * closes both mirrors.
	 * @param mirror a mirror of the names below the root of the locks
	 * @param records a mirror of the znodes below {@link AuditRecords#ROOT}, with data
	 * @param znodes supplies access to the znodes that the mirrors reflect
	 * @param options the options
	 * @return the locks
	 */
	public static ZooKeeperLocks create(Mirror mirror, Mirror records, Supplier<Znodes> znodes, LockOptions options) {
		return new ZooKeeperLocks(mirror, records, znodes, options, System::nanoTime, Clock.systemUTC(),
				COUNTER_RESET_THRESHOLD);
	}

	Replica replica() {
		return this.replica;
	}

	/**
	 * Returns a future that completes when this replica is in sync with the ensemble for
	 * the first time.
	 * @return the future, which fails with a {@link LocksUnavailableException} if the
	 * locks are closed first
	 */
	public CompletableFuture<Void> started() {
		return this.replica.started.copy();
	}

	/**
	 * Returns whether this replica is in sync with the ensemble and its timers are
	 * running. While the replica is not in sync, every new call that writes fails as
	 * unavailable. In the first 2 seconds after the connection is lost, calls for leases
	 * wait for the reconnection.
	 * @return {@code true} if this replica can grant, renew and expire leases
	 */
	public boolean isAvailable() {
		return this.replica.isInSync() && !this.mirror.stale() && unavailableReason() == null;
	}

	/**
	 * Returns the reason why this replica is unavailable if an operator must act: either
	 * the ensemble rejects its credentials, or its timers have stopped.
	 * @return a message that contains no password, or {@code null} if no action is
	 * required
	 */
	public @Nullable String unavailableReason() {
		if (!this.timer.isRunning()) {
			return "the timers of this replica have stopped; restart it, and look for the error in its log";
		}
		return this.store.refusal();
	}

	/**
	 * Subscribes to the changes of the znodes below the root, for components that
	 * maintain their ACLs.
	 * @param listener the listener, which is called on the event thread of the ZooKeeper
	 * handle and must not block
	 * @return the subscription, to be closed when it is no longer needed
	 */
	public Subscription subscribeToZnodes(MirrorListener listener) {
		return this.mirror.subscribe(listener);
	}

	/**
	 * Queues a lease for the requested locks, and waits up to the request's maximum wait
	 * for the grant. Throws immediately if the request exceeds the limits. A request with
	 * a fencing token comes from a holder that asks for a longer TTL, and is processed as
	 * a renewal. Cancelling the future abandons the request.
	 */
	@Override
	public CompletableFuture<AcquireResult> acquire(AcquireRequest request) {
		this.limits.check(request);
		if (request.fencingToken() == null) {
			return submit(request.lease(), new PendingRequest.Acquire(request));
		}
		CompletableFuture<RenewResult> renewal = submit(request.lease(), new PendingRequest.Renew(request));
		CompletableFuture<AcquireResult> result = renewal.thenApply((done) -> AcquireResult.of(done, request.mode()));
		// If the caller cancels the result, the renewal ends too.
		var _ = result.whenComplete((_, _) -> renewal.cancel(false));
		return result;
	}

	/**
	 * Acquires locks only if they are free now. Intended for a replica that cannot accept
	 * more waiting calls. Creates no nodes if this replica sees that a lock is not free
	 * for the requested mode. A lease that is already queued keeps its position for
	 * another TTL. As in {@link #acquire}, the request is validated first, and is
	 * processed as a renewal if it has a fencing token.
	 * @param request the request, whose wait is validated but not used
	 * @return the result. If the call would have to wait, this is
	 * {@link AcquireResult.Refused}, possibly without holders, or
	 * {@link AcquireResult.Waiting}
	 */
	public CompletableFuture<AcquireResult> acquireIfFree(AcquireRequest request) {
		this.limits.check(request);
		if (request.fencingToken() != null) {
			return acquire(request);
		}
		return submit(request.lease(), new PendingRequest.Acquire(request.withoutWait(), true));
	}

	private <R> CompletableFuture<R> submit(UUID lease, PendingRequest<R> request) {
		return this.replica.driver.submit(lease, request);
	}

	@Override
	public CompletableFuture<RenewResult> renew(Claim claim, @Nullable String fencingToken) {
		return renew(claim, fencingToken, null);
	}

	/**
	 * Renews a lease, and optionally schedules its end. A scheduled end takes effect even
	 * if the client and this replica are gone by then. Throws immediately if an argument
	 * is invalid.
	 * @param claim identifies the lease and the caller
	 * @param fencingToken the holder's token, or {@code null} to renew a held or waiting
	 * lease without that check. A token that does not match the lease is answered as gone
	 * @param endAfter the time after which the lease ends without any further renewal, or
	 * {@code null} to renew it for its TTL
	 * @return the renewed lease, or the reason why it cannot be renewed
	 */
	public CompletableFuture<RenewResult> renew(Claim claim, @Nullable String fencingToken,
			@Nullable Duration endAfter) {
		this.limits.check(claim);
		if (endAfter != null) {
			this.limits.checkEndAfter(endAfter);
		}
		return submit(claim.lease(),
				new PendingRequest.Renew(claim, FencingTokenCalculator.parse(fencingToken), endAfter));
	}

	@Override
	public CompletableFuture<ReleaseResult> release(Claim claim) {
		this.limits.check(claim);
		return submit(claim.lease(), new PendingRequest.Release(claim));
	}

	/**
	 * Validates the claim and looks up its lease after a sync with the ensemble, without
	 * renewing it.
	 */
	@Override
	public CompletableFuture<FindResult> find(Claim claim) {
		this.limits.check(claim);
		return submit(claim.lease(), new PendingRequest.Find(claim));
	}

	/**
	 * Validates the name and the permits, and stores the declaration, creating the lock
	 * if necessary. While the lock has nodes, any change other than more permits for a
	 * semaphore is answered as in use.
	 */
	@Override
	public CompletableFuture<DeclareResult> declare(String lock, LockKind kind, int permits) {
		String name = this.limits.checkNewLock(lock);
		LockKind.checkDeclared(kind, permits);
		return this.replica
			.callWithTimeout((call) -> this.replica.declarations.declare(name, new LockConfig(kind, permits), call));
	}

	@Override
	public CompletableFuture<EndResult> revoke(String lock, UUID lease, String reason) {
		return revoke(lock, lease, reason, null);
	}

	/**
	 * Revokes a lease, and records the operator in the audit trail. The lease can no
	 * longer be renewed, but stays in its queues until it is released or expires.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param reason the reason, for the holder and the audit trail
	 * @param operator the principal of the operator, or {@code null} if unknown
	 * @return a result that shows whether the lease existed
	 */
	public CompletableFuture<EndResult> revoke(String lock, UUID lease, String reason, @Nullable String operator) {
		return submit(lease, createEndRequest(lock, reason, operator, false));
	}

	@Override
	public CompletableFuture<EndResult> force(String lock, UUID lease, String reason) {
		return force(lock, lease, reason, null);
	}

	/**
	 * Removes a lease immediately, and records the operator in the audit trail.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param reason the reason, for the audit trail
	 * @param operator the principal of the operator, or {@code null} if unknown
	 * @return a result that shows whether the lease existed
	 */
	public CompletableFuture<EndResult> force(String lock, UUID lease, String reason, @Nullable String operator) {
		return submit(lease, createEndRequest(lock, reason, operator, true));
	}

	private PendingRequest.End createEndRequest(String lock, String reason, @Nullable String operator,
			boolean isForced) {
		String name = this.limits.checkLock(lock);
		this.limits.checkReason(reason);
		return new PendingRequest.End(name, reason, operator, isForced);
	}

	/**
	 * Removes a node from a queue immediately, regardless of its owner. If the node
	 * belongs to a lease, all nodes of that lease are removed. The node may also belong
	 * to the session of another ZooKeeper client. The audit record is written in the same
	 * transaction.
	 * @param lock the name of the lock
	 * @param node the name of the znode, as shown in the view of the queue
	 * @param reason the reason, for the audit trail
	 * @param operator the principal of the operator, or {@code null} if unknown
	 * @return a result that shows whether the node existed. A malformed node name is
	 * answered as gone
	 */
	public CompletableFuture<EndResult> forcePlace(String lock, String node, String reason, @Nullable String operator) {
		return endPlace(lock, node, createEndRequest(lock, reason, operator, true));
	}

	/**
	 * Removes a node like {@link #forcePlace}, but only while it waits for the lock.
	 * @param lock the name of the lock
	 * @param node the name of the znode, as shown in the view of the queue
	 * @param reason the reason, for the audit trail
	 * @param operator the principal of the operator, or {@code null} if unknown
	 * @return a result that shows whether the node was removed, is gone, or holds the
	 * lock
	 */
	public CompletableFuture<EndResult> removeWaiter(String lock, String node, String reason,
			@Nullable String operator) {
		return endPlace(lock, node, createEndRequest(lock, reason, operator, true).onlyIfWaiting());
	}

	private CompletableFuture<EndResult> endPlace(String lock, String node, PendingRequest.End end) {
		QueueNodeName name = QueueNodeName.parse(node);
		if (name == null) {
			return CompletableFuture.completedFuture(EndResult.GONE);
		}
		return this.replica.driver.submit(new NodeKey(LockNames.stored(lock), name), end);
	}

	/**
	 * Reads a page of the audit trail, which merges the operator actions that the
	 * ensemble stores with this replica's recent grants and expiries.
	 * @param lock the lock whose records to return, or {@code null} for all locks
	 * @param after the revision after which the page begins
	 * @param limit the maximum number of records, which is exceeded if the last records
	 * share a revision
	 * @return the oldest matching records
	 */
	public CompletableFuture<AuditPage> audit(@Nullable String lock, long after, int limit) {
		return audit(lock, (_) -> true, after, limit);
	}

	/**
	 * Reads a page of the audit trail like {@link #audit(String, long, int)}, but only
	 * the records of some times.
	 * @param lock the lock whose records to return, or {@code null} for all locks
	 * @param isWantedTime tests the time of a record
	 * @param after the revision after which the page begins
	 * @param limit the maximum number of records
	 * @return the oldest matching records
	 */
	public CompletableFuture<AuditPage> audit(@Nullable String lock, Predicate<Instant> isWantedTime, long after,
			int limit) {
		String name = (lock != null) ? LockNames.stored(lock) : null;
		Predicate<AuditRecord> isWanted = (record) -> (name == null || name.equals(record.lock()))
				&& isWantedTime.test(record.at());
		return this.replica.callWithTimeout((call) -> {
			long before = this.trail.revision();
			var _ = this.records.read().whenComplete((stored, failure) -> this.replica.executor.execute(() -> {
				if (failure == null) {
					call.complete(this.trail.page(stored, before, isWanted, after, limit));
				}
				else if (failure.getCause() instanceof LocksUnavailableException reason) {
					call.completeExceptionally(reason);
				}
				else {
					call.completeExceptionally(LocksUnavailableException.because("the ensemble could not be asked"));
				}
			}));
		});
	}

	/**
	 * Returns the change that adds an action on a scheduled task to the audit trail.
	 * Commit it together with the action, and then call {@link #audited}.
	 * @param record the record, whose revision is ignored
	 * @return the change
	 */
	public Change.CreateRecord toAuditChange(AuditRecord record) {
		return this.records.toChange(record);
	}

	/**
	 * Logs a record of {@link #toAuditChange} that has been stored, and trims the audit
	 * trail.
	 * @param record the record
	 */
	public void audited(AuditRecord record) {
		this.trail.log(record);
		this.records.trim();
	}

	/**
	 * Adds a listener for the actions of this replica, such as grants, releases and
	 * expiries.
	 * @param listener the listener, which is called on the threads that serve the locks
	 * and must not block
	 */
	public void addListener(Consumer<LockEvent> listener) {
		this.replica.listeners.add(listener);
	}

	/**
	 * Registers a listener that is notified once when a lease is revoked, expires or is
	 * removed, and replaces any previous listener of that lease. The notification is a
	 * hint that may be missing or wrong. Only a renewal is authoritative.
	 * @param lease the id of a lease that the client holds
	 * @param listener receives the lease id on the threads that serve the locks, and must
	 * not block
	 */
	public void setLeaseEndListener(UUID lease, Consumer<UUID> listener) {
		this.replica.leaseEndNotifier.setListener(lease, listener);
	}

	/**
	 * Removes the listener for the end of a lease, because its client is about to release
	 * the lease.
	 * @param lease the id of the lease
	 */
	public void removeLeaseEndListener(UUID lease) {
		this.replica.leaseEndNotifier.removeListener(lease);
	}

	/**
	 * Removes a listener from all leases, because its client has disconnected.
	 * @param listener the listener that was passed to {@link #setLeaseEndListener}
	 */
	public void removeLeaseEndListener(Consumer<UUID> listener) {
		this.replica.leaseEndNotifier.removeListener(listener);
	}

	@Override
	public CompletableFuture<LockView> view(String lock) {
		return view(lock, Integer.MAX_VALUE);
	}

	/**
	 * Validates the name of a lock, and returns its first holders and waiters after
	 * reading any outdated data. An unknown lock is shown as an empty mutex.
	 * @param lock the name of the lock
	 * @param limit the maximum number of holders, and the maximum number of waiters
	 * @return the queue
	 */
	public CompletableFuture<LockView> view(String lock, int limit) {
		String name = this.limits.checkLock(lock);
		return this.replica.reader.view(name, limit);
	}

	/**
	 * Lists all locks that this replica knows, including idle ones, ordered by name.
	 */
	@Override
	public CompletableFuture<LockList> locks() {
		return locks(null, false, Integer.MAX_VALUE);
	}

	/**
	 * Lists the matching locks that this replica knows, including idle ones.
	 * @param owner text that an owner or a principal must contain, ignoring case, or
	 * {@code null} for all locks
	 * @param matchLockName whether the text consists of words, each of which may also be
	 * in the name of the lock
	 * @param limit the maximum number of locks. If more match, those with the longest
	 * waits are returned
	 * @return the locks, ordered by name, or by longest wait if more than the limit match
	 */
	public CompletableFuture<LockList> locks(@Nullable String owner, boolean matchLockName, int limit) {
		return this.replica.reader.locks(owner, matchLockName, limit);
	}

	/**
	 * Returns the counts for the queues that this replica knows. Does not read from
	 * ZooKeeper, and also works while the ensemble is unreachable.
	 * @return the counts
	 */
	public LockCounts counts() {
		return this.replica.queues().counts();
	}

	/**
	 * Returns how much of each limit the queues that this replica knows use. Does not
	 * read from ZooKeeper.
	 * @return the usages
	 */
	public List<QuotaUsage> quotaUsage() {
		return this.replica.driver.quota.usage(this.replica.queues());
	}

	/**
	 * Returns the {@linkplain AcquireRequest#APPLICATION application} that holds a lock,
	 * or has won the last claim of a scheduled task. Does not read from ZooKeeper.
	 * @param lock the stored name of the lock
	 * @return the application, or {@code null} if this replica knows of none
	 */
	public @Nullable String applicationOf(String lock) {
		LockQueue queue = this.replica.queues().find(lock);
		return (queue != null) ? queue.application() : null;
	}

	/**
	 * Returns the held and waiting leases that announce runs of tasks. Does not read from
	 * ZooKeeper, so a lease of another replica appears after half a second.
	 * @return the leases
	 * @throws LocksUnavailableException if this replica has never been in sync
	 */
	public List<RunLease> runLeases() {
		requireLoaded();
		return this.replica.views().runLeases();
	}

	private void requireLoaded() {
		if (!this.replica.isLoaded()) {
			throw LocksUnavailableException.because("the queues have not been read yet");
		}
	}

	/**
	 * Returns for how long the oldest waiting lease that this replica knows has waited.
	 * Does not read from ZooKeeper, and leaves out standbys.
	 * @return the wait so far, or zero if no lease waits
	 */
	public Duration longestWait() {
		return this.replica.queues().longestWait(this.replica.now());
	}

	/**
	 * Returns the deadlocks that the last periodic search has found, without starting a
	 * new search.
	 */
	@Override
	public CompletableFuture<DeadlockList> deadlocks() {
		return this.replica.reader.deadlocks();
	}

	/**
	 * Returns the number of deadlocks that the last search has found. Does not read from
	 * ZooKeeper.
	 * @return the number of deadlocks
	 */
	public int deadlockCount() {
		return this.replica.deadlocks.latestResult().deadlocks().size();
	}

	/**
	 * Subscribes to the changes in the queue of one lock or of all locks, in the order in
	 * which this replica sees them. The listener first receives a snapshot, and receives
	 * another whenever changes may have been missed. While a queue is watched, each of
	 * its nodes is read once, and again after each write by another replica.
	 * @param lock the name of the lock, or {@code null} for all locks
	 * @param knownRevision the revision that the listener already has. If it is current,
	 * the initial snapshot is omitted
	 * @param listener the listener, which must not block, because one thread notifies all
	 * listeners
	 * @return the subscription, to be closed when it is no longer needed
	 * @throws LocksUnavailableException if this replica has never been in sync with the
	 * ensemble
	 */
	public Subscription watch(@Nullable String lock, @Nullable String knownRevision, Consumer<QueueEvent> listener) {
		String name = (lock != null) ? this.limits.checkLock(lock) : null;
		requireLoaded();
		Watcher watcher = new Watcher(name, listener);
		this.replica.executor.execute(() -> this.replica.watches.add(watcher, knownRevision, this.replica.isInSync()));
		return () -> this.replica.executor.execute(() -> this.replica.watches.remove(watcher));
	}

	/**
	 * Returns the time since the last contact with the ensemble, which is how stale the
	 * views of this replica may be.
	 * @return the age, measured on this machine's monotonic clock
	 */
	public Duration age() {
		return this.mirror.age();
	}

	/**
	 * Fails the pending calls for leases as unavailable, stops this replica, and closes
	 * its mirrors and its audit trail. The stored leases are not affected. Further calls
	 * of this method have no effect.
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
