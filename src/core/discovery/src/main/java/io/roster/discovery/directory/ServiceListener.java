package io.roster.discovery.directory;

/**
 * Listener for changes to the services in a {@link Directory}. Called sequentially, on
 * ZooKeeper's event thread, on the subscribing thread, or on the directory's thread, for
 * example when suspects expire. Implementations must not block or perform I/O. If a
 * listener throws an exception, the directory logs it and still notifies the other
 * listeners.
 */
@FunctionalInterface
public interface ServiceListener {

	/**
	 * Handles a change to a service.
	 * @param event the event that describes the change
	 */
	void onEvent(ServiceEvent event);

}
