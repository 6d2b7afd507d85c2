package io.roster.registry.ensemble.backup;

import java.util.List;

import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.data.StatPersisted;
import org.jspecify.annotations.Nullable;

/**
 * A znode as it is stored in a snapshot.
 *
 * @param path the path of the znode
 * @param data the data, or {@code null} if there is none
 * @param acl the access control list
 * @param stat the metadata
 */
@SuppressWarnings("ArrayRecordComponent") // read once
record StoredZnode(String path, byte @Nullable [] data, List<ACL> acl, StatPersisted stat) {

	/**
	 * The ephemeral owner that marks a container, which ZooKeeper deletes when it is
	 * empty.
	 */
	private static final long CONTAINER = Long.MIN_VALUE;

	/**
	 * The first three bytes of the ephemeral owner that marks a znode with a TTL.
	 */
	private static final long WITH_TTL = 0xff0000;

	/**
	 * Creates the stored form of a znode that was read from a running ensemble, in which
	 * {@code cversion} is the {@link #countCreatedChildren number of created children}.
	 */
	static StoredZnode of(String path, byte @Nullable [] data, List<ACL> acl, Stat current) {
		return new StoredZnode(path, data, acl,
				new StatPersisted(current.getCzxid(), current.getMzxid(), current.getCtime(), current.getMtime(),
						current.getVersion(), countCreatedChildren(current), current.getAversion(),
						current.getEphemeralOwner(), current.getPzxid()));
	}

	/**
	 * Returns the number of children that were ever created below a znode. ZooKeeper uses
	 * this count to number sequential znodes, but reports the sum of creations and
	 * deletions to clients instead.
	 */
	static int countCreatedChildren(Stat stat) {
		// The sum overflows after 2^30 creations.
		return (stat.getCversion() + stat.getNumChildren()) >>> 1;
	}

	/**
	 * Returns the length of the data in bytes.
	 */
	int size() {
		return (this.data != null) ? this.data.length : 0;
	}

	/**
	 * Returns whether the stat belongs to this znode, and not to another one with the
	 * same path. The time is compared because new ensembles create the same znodes in the
	 * same transactions.
	 */
	boolean isSameZnode(Stat current) {
		return current.getCzxid() == this.stat.getCzxid() && current.getCtime() == this.stat.getCtime();
	}

	boolean hasHadChildren() {
		return this.stat.getCversion() > 0;
	}

	/**
	 * Returns whether this znode outlives the session that created it. This includes
	 * containers and znodes with a TTL.
	 */
	boolean isPersistent() {
		return isPersistent(this.stat.getEphemeralOwner());
	}

	static boolean isPersistent(long owner) {
		return owner == 0 || owner == CONTAINER || owner >>> 40 == WITH_TTL;
	}

}
