package io.roster.locks.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import io.roster.locks.AcquireResult;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.QueueNode;
import org.jspecify.annotations.Nullable;

/**
 * What this replica knows of one lease, besides what stands in the queues: the requests
 * that wait, and what was done for them. It is there while the lease has nodes, or
 * somebody asks for it. Confined to the serial executor.
 * <p>
 * The rules only read it. Each of them gets a {@link RuleInput}, which has the nodes of
 * the lease as {@link LeaseNodes}.
 */
public final class TrackedLease {

	static final long NEVER = Long.MIN_VALUE;

	private final @Nullable UUID id;

	/** All nodes that are named like the lease; they may be a session's. */
	final List<NodeKey> nodes = new ArrayList<>(1);

	final List<PendingRequest.Acquire> acquires = new ArrayList<>(1);

	final List<PendingRequest.Renew> renewals = new ArrayList<>(0);

	final List<PendingRequest.Release> releases = new ArrayList<>(1);

	final List<PendingRequest.Find> finds = new ArrayList<>(0);

	final List<PendingRequest.End> ends = new ArrayList<>(0);

	/** All of them. */
	private List<PendingRequest<?>> requests = List.of();

	/** The one store request of this lease that waits for its reply. */
	@Nullable SentStep onItsWay;

	/** How many resyncs there had been when a request was sent whose reply was lost. */
	int resyncsAtLostReply = -1;

	/**
	 * This replica's last create or renewal of the lease that a reply has confirmed.
	 * Acquires rely on it: for each of them, this replica writes first.
	 */
	OwnWrite lastOwnWrite = OwnWrite.NONE;

	/**
	 * The czxid of the nodes that were made here last, until it is known that they stay.
	 */
	long czxidMadeHere = NEVER;

	/** The czxid of incomplete nodes for which the ensemble was asked to catch up. */
	long czxidSynced = NEVER;

	/**
	 * When a node of this lease was found to be gone. Only leases of several locks use
	 * it: their other nodes end a TTL later.
	 */
	long nodeGoneAt = NEVER;

	/** The czxid of the nodes whose grant listeners were told. */
	long czxidOfToldGrant = NEVER;

	/** What was known of the nodes is in doubt: they are read again. */
	boolean isInDoubt;

	/** The ensemble refuses to read a node, which was logged. */
	boolean isUnreadable;

	/** The ensemble has refused a step: nothing expires before then. */
	long pausedUntil = NEVER;

	private boolean hasFailed;

	/**
	 * A lease of which nothing is known.
	 * @param id its id, or {@code null} for a node that is none
	 */
	TrackedLease(@Nullable UUID id) {
		this.id = id;
	}

	/**
	 * The id of the lease.
	 * @return the id; {@code null} where an operator ends a node that is no lease
	 */
	public @Nullable UUID id() {
		return this.id;
	}

	/**
	 * All requests that wait.
	 * @return the requests, which do not change when others come or go
	 */
	public List<PendingRequest<?>> requests() {
		return this.requests;
	}

	/**
	 * Whether this replica has granted the lease.
	 * @param node one of the lease's nodes
	 * @return whether it has answered an acquire of this node as held
	 */
	public boolean wasGrantedHere(QueueNode node) {
		return this.czxidOfToldGrant == node.czxid();
	}

	boolean hasRequests() {
		return !this.requests.isEmpty();
	}

	private void collectRequests() {
		List<PendingRequest<?>> all = new ArrayList<>(this.acquires);
		all.addAll(this.renewals);
		all.addAll(this.releases);
		all.addAll(this.finds);
		all.addAll(this.ends);
		this.requests = all;
	}

	/**
	 * Whether there is anything to know.
	 * @return whether it can be forgotten
	 */
	public boolean isIdle() {
		return (this.nodes.isEmpty() || this.id == null) && this.onItsWay == null && !hasRequests();
	}

	/**
	 * The refused call that is answered when its nodes are deleted. It may delete only
	 * nodes that no other call has written to: only the client knows which of its calls
	 * was the last.
	 */
	PendingRequest.@Nullable Acquire refused() {
		PendingRequest.Acquire last = this.acquires.isEmpty() ? null : this.acquires.get(this.acquires.size() - 1);
		return (last != null && last.isRefused() && this.renewals.isEmpty() && mayDelete(last)) ? last : null;
	}

	private boolean mayDelete(PendingRequest.Acquire request) {
		boolean isBeingMade = this.onItsWay != null && this.onItsWay.step() instanceof Step.Create;
		return isBeingMade || request.ownVersion != PendingRequest.Acquire.NOT_OWN;
	}

	/**
	 * Whether a store request of this lease waits for its reply, which may say what
	 * stands in its nodes.
	 * @return whether one is on its way
	 */
	public boolean awaitsReply() {
		return this.onItsWay != null;
	}

	/**
	 * Whether the last try to take the next step failed.
	 * @return whether it did, which was logged
	 */
	public boolean hasFailed() {
		return this.hasFailed;
	}

	/**
	 * The next step was taken, or failed.
	 * @param hasFailed whether it failed
	 */
	public void setFailed(boolean hasFailed) {
		this.hasFailed = hasFailed;
	}

	/**
	 * Nobody waits for the answer to a request any more. If the nodes of this lease are
	 * made for that request alone, and it does not want to wait, nobody needs them: the
	 * request stays until they are deleted. One that fails again goes.
	 * @param request the request
	 * @return whether it stays
	 */
	public boolean abandon(PendingRequest<?> request) {
		boolean isMadeForIt = request instanceof PendingRequest.Acquire acquire && acquire.request().maxWait().isZero()
				&& !acquire.isAbandoned && this.acquires.equals(List.of(acquire)) && mayDelete(acquire);
		if (isMadeForIt) {
			this.acquires.get(0).refuse(new AcquireResult.Gone());
			request.abandon();
		}
		return isMadeForIt;
	}

	void add(PendingRequest<?> request) {
		if (request instanceof PendingRequest.Acquire acquire) {
			this.acquires.add(acquire);
		}
		else if (request instanceof PendingRequest.Renew renewal) {
			this.renewals.add(renewal);
		}
		else if (request instanceof PendingRequest.Release release) {
			this.releases.add(release);
		}
		else if (request instanceof PendingRequest.Find find) {
			this.finds.add(find);
		}
		else if (request instanceof PendingRequest.End end) {
			this.ends.add(end);
		}
		collectRequests();
	}

	boolean remove(PendingRequest<?> request) {
		boolean isRemoved = this.acquires.remove(request) || this.renewals.remove(request)
				|| this.releases.remove(request) || this.finds.remove(request) || this.ends.remove(request);
		collectRequests();
		return isRemoved;
	}

	/**
	 * A create or renewal of a lease by this replica that a reply has confirmed.
	 *
	 * @param czxid the transaction that created the nodes
	 * @param arrival when the last of its requests came
	 * @param sentAt when it was sent
	 * @param repliedAt when the reply came
	 * @param version the version of the first node since this write. If the node has
	 * another version, there was another write since
	 * @param ttlNanos the TTL that was written
	 */
	record OwnWrite(long czxid, long arrival, long sentAt, long repliedAt, int version, long ttlNanos) {

		/** Stands where this replica has not written yet. */
		static final OwnWrite NONE = new OwnWrite(NEVER, 0, 0, 0, 0, 0);

	}

	/**
	 * A step that was sent to the ensemble.
	 *
	 * @param step the step
	 * @param at when it was sent
	 * @param resyncs how many resyncs there had been then
	 */
	record SentStep(Step.StoreStep step, long at, int resyncs) {
	}

}
