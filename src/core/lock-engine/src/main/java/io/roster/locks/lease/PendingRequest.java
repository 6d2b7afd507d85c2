package io.roster.locks.lease;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Claim;
import io.roster.locks.Deadlock;
import io.roster.locks.EndResult;
import io.roster.locks.FindResult;
import io.roster.locks.OnDeadlock;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import io.roster.locks.queue.FencingTokenCalculator;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.QueueNode;
import org.jspecify.annotations.Nullable;

/**
 * A request that has not been answered yet, together with its progress. A pending request
 * holds a future and blocks no thread. Confined to the serial executor, except for the
 * future.
 *
 * @param <R> the type of the answer
 */
public abstract sealed class PendingRequest<R> {

	private static final long NOT_WRITTEN = Long.MIN_VALUE;

	private final CompletableFuture<R> future = new CompletableFuture<>();

	private final Set<String> locks;

	final @Nullable String principal;

	final @Nullable String principalType;

	private final Duration maxWait;

	private final R goneResult;

	private final R notYoursResult;

	/**
	 * The answer that has already been decided, regardless of what happens to the lease:
	 * the refusal of an acquire, or {@code RELEASED} after a delete that succeeded or
	 * whose reply was lost.
	 */
	@Nullable R decidedResult;

	private long arrival;

	private long deadline;

	boolean isAbandoned;

	/**
	 * Whether the queues reflect everything that existed when the request arrived.
	 */
	boolean isSynced;

	/** The czxid of the node that was created or renewed for this request. */
	private long writtenCzxid = NOT_WRITTEN;

	/**
	 * Creates a request.
	 * @param locks the names of the locks; empty if the request only names the lease id
	 * @param principal the caller's principal
	 * @param principalType the type of the principal's credentials
	 * @param maxWait the maximum time to wait for the locks
	 * @param goneResult the answer if the lease is gone
	 * @param notYoursResult the answer if the lease belongs to another principal
	 */
	PendingRequest(Collection<String> locks, @Nullable String principal, @Nullable String principalType,
			Duration maxWait, R goneResult, R notYoursResult) {
		this.locks = (locks.size() > 1) ? new TreeSet<>(locks) : Set.copyOf(locks);
		this.principal = principal;
		this.principalType = principalType;
		this.maxWait = maxWait;
		this.goneResult = goneResult;
		this.notYoursResult = notYoursResult;
	}

	private PendingRequest(Claim claim, R goneResult, R notYoursResult) {
		this(locksOf(claim), claim.principal(), claim.principalType(), Duration.ZERO, goneResult, notYoursResult);
	}

	private static List<String> locksOf(Claim claim) {
		return (claim.lock() != null) ? List.of(claim.lock()) : List.of();
	}

	/**
	 * Records the arrival time of this request, and sets its deadline.
	 * @param now the current time on the replica's monotonic clock
	 * @param answerWithin the time allowed for the answer, in addition to the maximum
	 * wait
	 */
	public void recordArrival(long now, Duration answerWithin) {
		this.arrival = now;
		this.deadline = now + answerWithin.plus(this.maxWait).toNanos();
	}

	/**
	 * Marks that no caller is waiting for the answer any more, and effectively removes
	 * the deadline.
	 */
	void abandon() {
		this.isAbandoned = true;
		this.deadline = this.arrival + LeaseData.MAX_TTL.toNanos();
	}

	/**
	 * Returns the result that was already decided, or else the answer that the lease is
	 * gone.
	 */
	R resultIfGone() {
		return (this.decidedResult != null) ? this.decidedResult : this.goneResult;
	}

	/**
	 * Returns the result that was already decided, or else the answer that the lease
	 * belongs to another principal.
	 */
	R resultIfNotOwner() {
		return (this.decidedResult != null) ? this.decidedResult : this.notYoursResult;
	}

	/**
	 * Returns the future that receives the answer.
	 * @return a future that is completed outside of the serial executor
	 */
	public CompletableFuture<R> future() {
		return this.future;
	}

