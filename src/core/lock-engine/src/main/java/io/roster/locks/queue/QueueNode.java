package io.roster.locks.queue;

import java.util.List;
import java.util.UUID;

import io.roster.locks.AcquireRequest;
import io.roster.locks.Mode;
import org.jspecify.annotations.Nullable;

/**
 * One node of a queue as this replica knows it: a holder or a waiter. Immutable; its
 * identity is its czxid. Times are nanoseconds of the replica's monotonic clock.
 * <p>
 * A write starts the TTL anew, because it may be a renewal. A lost connection does the
 * same, because it may hide a write. Then the version is not known, and the node is read.
 * If the version is the one from before, nobody has renewed the lease, and the read puts
 * the start of the TTL back. A revocation is a write, but no renewal.
 *
 * @param lock the name of the lock
 * @param name the name of the znode
 * @param czxid the transaction that created the node, or {@link #UNKNOWN_CZXID}, for a
 * moment with servers older than 3.9
 * @param firstSeenAt when this replica saw the node first
 * @param ttlStart from when its TTL counts: when the last event of the node came. If a
 * read shows that nobody has renewed the lease, the TTL counts from before that event
 * @param lastKnownVersion the version that this replica has read or written last, if any;
 * it may be outdated
 * @param version the version of the data, as long as the node {@link #isDataCurrent()}
 * @param type whose node it is
 * @param data the lease that stood in the node when it was read or written last; somebody
 * may have written to it since. {@code null} where the node is no lease, or unread
 * @param heldSince when the node came to hold its lock, {@code null} if it never did
 */
