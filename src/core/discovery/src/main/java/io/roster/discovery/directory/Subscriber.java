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
	 * single service receives no event until that service is loaded. A subscription to
	 * all services receives one for each service in the index, whether or not it is
	 * loaded.
	 * @param index the current instance lists
	 * @param snapshotFactory the function that creates the snapshot event of a service
	 */
	void enqueueInitialSnapshots(ServiceIndex index, Function<String, ServiceEvent> snapshotFactory) {
		if (this.service == null) {
			index.services().keySet().forEach((each) -> enqueue(snapshotFactory.apply(each)));
		}
		else if (index.isLoaded(this.service)) {
			enqueue(snapshotFactory.apply(this.service));
		}
	}

	/**
	 * Queues the events of an update that concern this subscriber. If the subscribed
	 * service, or for a subscriber to all services the index, was not loaded before, only
	 * calls {@link #enqueueInitialSnapshots}.
	 * <p>
	 * Otherwise, a subscriber to one service receives only that service's individual
	 * events. A subscriber to all services receives a snapshot instead of individual
	 * events for each service that has just been loaded, or whose name-only entry has
	 * appeared or disappeared. Such an entry stands for a service whose name is known,
	 * but whose instances have not been read.
	 * @param before the index before the update
	 * @param update the new index and its events
	 * @param snapshotFactory the function that creates the snapshot event of a service
	 */
	void enqueueChanges(ServiceIndex before, IndexBuilder.Update update,
			Function<String, ServiceEvent> snapshotFactory) {
		boolean wasLoaded = (this.service != null) ? before.isLoaded(this.service) : before.loaded();
		if (!wasLoaded) {
			enqueueInitialSnapshots(update.index(), snapshotFactory);
			return;
		}
		if (this.service == null) {
			update.servicesNeedingSnapshot().forEach((each) -> enqueue(snapshotFactory.apply(each)));
		}
		for (ServiceEvent event : update.events()) {
			if (shouldReceive(event, update)) {
				enqueue(event);
			}
		}
	}

	private boolean shouldReceive(ServiceEvent event, IndexBuilder.Update update) {
		if (this.service != null) {
			return this.service.equals(event.service());
		}
		return !update.servicesNeedingSnapshot().contains(event.service());
	}

}
