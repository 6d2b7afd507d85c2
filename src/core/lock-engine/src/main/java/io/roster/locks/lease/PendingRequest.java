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
import io.roster.locks.queue.FencingTokens;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.QueueNode;
import org.jspecify.annotations.Nullable;

/**
 * A request that waits for its answer, and what was done for it: a future, and no thread.
 * Confined to the serial executor, but for the future.
 *
 * @param <R> the answer
 */
public abstract sealed class PendingRequest<R> {

	private static final long NOTHING = Long.MIN_VALUE;

	private final CompletableFuture<R> future = new CompletableFuture<>();

	private final Set<String> locks;

	final @Nullable String principal;

	final @Nullable String principalType;

	private final Duration maxWait;

	private final R gone;

	private final R notYours;

	/**
	 * The answer that stands, whatever becomes of the lease: the refusal of an acquire,
	 * or {@code RELEASED} after a delete that has succeeded or whose reply was lost.
	 */
	@Nullable R decided;

	private long arrival;

	private long deadline;

	boolean isAbandoned;

	/** Whether the queues show all that was there when the request came. */
	boolean isSynced;

	/** The czxid of the node that was created or renewed for this request. */
	private long writtenCzxid = NOTHING;

	/**
	 * A new request.
	 * @param locks the names of the locks, none where the request names the id alone
	 * @param principal who asks
	 * @param principalType the type of the principal's credentials
	 * @param maxWait how long it may wait for others
	 * @param gone the answer if the lease is gone
	 * @param notYours the answer if the lease belongs to another principal
	 */
	PendingRequest(Collection<String> locks, @Nullable String principal, @Nullable String principalType,
			Duration maxWait, R gone, R notYours) {
		this.locks = (locks.size() > 1) ? new TreeSet<>(locks) : Set.copyOf(locks);
		this.principal = principal;
		this.principalType = principalType;
		this.maxWait = maxWait;
		this.gone = gone;
		this.notYours = notYours;
	}

	private PendingRequest(Claim claim, R gone, R notYours) {
		this((claim.lock() != null) ? List.of(claim.lock()) : List.of(), claim.principal(), claim.principalType(),
				Duration.ZERO, gone, notYours);
	}

	/**
	 * It has arrived: its answer counts from now.
	 * @param now the time on the replica's monotonic clock
	 * @param answerWithin when it is answered at the latest, besides its wait
	 */
	public void arrive(long now, Duration answerWithin) {
		this.arrival = now;
		this.deadline = now + answerWithin.plus(this.maxWait).toNanos();
	}

	/** Nobody waits for the answer any more, so that it has no deadline. */
	void abandon() {
		this.isAbandoned = true;
		this.deadline = this.arrival + LeaseData.LONGEST_TTL.toNanos();
	}

	/** The answer when the lease is gone: what was done or refused before, or GONE. */
	R resultAtEnd() {
		return (this.decided != null) ? this.decided : this.gone;
	}

	/** The answer where the lease belongs to another principal. */
	R notYours() {
		return (this.decided != null) ? this.decided : this.notYours;
	}

	/**
	 * The answer.
	 * @return a future that is completed outside of the serial executor
	 */
	public CompletableFuture<R> future() {
		return this.future;
	}

	/**
	 * The locks that the request names.
	 * @return the names, ordered; none where the request names the id alone
	 */
	public Set<String> locks() {
		return this.locks;
	}

	/**
	 * When it arrived: what its answer counts from.
	 * @return a time on the replica's monotonic clock
	 */
	public long arrival() {
		return this.arrival;
	}

	long deadline() {
		return this.deadline;
	}

	long waitEnd() {
		return this.arrival + this.maxWait.toNanos();
	}

	/**
	 * The reply has come: nodes were renewed for this request.
	 * @param czxid their czxid
	 * @param before the version of the first of them before
	 * @param version its version now
	 * @param isOnlyCall whether that was done for no other request
	 */
	void renewed(long czxid, int before, int version, boolean isOnlyCall) {
		this.writtenCzxid = czxid;
	}

