package io.roster.discovery.directory;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * One listener, of one service or of all, and the events on their way to it.
 */
final class Subscriber extends ListenerQueue<ServiceEvent> {

	private final @Nullable String service;

	/**
	 * Follows one service or all.
	 * @param service the service, {@code null} for all
	 * @param listener whom to tell
	 */
	Subscriber(@Nullable String service, ServiceListener listener) {
		super(listener::onEvent);
		this.service = service;
	}

	/**
	 * Begins with the lists as they are, if there are some.
	 * @param index the lists
	 * @param snapshot makes the event that has the whole list of a service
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
	 * Takes a change.
	 * @param before the lists before
	 * @param update the lists now, and what has changed
	 * @param snapshot makes the event that has the whole list of a service
	 */
	void putChanges(ServiceIndex before, IndexBuilder.Update update, Function<String, ServiceEvent> snapshot) {
		boolean first = (this.service != null) ? !before.isLoaded(this.service) : !before.loaded();
		if (first) {
			begin(update.index(), snapshot);
			return;
		}
		if (this.service == null) {
			update.renewed().forEach((each) -> put(snapshot.apply(each)));
		}
		for (ServiceEvent event : update.events()) {
			if ((this.service != null) ? this.service.equals(event.service())
					: !update.renewed().contains(event.service())) {
				put(event);
			}
		}
	}

}
