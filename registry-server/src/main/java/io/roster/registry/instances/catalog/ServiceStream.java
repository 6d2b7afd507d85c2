package io.roster.registry.instances.catalog;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.roster.coordination.Subscription;
import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceEvent;
import io.roster.discovery.directory.ServiceListener;
import io.roster.http.stream.StreamEvent;
import io.roster.http.stream.StreamSource;
import io.roster.registry.instances.model.InstanceView;
import io.roster.registry.shared.secrets.MetadataAccess;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * A {@link StreamSource} that publishes the snapshots and instance changes of one
 * service, or of all services, to one client.
 */
@RequiredArgsConstructor
class ServiceStream implements StreamSource {

	private final Directory directory;

	private final ServiceViewCache views;

	private final MetadataAccess access;

	/**
	 * The name of the service, or {@code null} for all services.
	 */
	private final @Nullable String service;

	/**
	 * The revision that the client already has, or {@code null} if it has none.
	 */
	private final @Nullable String lastEventId;

	/** The services that were sent before the stream was complete. */
	private final Set<String> sent = ConcurrentHashMap.newKeySet();

	/**
	 * Whether the stream of all services has sent every service at least once.
	 */
	private volatile boolean complete;

	/**
	 * Returns {@code true} only for the stream of a single service. The stream of all
	 * services sends its first heartbeat after the snapshots, so that it can be marked as
	 * complete.
	 */
	@Override
	public boolean beginsWithHeartbeat() {
		return this.service != null;
	}

	@Override
	public Runnable subscribe(Consumer<StreamEvent> events) {
		AtomicBoolean first = new AtomicBoolean(true);
		ServiceListener listener = (event) -> {
			boolean clientHasSnapshot = first.getAndSet(false) && event.revision().equals(this.lastEventId);
			if (!clientHasSnapshot) {
				events.accept(toStreamEvent(event));
			}
			if (!this.complete) {
				this.sent.add(event.service());
			}
		};
		Subscription subscription;
		if (this.service != null) {
			subscription = this.directory.subscribe(this.service, listener);
		}
		else {
			subscription = this.directory.subscribe(listener);
		}
		if (!beginsWithHeartbeat()) {
			events.accept(heartbeat());
		}
		return subscription::close;
	}

	/**
	 * Creates a heartbeat event with the staleness and age of the directory. The stream
	 * of all services is reported as stale and incomplete until a call finds the
	 * directory up to date and every service sent. From then on, it stays complete.
	 */
	@Override
	public StreamEvent heartbeat() {
		boolean stale = this.directory.stale();
		boolean streamsAllServices = this.service == null;
		// The directory may still be loading, or delivering snapshots on another thread.
		if (streamsAllServices && !this.complete && this.directory.loaded() && !stale) {
			this.complete = this.directory.services()
				.services()
				.stream()
				.allMatch((each) -> this.sent.contains(each.name()));
		}
		boolean awaitsSnapshots = streamsAllServices && !this.complete;
		long ageMs = this.directory.age().toMillis();
		Boolean completeFlag = streamsAllServices ? this.complete : null;
		HeartbeatView view = new HeartbeatView(stale || awaitsSnapshots, ageMs, completeFlag);
		return new StreamEvent("heartbeat", null, () -> view);
	}

	private StreamEvent toStreamEvent(ServiceEvent event) {
		return switch (event) {
			case ServiceEvent.Snapshot snapshot ->
				new StreamEvent("snapshot", event.revision(), () -> this.views.toView(snapshot.list(), this.access));
			case ServiceEvent.Added added -> toStreamEvent("added", event, added.instance());
			case ServiceEvent.Updated updated -> toStreamEvent("updated", event, updated.after());
			case ServiceEvent.Removed removed -> toStreamEvent("removed", event, removed.instance());
		};
	}

	private StreamEvent toStreamEvent(String name, ServiceEvent event, Instance instance) {
		return new StreamEvent(name, event.revision(), () -> InstanceView.of(instance, this.access));
	}

}
