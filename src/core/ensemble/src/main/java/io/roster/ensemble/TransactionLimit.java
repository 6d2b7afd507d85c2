package io.roster.ensemble;

/**
 * The size of the largest transaction that this JVM can read, as a member or from a
 * member's archive. The transaction that ends a session lists all of its ephemeral
 * znodes, and can exceed ZooKeeper's default (ZOOKEEPER-4306).
 */
public final class TransactionLimit {

	/** Holds the paths of a team's default quota: 100,000 znodes, with 330 bytes each. */
	private static final int EXTRA_SIZE = 32 * 1024 * 1024;

	private TransactionLimit() {
	}

	/**
	 * Raises the limit, unless the operator has set it. Call this method before any class
	 * of ZooKeeper reads data.
	 */
	public static void raise() {
		// ZooKeeper's default is jute.maxbuffer, which may be higher.
		int extraSize = Math.max(EXTRA_SIZE, Integer.getInteger("jute.maxbuffer", 0));
		System.getProperties().putIfAbsent("zookeeper.jute.maxbuffer.extrasize", String.valueOf(extraSize));
	}

}