	void forgetWrite() {
		this.writtenCzxid = NOTHING;
	}

	boolean hasWritten() {
		return this.writtenCzxid != NOTHING;
	}

	boolean hasWrittenTo(LeaseNodes nodes) {
		return this.writtenCzxid == nodes.czxid();
	}

	/** Whether it has written to nodes that were there before these, and are gone. */
	boolean hasWrittenBefore(LeaseNodes nodes) {
		return this.writtenCzxid != QueueNode.UNKNOWN_CZXID && this.writtenCzxid < nodes.czxid();
	}

	/**
	 * A request that takes locks, or waits for them.
	 */
	public static final class Acquire extends PendingRequest<AcquireResult> {

		static final int NOT_OWN = Integer.MIN_VALUE;

		private final AcquireRequest request;

		final boolean isOnlyIfFree;

		/** Its nodes were created for an earlier request, and renewed for this one. */
		boolean joined;

		/** It has stood behind somebody. */
		boolean queued;

		/** After which resync it began to wait. */
		int waitBegunAtResync = -1;

		/** Whether the search for a deadlock has ended, if the request wants one. */
		boolean isSearched;

		/** The cycle that was found. */
		@Nullable Deadlock cycle;

		/** The nodes that are in its way were read, to give the reason of a refusal. */
		boolean holdersRead;

		/**
		 * The version of nodes that were created for this request, and that no other call
		 * has written to: it may delete them. {@link #NOT_OWN} for all other nodes.
		 */
		int ownVersion = NOT_OWN;

		/**
		 * A new request.
		 * @param request what is asked for
		 */
		public Acquire(AcquireRequest request) {
			this(request, false);
		}

		/**
		 * A new request.
		 * @param request what is asked for
		 * @param isOnlyIfFree whether no nodes are created where this replica sees that
		 * others hold a lock or wait for it
		 */
		public Acquire(AcquireRequest request, boolean isOnlyIfFree) {
			super(request.locks(), request.principal(), request.principalType(), request.maxWait(),
					new AcquireResult.Gone(), new AcquireResult.NotYours());
			this.request = request;
			this.isOnlyIfFree = isOnlyIfFree;
		}

		/**
		 * What is asked for.
		 * @return the request
		 */
		public AcquireRequest request() {
			return this.request;
		}

		/**
		 * Refuses it. It is answered when it leaves nothing behind.
		 * @param result how it will be answered
		 */
		public void refuse(AcquireResult result) {
			this.decided = result;
		}

		boolean isRefused() {
			return this.decided != null;
		}

		/**
		 * It waits behind others.
		 * @param resyncs how many resyncs there have been
		 */
		public void beginWait(int resyncs) {
			this.queued = true;
			this.waitBegunAtResync = resyncs;
			this.isSearched = this.request.onDeadlock() == OnDeadlock.WAIT;
		}

		/**
		 * The search for a deadlock has ended.
		 * @param found the cycle in which the owner waits for itself, {@code null} if
		 * there is none
		 */
		public void searched(@Nullable Deadlock found) {
			this.isSearched = true;
			this.cycle = found;
		}

		/**
		 * The reply has come: nodes were created for this request.
		 * @param czxid their czxid
		 * @param isOnlyCall whether they were created for no other request
		 */
		void created(long czxid, boolean isOnlyCall) {
			beginAnew(false);
			super.writtenCzxid = czxid;
			this.ownVersion = isOnlyCall ? 0 : NOT_OWN;
		}

		@Override
		void renewed(long czxid, int before, int version, boolean isOnlyCall) {
			if (super.writtenCzxid != czxid) {
				beginAnew(true);
			}
			this.ownVersion = (isOnlyCall && this.ownVersion == before) ? version : NOT_OWN;
			super.renewed(czxid, before, version, isOnlyCall);
		}

		/** Other nodes than before stand behind others: a deadlock is searched again. */
		private void beginAnew(boolean joins) {
			this.joined = joins;
			this.waitBegunAtResync = -1;
			this.isSearched = false;
			this.cycle = null;
			this.holdersRead = false;
			this.ownVersion = NOT_OWN;
		}