	/**
	 * Returns the locks that this request names.
	 * @return the sorted names; empty if the request only names the lease id
	 */
	public Set<String> locks() {
		return this.locks;
	}

	/**
	 * Returns the arrival time of this request, from which the times in its answer are
	 * counted.
	 * @return a time on the replica's monotonic clock
	 */
	public long arrival() {
		return this.arrival;
	}

	/**
	 * Returns the time at which this request fails if it has not been answered.
	 */
	long deadline() {
		return this.deadline;
	}

	/**
	 * Returns the time at which this request stops waiting for its locks.
	 */
	long waitEnd() {
		return this.arrival + this.maxWait.toNanos();
	}

	/**
	 * Records that the ensemble has confirmed a renewal for this request. The base
	 * implementation only stores the czxid.
	 * @param czxid the czxid of the renewed nodes
	 * @param previousVersion the version of the first node before the renewal
	 * @param version the version of the first node after the renewal
	 * @param isOnlyCall whether the renewal served only this request
	 */
	void recordRenewal(long czxid, int previousVersion, int version, boolean isOnlyCall) {
		this.writtenCzxid = czxid;
	}

	/**
	 * Discards the record that nodes were created or renewed for this request.
	 */
	void forgetWrite() {
		this.writtenCzxid = NOT_WRITTEN;
	}

	/**
	 * Returns whether any nodes have been created or renewed for this request.
	 */
	boolean hasWritten() {
		return this.writtenCzxid != NOT_WRITTEN;
	}

	/**
	 * Returns whether the given nodes have been created or renewed for this request.
	 */
	boolean hasWrittenTo(LeaseNodes nodes) {
		return this.writtenCzxid == nodes.czxid();
	}

	/**
	 * Returns whether the write for this request went to nodes that are older than the
	 * given ones, and are therefore gone. Returns {@code false} if the czxid of that
	 * write is unknown. Only meaningful if {@link #hasWritten()}.
	 */
	boolean hasWrittenBefore(LeaseNodes nodes) {
		return this.writtenCzxid != QueueNode.UNKNOWN_CZXID && this.writtenCzxid < nodes.czxid();
	}

	/**
	 * A request to acquire locks, which may wait for them.
	 */
	public static final class Acquire extends PendingRequest<AcquireResult> {

		static final int NOT_OWN = Integer.MIN_VALUE;

		private final AcquireRequest request;

		final boolean isOnlyIfFree;

		/**
		 * Whether the nodes were created for an earlier request, and renewed for this
		 * one.
		 */
		boolean hasJoinedExistingNodes;

		/**
		 * Whether this request has had to wait behind other nodes.
		 */
		boolean hasWaited;

		/**
		 * The resync count when this request began to wait, or -1 if it has not begun.
		 */
		int waitBegunAtResync = -1;

		/**
		 * Whether the deadlock search has finished, or is not required.
		 */
		boolean isDeadlockSearchDone;

		/**
		 * The deadlock that the search has found, if any.
		 */
		@Nullable Deadlock cycle;

		/**
		 * Whether the blocking nodes have been read in order to explain a refusal.
		 */
		boolean holdersRead;

		/**
		 * The version at which this request may delete its nodes, if they were created
		 * for this request and no other call has written to them. Otherwise
		 * {@link #NOT_OWN}.
		 */
		int ownVersion = NOT_OWN;

		/**
		 * Creates an acquire that joins the queues whether or not the locks are free.
		 * @param request the client's request
		 */
		public Acquire(AcquireRequest request) {
			this(request, false);
		}

		/**
		 * Creates an acquire.
		 * @param request the client's request
		 * @param isOnlyIfFree whether to refuse the request without creating nodes if
		 * this replica sees that a lock is not free for the requested mode
		 */
		public Acquire(AcquireRequest request, boolean isOnlyIfFree) {
			super(request.locks(), request.principal(), request.principalType(), request.maxWait(),
					new AcquireResult.Gone(), new AcquireResult.NotYours());
			this.request = request;
			this.isOnlyIfFree = isOnlyIfFree;
		}

		/**
		 * Returns the client's request.
		 * @return the request
		 */
		public AcquireRequest request() {
			return this.request;
		}