public record QueueNode(String lock, NodeName name, long czxid, long firstSeenAt, long ttlStart,
		@Nullable KnownVersion lastKnownVersion, int version, Type type, @Nullable LeaseData data,
		@Nullable Long heldSince) {

	/** A czxid that is not known yet. */
	public static final long UNKNOWN_CZXID = -1;

	/** The version since the last event. No znode has it, so that no write succeeds. */
	private static final int OUTDATED = Integer.MIN_VALUE;

	/**
	 * A node that is new.
	 * @param lock the name of the lock
	 * @param name the name of the znode
	 * @param czxid the transaction that created it
	 * @param now when its event came
	 * @return the node
	 */
	public static QueueNode created(String lock, NodeName name, long czxid, long now) {
		return new QueueNode(lock, name, czxid, now, now, null, OUTDATED, Type.UNREAD, null, null);
	}

	/**
	 * Returns whether the meters count the time that this node spends in the queue. They
	 * leave out standbys and ZooKeeper clients, which may be candidates for leadership. A
	 * replica knows the data of each lease whose calls it answers.
	 * @return whether the node is known to be a lease, and is no standby
	 */
	public boolean isWaitMeasured() {
		return this.data != null && !Boolean.parseBoolean(this.data.metadata().get(AcquireRequest.STANDBY));
	}

	/**
	 * Where it stands.
	 * @return the lock and the name
	 */
	public NodeKey key() {
		return new NodeKey(this.lock, this.name);
	}

	/**
	 * Whether a czxid is this node's, and not that of one made later under its path.
	 * @param otherCzxid a czxid
	 * @return whether it may be
	 */
	public boolean isSame(long otherCzxid) {
		return this.czxid == otherCzxid || this.czxid == UNKNOWN_CZXID || otherCzxid == UNKNOWN_CZXID;
	}

	/**
	 * Whether ZooKeeper hides its events, as far as this replica knows: it may not read
	 * the node.
	 * @return whether only its name is known
	 */
	public boolean isHidden() {
		return this.czxid == UNKNOWN_CZXID;
	}

	/**
	 * Whether its data was read, or written here, and nobody has written to it since.
	 * @return whether its data and version are those in the ensemble, as far as is known
	 */
	public boolean isDataCurrent() {
		return this.version != OUTDATED;
	}

	/**
	 * The lease that stands here, or may stand here.
	 * @return the id; {@code null} where the node is a session's or somebody else's
	 */
	public @Nullable UUID lease() {
		return (this.type == Type.UNREAD || this.type == Type.LEASE) ? this.name.lease() : null;
	}

	/**
	 * How it was asked for; until it is read as its name says.
	 * @return the mode
	 */
	public Mode mode() {
		return (this.data != null) ? this.data.mode() : this.name.mode();
	}

	/**
	 * Who asked for the lease in it, as far as it is read.
	 * @return the owner
	 */
	public @Nullable String owner() {
		return (this.data != null) ? this.data.owner() : null;
	}

	/**
	 * To whom the lease in it belongs, once it is read.
	 * @return the principal; {@code null} for anyone
	 */
	public @Nullable String principal() {
		return (this.data != null) ? this.data.principal() : null;
	}

	/**
	 * The type of the principal's credentials.
	 * @return the type; {@code null} for all types
	 */
	public @Nullable String principalType() {
		return (this.data != null) ? this.data.principalType() : null;
	}

	/**
	 * The locks of the lease in it, once it is read.
	 * @return the names, as they were asked for
	 */
	public List<String> locks() {
		List<String> several = (this.data != null) ? this.data.locks() : null;
		return (several != null) ? several : List.of(this.lock);
	}

	/**
	 * Somebody has written to it, or may have: its data is to be read again. The TTL
	 * counts from now, until the read shows that nobody has renewed the lease.
	 * @param now when that was found
	 * @return the node
	 */
	public QueueNode outdated(long now) {
		return outdated(now, this.lastKnownVersion);
	}

	/**
	 * The connection was lost, and with it the events of writes. Meanwhile the TTL stands
	 * still: nobody could renew the lease at this replica.
	 * @param lastContactAt when the ensemble was heard last before that
	 * @param now when there was a new one
	 * @return the node
	 */
	public QueueNode reconnected(long lastContactAt, long now) {
		return outdated(now,
				(this.lastKnownVersion != null) ? this.lastKnownVersion.delayed(now - lastContactAt) : null);
	}

	private QueueNode outdated(long now, @Nullable KnownVersion seen) {
		return new QueueNode(this.lock, this.name, this.czxid, this.firstSeenAt, now, seen, OUTDATED, this.type,
				this.data, this.heldSince);
	}

	/**
	 * What the event of an old server did not tell.
	 * @param czxid the transaction that created it
	 * @return the node
	 */
	public QueueNode identified(long czxid) {
		return new QueueNode(this.lock, this.name, czxid, this.firstSeenAt, this.ttlStart, this.lastKnownVersion,
				this.version, this.type, this.data, this.heldSince);
	}

	/**
	 * It was read, or written by this replica. If the version is the one seen before,
	 * nobody has renewed the lease: the TTL counts from then. A session's node stays one
	 * whatever stands in it.
	 * @param czxid the transaction that created it
	 * @param version the version of its data
	 * @param ephemeral whether a session owns it
	 * @param lease the lease in it, or {@code null} if there is none
	 * @param now when the reply came
	 * @return the node
	 */
	public QueueNode withData(long czxid, int version, boolean ephemeral, @Nullable LeaseData lease, long now) {
		LeaseData own = (ephemeral || this.name.lease() == null) ? null : lease;
		Type type = ephemeral ? Type.SESSION : (own != null) ? Type.LEASE : Type.OTHER;
		boolean isRevoked = own != null && own.revoked() != null;
		KnownVersion seen = this.lastKnownVersion;
		long since = (seen != null && !seen.isRenewed(version, isRevoked)) ? seen.at : now;
		return new QueueNode(this.lock, this.name, czxid, this.firstSeenAt,
				(since - this.ttlStart < 0) ? since : this.ttlStart, new KnownVersion(version, since), version, type,
				own, this.heldSince);
	}

	/**
	 * It holds its lock.
	 * @param now since when
	 * @return the node
	 */
	public QueueNode holding(long now) {
		return (this.heldSince != null) ? this : new QueueNode(this.lock, this.name, this.czxid, this.firstSeenAt,
				this.ttlStart, this.lastKnownVersion, this.version, this.type, this.data, now);
	}

	@Override
	public String toString() {
		return this.lock + "/" + this.name.text();
	}

	/** Whose node it is. */
	public enum Type {

		/** It was never read. */
		UNREAD,

		/** A lease of the lock service. */
		LEASE,

		/** A session owns it, which takes it away. */
		SESSION,

		/** Anything else. */
		OTHER

	}

	/**
	 * A version of the data that this replica knows from a reply. If a later reply has
	 * the same version, nobody has renewed the lease since the first one came, whatever
	 * events this replica has missed.
	 *
	 * @param version the version
	 * @param at when the first reply came
	 */
	public record KnownVersion(int version, long at) {

		/** A revocation is one write, which renews nothing. */
		private boolean isRenewed(int later, boolean isRevoked) {
			return later != this.version && !(isRevoked && later == this.version + 1);
		}

		private KnownVersion delayed(long by) {
			return new KnownVersion(this.version, this.at + by);
		}

	}

}