		/**
		 * Whether the nodes were created for this request, and no other call has written
		 * to them, as far as is known.
		 */
		boolean owns(LeaseNodes nodes) {
			return hasWrittenTo(nodes) && this.ownVersion != NOT_OWN;
		}

		/**
		 * Whether a node was there when this request came to wait in its own: of two who
		 * close a cycle one came later, and that one is refused.
		 * @param own its own node
		 * @param other another one
		 * @return whether it was
		 */
		public boolean follows(QueueNode own, QueueNode other) {
			return this.joined || other.czxid() < own.czxid()
					|| Objects.equals(other.name().lease(), own.name().lease())
					|| (other.czxid() == own.czxid() && other.toString().compareTo(own.toString()) <= 0);
		}

	}

	/**
	 * Keeps a lease; the holder may ask for a longer TTL.
	 */
	public static final class Renew extends PendingRequest<RenewResult> {

		final @Nullable Long token;

		private final @Nullable AcquireRequest request;

		private final @Nullable Duration endAfter;

		/**
		 * A renewal, which may be the last.
		 * @param claim which lease
		 * @param token the token that the holder was given, if it tells
		 * @param endAfter after which time the lease ends, {@code null} to keep it
		 */
		public Renew(Claim claim, @Nullable Long token, @Nullable Duration endAfter) {
			super(claim, new RenewResult.Gone(), new RenewResult.NotYours());
			this.token = token;
			this.request = null;
			this.endAfter = endAfter;
		}

		/**
		 * A renewal by a holder who asks for a longer TTL.
		 * @param request the request, which has the token
		 */
		public Renew(AcquireRequest request) {
			super(request.locks(), request.principal(), request.principalType(), Duration.ZERO, new RenewResult.Gone(),
					new RenewResult.NotYours());
			this.token = FencingTokens.parse(request.fencingToken());
			this.request = request;
			this.endAfter = null;
		}

		/** What is to stand in the lease's node. */
		LeaseData mergedInto(LeaseData node) {
			if (this.endAfter != null) {
				return node.endingAfter(this.endAfter);
			}
			return (this.request != null) ? LeaseData.of(this.request).mergedInto(node) : node;
		}

		boolean asksForOtherMode(LeaseData node) {
			return this.request != null && this.request.mode() != node.mode();
		}

	}

	/**
	 * Gives the locks back, or deletes the nodes that wait for them.
	 */
	public static final class Release extends PendingRequest<ReleaseResult> {

		private final Claim claim;

		/**
		 * A new request.
		 * @param claim which lease
		 */
		public Release(Claim claim) {
			super(claim, ReleaseResult.GONE, ReleaseResult.NOT_YOURS);
			this.claim = claim;
		}

		/**
		 * Which lease is released.
		 * @return the claim
		 */
		public Claim claim() {
			return this.claim;
		}

	}

	/**
	 * Looks at a lease.
	 */
	public static final class Find extends PendingRequest<FindResult> {

		/**
		 * A new request.
		 * @param claim which lease
		 */
		public Find(Claim claim) {
			super(claim, new FindResult.Gone(), new FindResult.NotYours());
		}

	}

	/**
	 * An operator ends a lease, whosever it is, gently or at once.
	 */
	public static final class End extends PendingRequest<EndResult> {

		final String lock;

		final String reason;

		final @Nullable String by;

		final boolean isForced;

		boolean isDone;

		/**
		 * A new request.
		 * @param lock the name of one of its locks
		 * @param reason why
		 * @param by the principal of the operator, {@code null} if it is not known
		 * @param isForced whether the nodes are deleted at once, or the lease is revoked
		 */
		public End(String lock, String reason, @Nullable String by, boolean isForced) {
			super(List.of(), null, null, Duration.ZERO, EndResult.GONE, EndResult.GONE);
			this.lock = lock;
			this.reason = reason;
			this.by = by;
			this.isForced = isForced;
		}

	}

}
