package io.roster.discovery.directory;

/**
 * Listener that is notified when the lists of a {@link Directory} become stale and when
 * they are up to date again. Called sequentially, on the directory's thread, ZooKeeper's
 * event thread or the subscribing thread, so implementations must not block or perform
 * I/O. If a listener throws an exception, the directory logs it and still notifies the
 * other listeners.
 */
@FunctionalInterface
public interface StalenessListener {

	/**
	 * Handles the initial state or a change of state.
	 * @param stale whether the lists may be outdated because ZooKeeper is unreachable
	 */
	void onStaleness(boolean stale);

}
