package io.roster.locks.queue;

import java.util.List;
import java.util.UUID;

import io.roster.locks.AcquireRequest;
import io.roster.locks.Mode;
import org.jspecify.annotations.Nullable;

/**
 * This replica's immutable view of a holder or waiter in a queue. A node is identified by
 * its czxid. All times are nanoseconds of the replica's monotonic clock.
 * <p>
 * A write restarts the TTL, because it may be a renewal. A connection loss also restarts
 * the TTL, because a write may have been missed. In both cases, the version becomes
 * unknown and the node is read again. If the version turns out to be unchanged, the lease
 * was not renewed, and the earlier start of the TTL is restored. A revocation is a write,
 * but not a renewal.
 *
 * @param lock the name of the lock
 * @param name the name of the znode
 * @param czxid the transaction that created the node, or {@link #UNKNOWN_CZXID}, which
 * occurs briefly with servers older than 3.9, and lasts for a node that this replica may
 * not read
 * @param firstSeenAt the time at which this replica first saw the node
 * @param ttlStart the time from which the TTL counts. This is the arrival of the node's
 * last event, or an earlier time if a read has shown that the lease was not renewed
 * @param lastKnownVersion the version that this replica last read or wrote, if any. It
 * may be outdated
 * @param version the data version, which is valid only if {@link #isDataCurrent()}
 * @param type the type of the node
 * @param data the lease data as last read or written, which may be outdated, or
 * {@code null} if the node is unread or not a lease
 * @param heldSince the time at which the node became a holder, or {@code null} if it
 * never did
 */
