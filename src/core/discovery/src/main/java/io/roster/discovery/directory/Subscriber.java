package io.roster.discovery.directory;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * The event queue of a listener that has subscribed to one service or to all services.
 */
final class Subscriber extends ListenerQueue<ServiceEvent> {

	private final @Nullable String service;

	/**
	 * Creates a subscriber.
	 * @param service the name of the service, or {@code null} for all services
	 * @param listener the listener to notify
	 */
	Subscriber(@Nullable String service, ServiceListener listener) {
		super(listener::onEvent);
		this.service = service;
	}

	/**
	 * Queues the initial snapshot event for each subscribed service. A subscription to a
	 * single service receives no event until that service is loaded.
	 * @param index the current instance lists
	 * @param snapshot the function that creates the snapshot event of a service
	 */
	void begin(ServiceIndex index, Function<String, ServiceEvent> snapshot) {
		if (this.service == null) {
			index.services().keySet().forEach((each) -> put(snapshot.apply(each)));
		}
		else if (index.isLoaded(this.service)) {
			put(snapshot.apply(this.service));
		}
	}

	/**
	 * Queues the events of an update that concern this subscriber. For a service that has
	 * just been loaded, or whose name has appeared or disappeared, queues a snapshot
	 * instead of individual events.
	 * @param before the index before the update
	 * @param update the new index and its events
	 * @param snapshot the function that creates the snapshot event of a service
	 */
	void putChanges(ServiceIndex before, IndexBuilder.Update update, Function<String, ServiceEvent> snapshot) {
		boolean wasLoaded = (this.service != null) ? before.isLoaded(this.service) : before.loaded();
		if (!wasLoaded) {
			begin(update.index(), snapshot);
			return;
		}
		if (this.service == null) {
			update.renewed().forEach((each) -> put(snapshot.apply(each)));
		}
		for (ServiceEvent event : update.events()) {
			if (shouldReceive(event, update)) {
				put(event);
			}
		}
	}

	/**
	 * Returns whether the event concerns a subscribed service and is not already covered
	 * by a snapshot event.
	 */
	private boolean shouldReceive(ServiceEvent event, IndexBuilder.Update update) {
		if (this.service != null) {
			return this.service.equals(event.service());
		}
		return !update.renewed().contains(event.service());
	}

}
