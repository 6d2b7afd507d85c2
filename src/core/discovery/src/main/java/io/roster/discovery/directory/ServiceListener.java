package io.roster.discovery.directory;

/**
 * Gets the changes of services from a {@link Directory}. The calls come one after
 * another, on ZooKeeper's event thread or on the thread that subscribes. So a listener
 * must not block, and must not do I/O. If a listener throws an exception, the directory
 * logs it, and other listeners still get the event.
 */
@FunctionalInterface
public interface ServiceListener {

	/**
	 * Gets the next event.
	 * @param event the event
	 */
	void onEvent(ServiceEvent event);

}
