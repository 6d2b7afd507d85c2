package io.roster.registry.ensemble.backup;

import java.util.List;

import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.data.StatPersisted;
import org.jspecify.annotations.Nullable;

/**
 * A znode as a snapshot has it.
 *
 * @param path its path
 * @param data its data, which may be missing
 * @param acl who may use it
 * @param stat the rest
 */
@SuppressWarnings("ArrayRecordComponent") // read once
record StoredZnode(String path, byte @Nullable [] data, List<ACL> acl, StatPersisted stat) {

	/** The owner of a znode that ZooKeeper deletes when it is empty. */
	private static final long CONTAINER = Long.MIN_VALUE;

	/** The first three bytes of the owner of a znode with a TTL. */
	private static final long WITH_TTL = 0xff0000;

	/** A znode as it is now. */
	static StoredZnode of(String path, byte @Nullable [] data, List<ACL> acl, Stat now) {
		return new StoredZnode(path, data, acl,
				new StatPersisted(now.getCzxid(), now.getMzxid(), now.getCtime(), now.getMtime(), now.getVersion(),
						created(now), now.getAversion(), now.getEphemeralOwner(), now.getPzxid()));
	}

	/**
	 * How many znodes were ever created below one. ZooKeeper numbers sequential znodes
	 * with it, and shows the number of creates and deletes instead.
	 */
	static int created(Stat stat) {
		return (int) ((stat.getCversion() + (long) stat.getNumChildren()) / 2);
	}

	/** The bytes of its data. */
	int size() {
		return (this.data != null) ? this.data.length : 0;
	}

	boolean hasHadChildren() {
		return this.stat.getCversion() > 0;
	}

	/** Whether it does not end with a session. */
	boolean stays() {
		long owner = this.stat.getEphemeralOwner();
		return owner == 0 || owner == CONTAINER || owner >>> 40 == WITH_TTL;
	}

}
