package io.roster.discovery.directory;

/**
 * Learns when the lists of a {@link Directory} become stale, and when they are current
 * again. The calls come one after another, on a thread of the directory, on ZooKeeper's
 * event thread, or on the thread that subscribes. So a listener must not block, and must
 * not do I/O. If a listener throws an exception, the directory logs it, and other
 * listeners are still called.
 */
@FunctionalInterface
public interface StalenessListener {

	/**
	 * Gets the new state.
	 * @param stale whether the lists may be outdated, because ZooKeeper is unreachable
	 */
	void onStaleness(boolean stale);

}