		/**
		 * Marks this request as refused. The request is answered once it has no more
		 * nodes to delete.
		 * @param result the answer that the request will receive
		 */
		public void refuse(AcquireResult result) {
			this.decidedResult = result;
		}

		boolean isRefused() {
			return this.decidedResult != null;
		}

		/**
		 * Marks this request as waiting behind other nodes. A deadlock search is then
		 * outstanding, unless the request has chosen to wait in a deadlock.
		 * @param resyncs the current resync count
		 */
		public void beginWait(int resyncs) {
			this.hasWaited = true;
			this.waitBegunAtResync = resyncs;
			this.isDeadlockSearchDone = this.request.onDeadlock() == OnDeadlock.WAIT;
		}

		/**
		 * Records the result of the deadlock search.
		 * @param found the cycle in which the owner waits for itself, or {@code null} if
		 * there is none
		 */
		public void completeDeadlockSearch(@Nullable Deadlock found) {
			this.isDeadlockSearchDone = true;
			this.cycle = found;
		}

		/**
		 * Records that the ensemble has confirmed the creation of nodes for this request,
		 * and resets the progress of its wait.
		 * @param czxid the czxid of the nodes
		 * @param isOnlyCall whether the nodes were created only for this request, which
		 * then owns them and may delete them
		 */
		void recordCreation(long czxid, boolean isOnlyCall) {
			resetProgress(false);
			super.writtenCzxid = czxid;
			this.ownVersion = isOnlyCall ? 0 : NOT_OWN;
		}

		/**
		 * Records the renewal. If this request has not written to these nodes before, it
		 * counts as joining them and its progress is reset. It remains their owner only
		 * if it owned the previous version and the renewal served no other request.
		 */
		@Override
		void recordRenewal(long czxid, int previousVersion, int version, boolean isOnlyCall) {
			if (super.writtenCzxid != czxid) {
				resetProgress(true);
			}
			boolean isStillOwn = isOnlyCall && this.ownVersion == previousVersion;
			this.ownVersion = isStillOwn ? version : NOT_OWN;
			super.recordRenewal(czxid, previousVersion, version, isOnlyCall);
		}

		/**
		 * The request's new nodes have different nodes in front of them, so the deadlock
		 * search must be repeated.
		 */
		private void resetProgress(boolean joins) {
			this.hasJoinedExistingNodes = joins;
			this.waitBegunAtResync = -1;
			this.isDeadlockSearchDone = false;
			this.cycle = null;
			this.holdersRead = false;
			this.ownVersion = NOT_OWN;
		}

		/**
		 * Returns whether the nodes were created for this request, and the request still
		 * has an {@link #ownVersion}. Does not compare versions.
		 */
		boolean owns(LeaseNodes nodes) {
			return hasWrittenTo(nodes) && this.ownVersion != NOT_OWN;
		}

		/**
		 * Returns whether another node already existed when this request began to wait.
		 * Of two requests that close a cycle, only the later one is refused.
		 * <p>
		 * The result is {@code true} if this request joined existing nodes, or if both
		 * nodes belong to the same lease. Otherwise the nodes are compared by czxid, and
		 * then by lock and name.
		 * @param own the node of this request
		 * @param other the node to compare with
		 * @return {@code true} if this request counts as the later one
		 */
		public boolean beganWaitingAfter(QueueNode own, QueueNode other) {
			if (this.hasJoinedExistingNodes || other.czxid() < own.czxid()) {
				return true;
			}
			if (Objects.equals(other.name().lease(), own.name().lease())) {
				return true;
			}
			// Nodes with the same czxid are ordered by name.
			return other.czxid() == own.czxid() && other.toString().compareTo(own.toString()) <= 0;
		}

	}

	/**
	 * A request to renew a lease, optionally with a longer TTL.
	 */
	public static final class Renew extends PendingRequest<RenewResult> {

		final @Nullable Long token;

		private final @Nullable AcquireRequest request;

		private final @Nullable Duration endAfter;