public record QueueNode(String lock, QueueNodeName name, long czxid, long firstSeenAt, long ttlStart,
		@Nullable KnownVersion lastKnownVersion, int version, Type type, @Nullable LeaseData data,
		@Nullable Long heldSince) {

	/** A czxid that is not known yet. */
	public static final long UNKNOWN_CZXID = -1;

	/**
	 * The placeholder version of a node that has not been read since its last event. No
	 * znode has this version, so a conditional write with it fails.
	 */
	private static final int OUTDATED = Integer.MIN_VALUE;

	/**
	 * Creates a node whose data has not been read yet.
	 * @param lock the name of the lock
	 * @param name the name of the znode
	 * @param czxid the transaction that created the znode
	 * @param now the time at which the creation event arrived
	 */
	public static QueueNode created(String lock, QueueNodeName name, long czxid, long now) {
		return new QueueNode(lock, name, czxid, now, now, null, OUTDATED, Type.UNREAD, null, null);
	}

	/**
	 * Returns whether the meters count the time that this node spends in the queue. They
	 * leave out standbys (leases marked with {@link AcquireRequest#STANDBY} as expected
	 * to wait) and ZooKeeper clients, which may be candidates for leadership. Unread
	 * nodes are left out too, but a lease is still measured by the replica that answers
	 * its calls, which knows its data.
	 * @return whether the node is known to be a lease, and is no standby
	 */
	public boolean isWaitMeasured() {
		return this.data != null && !isStandby();
	}

	boolean isStandby() {
		return this.data != null && Boolean.parseBoolean(this.data.metadata().get(AcquireRequest.STANDBY));
	}

	/**
	 * Returns the key that consists of the lock name and the node name.
	 */
	public NodeKey key() {
		return new NodeKey(this.lock, this.name);
	}

	/**
	 * Returns whether the given czxid may belong to this node, rather than to a later
	 * znode with the same path. An unknown czxid on either side counts as a match.
	 */
	public boolean matchesCzxid(long otherCzxid) {
		return this.czxid == otherCzxid || this.czxid == UNKNOWN_CZXID || otherCzxid == UNKNOWN_CZXID;
	}

	/**
	 * Returns whether only the name of the node is known, and not its czxid. Apart from a
	 * brief period with servers older than 3.9, this indicates that the replica is not
	 * allowed to read the node, and receives no events for it.
	 */
	public boolean isHidden() {
		return this.czxid == UNKNOWN_CZXID;
	}

	/**
	 * Returns whether the data and version are up to date: this replica has read or
	 * written them, and knows of no later write.
	 */
	public boolean isDataCurrent() {
		return this.version != OUTDATED;
	}

	/**
	 * Returns the lease id in the name if the node is a lease or is still unread. Returns
	 * {@code null} for the nodes of sessions and other clients.
	 */
	public @Nullable UUID lease() {
		boolean mayBeLease = this.type == Type.UNREAD || this.type == Type.LEASE;
		return mayBeLease ? this.name.lease() : null;
	}

	/**
	 * Returns the mode in the lease data, or the mode that the name denotes if there is
	 * no data.
	 */
	public Mode mode() {
		return (this.data != null) ? this.data.mode() : this.name.mode();
	}

	/**
	 * Returns the owner of the lease, or {@code null} if it has none or has not been
	 * read.
	 */
	public @Nullable String owner() {
		return (this.data != null) ? this.data.owner() : null;
	}

	/**
	 * Returns the principal of the lease, or {@code null} if any caller may use the lease
	 * or it has not been read.
	 */
	public @Nullable String principal() {
		return (this.data != null) ? this.data.principal() : null;
	}

	/**
	 * Returns the type of the principal's credentials, or {@code null} if any type is
	 * accepted or the lease has not been read.
	 */
	public @Nullable String principalType() {
		return (this.data != null) ? this.data.principalType() : null;
	}

	/**
	 * Returns all lock names of a multi-lock lease as requested, or only this node's lock
	 * if the lease has a single lock or has not been read.
	 */
	public List<String> locks() {
		List<String> multiLocks = (this.data != null) ? this.data.locks() : null;
		return (multiLocks != null) ? multiLocks : List.of(this.lock);
	}

	/**
	 * Returns a copy whose data must be read again, because the znode may have been
	 * modified. The TTL restarts, until a read shows that the lease was not renewed.
	 * @param now the time at which the possible write was detected
	 */
	public QueueNode asOutdated(long now) {
		return asOutdated(now, this.lastKnownVersion);
	}

	/**
	 * Returns an outdated copy for use after a reconnect, because write events may have
	 * been missed. The time without a connection does not count toward the TTL, because
	 * the lease could not be renewed at this replica.
	 * @param lastContactAt the time of the last contact with the ensemble before the
	 * connection was lost
	 * @param now the time of the reconnect
	 */
	public QueueNode afterReconnect(long lastContactAt, long now) {
		if (this.lastKnownVersion == null) {
			return asOutdated(now, null);
		}
		return asOutdated(now, this.lastKnownVersion.delayed(now - lastContactAt));
	}

	private QueueNode asOutdated(long now, @Nullable KnownVersion knownVersion) {
		return new QueueNode(this.lock, this.name, this.czxid, this.firstSeenAt, now, knownVersion, OUTDATED, this.type,
				this.data, this.heldSince);
	}

	/**
	 * Returns a copy with the given czxid, which older servers do not include in their
	 * events.
	 */
	public QueueNode withCzxid(long czxid) {
		return new QueueNode(this.lock, this.name, czxid, this.firstSeenAt, this.ttlStart, this.lastKnownVersion,
				this.version, this.type, this.data, this.heldSince);
	}

	/**
	 * Returns a copy with the data that this replica has read or written, and the
	 * resulting type. If the version shows that the lease was not renewed, the TTL counts
	 * from the time at which the last known version was received, if that is earlier.
	 * This method never restarts the TTL. An ephemeral node is always a session's node,
	 * and the lease data is kept only for a persistent node that is named like a lease.
	 * @param czxid the transaction that created the znode
	 * @param version the data version
	 * @param ephemeral whether a session owns the znode
	 * @param lease the parsed lease data, or {@code null} if the znode has none
	 * @param now the time at which the reply arrived
	 */
	public QueueNode withData(long czxid, int version, boolean ephemeral, @Nullable LeaseData lease, long now) {
		LeaseData leaseData = null;
		Type type = Type.OTHER;
		if (ephemeral) {
			type = Type.SESSION;
		}
		else if (this.name.lease() != null && lease != null) {
			type = Type.LEASE;
			leaseData = lease;
		}
		boolean isRevoked = leaseData != null && leaseData.revoked() != null;
		long notRenewedSince = now;
		if (this.lastKnownVersion != null && !this.lastKnownVersion.isRenewed(version, isRevoked)) {
			notRenewedSince = this.lastKnownVersion.receivedAt;
		}
		boolean isBeforeTtlStart = notRenewedSince - this.ttlStart < 0;
		long newTtlStart = isBeforeTtlStart ? notRenewedSince : this.ttlStart;
		return new QueueNode(this.lock, this.name, czxid, this.firstSeenAt, newTtlStart,
				new KnownVersion(version, notRenewedSince), version, type, leaseData, this.heldSince);
	}

	/**
	 * Returns a copy that has held its lock since the given time, or this node if such a
	 * time is already set.
	 */
	public QueueNode withHeldSince(long now) {
		if (this.heldSince != null) {
			return this;
		}
		return new QueueNode(this.lock, this.name, this.czxid, this.firstSeenAt, this.ttlStart, this.lastKnownVersion,
				this.version, this.type, this.data, now);
	}

	@Override
	public String toString() {
		return this.lock + "/" + this.name.text();
	}

	/**
	 * The type of a node, which depends on the client that created it.
	 */
	public enum Type {

		/**
		 * A node whose data has never been read.
		 */
		UNREAD,

		/** A lease of the lock service. */
		LEASE,

		/**
		 * An ephemeral node, which is deleted when its ZooKeeper session ends.
		 */
		SESSION,

		/**
		 * A persistent node that is not a lease.
		 */
		OTHER

	}

	/**
	 * A data version that this replica has received in a reply. If a later reply has the
	 * same version, the lease has not been renewed in between, regardless of any missed
	 * events.
	 *
	 * @param version the data version
	 * @param receivedAt the time at which the first reply arrived
	 */
	public record KnownVersion(int version, long receivedAt) {

		/**
		 * Any write counts as a renewal, except for the single write of a revocation.
		 */
		private boolean isRenewed(int laterVersion, boolean isRevoked) {
			boolean isOnlyRevocation = isRevoked && laterVersion == this.version + 1;
			return laterVersion != this.version && !isOnlyRevocation;
		}

		private KnownVersion delayed(long nanos) {
			return new KnownVersion(this.version, this.receivedAt + nanos);
		}

	}

}