		/**
		 * Creates a renewal, which may be the final one.
		 * @param claim identifies the lease and the caller
		 * @param token the holder's fencing token, or {@code null} if the caller sent
		 * none
		 * @param endAfter the time after which the lease ends, or {@code null} for a
		 * normal renewal
		 */
		public Renew(Claim claim, @Nullable Long token, @Nullable Duration endAfter) {
			super(claim, new RenewResult.Gone(), new RenewResult.NotYours());
			this.token = token;
			this.request = null;
			this.endAfter = endAfter;
		}

		/**
		 * Creates a renewal for a holder that asks for a longer TTL.
		 * @param request the client's request, which contains the token
		 */
		public Renew(AcquireRequest request) {
			super(request.locks(), request.principal(), request.principalType(), Duration.ZERO, new RenewResult.Gone(),
					new RenewResult.NotYours());
			this.token = FencingTokenCalculator.parse(request.fencingToken());
			this.request = request;
			this.endAfter = null;
		}

		/**
		 * Returns the data to write for this renewal. For a final renewal, this is the
		 * given data with the requested end. For a renewal from an acquire request, it is
		 * the given data merged with that request, which may lengthen the TTL. Otherwise
		 * the data is returned unchanged.
		 */
		LeaseData mergedInto(LeaseData node) {
			if (this.endAfter != null) {
				return node.endingAfter(this.endAfter);
			}
			if (this.request != null) {
				return LeaseData.of(this.request).mergedInto(node);
			}
			return node;
		}

		/**
		 * Returns whether this renewal comes from an acquire request whose mode differs
		 * from the node's. Returns {@code false} for a plain renewal.
		 */
		boolean asksForOtherMode(LeaseData node) {
			return this.request != null && this.request.mode() != node.mode();
		}

	}

	/**
	 * A request to release a lease, whether it holds its locks or is waiting for them.
	 */
	public static final class Release extends PendingRequest<ReleaseResult> {

		private final Claim claim;

		/**
		 * Creates a release.
		 * @param claim identifies the lease and the caller
		 */
		public Release(Claim claim) {
			super(claim, ReleaseResult.GONE, ReleaseResult.NOT_YOURS);
			this.claim = claim;
		}

		/**
		 * Returns the claim that identifies the lease to release.
		 * @return the claim
		 */
		public Claim claim() {
			return this.claim;
		}

	}

	/**
	 * A read-only request for the state of a lease.
	 */
	public static final class Find extends PendingRequest<FindResult> {

		/**
		 * Creates a lookup.
		 * @param claim identifies the lease and the caller
		 */
		public Find(Claim claim) {
			super(claim, new FindResult.Gone(), new FindResult.NotYours());
		}

	}

	/**
	 * An operator's request to revoke a lease or to remove it immediately, regardless of
	 * its owner.
	 */
	public static final class End extends PendingRequest<EndResult> {

		final String lock;

		final String reason;

		final @Nullable String operator;

		final boolean isForced;

		final boolean isOnlyIfWaiting;

		boolean isDone;

		/**
		 * Creates a request to end a lease.
		 * @param lock the name of one of the lease's locks
		 * @param reason the operator's reason
		 * @param operator the principal of the operator, or {@code null} if unknown
		 * @param isForced {@code true} to delete the nodes immediately, {@code false} to
		 * revoke the lease
		 */
		public End(String lock, String reason, @Nullable String operator, boolean isForced) {
			this(lock, reason, operator, isForced, false);
		}

		private End(String lock, String reason, @Nullable String operator, boolean isForced, boolean isOnlyIfWaiting) {
			super(List.of(), null, null, Duration.ZERO, EndResult.GONE, EndResult.GONE);
			this.lock = lock;
			this.reason = reason;
			this.operator = operator;
			this.isForced = isForced;
			this.isOnlyIfWaiting = isOnlyIfWaiting;
		}

		/**
		 * Creates the same request with the condition that the lease still waits for the
		 * named lock.
		 * @return the new request
		 */
		public End onlyIfWaiting() {
			return new End(this.lock, this.reason, this.operator, this.isForced, true);
		}

	}

}
