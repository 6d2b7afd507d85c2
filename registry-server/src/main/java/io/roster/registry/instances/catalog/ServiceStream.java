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
import io.roster.registry.instances.registration.InstanceView;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * Tells what happens to one service, or to all.
 */
@RequiredArgsConstructor
class ServiceStream implements StreamSource {

	private final Directory directory;

	private final ServiceViewCache views;

	/** The service, {@code null} for all. */
	private final @Nullable String service;

	/** The revision that the reader has, if it has one. */
	private final @Nullable String lastEventId;

	/** The services that were sent before the stream was complete. */
	private final Set<String> sent = ConcurrentHashMap.newKeySet();

	private volatile boolean complete;

	/**
	 * An import of 0.1.0-preview.3 takes any heartbeat that is not stale for the end of
	 * the snapshots.
	 */
	@Override
	public boolean beginsWithHeartbeat() {
		return this.service != null;
	}

	@Override
	public Runnable subscribe(Consumer<StreamEvent> events) {
		AtomicBoolean first = new AtomicBoolean(true);
		ServiceListener listener = (event) -> {
			// A reader that has this list already needs no snapshot of it.
			if (!first.getAndSet(false) || !event.revision().equals(this.lastEventId)) {
				events.accept(toStreamEvent(event));
			}
			if (!this.complete) {
				this.sent.add(event.service());
			}
		};
		Subscription subscription = (this.service != null) ? this.directory.subscribe(this.service, listener)
				: this.directory.subscribe(listener);
		if (!beginsWithHeartbeat()) {
			events.accept(heartbeat());
		}
		return subscription::close;
	}

	@Override
	public StreamEvent heartbeat() {
		boolean stale = this.directory.stale();
		boolean all = this.service == null;
		// The directory may still load, or deliver the snapshots on another thread.
		if (all && !this.complete && this.directory.loaded() && !stale) {
			this.complete = this.directory.services()
				.services()
				.stream()
				.allMatch((each) -> this.sent.contains(each.name()));
		}
		HeartbeatView view = new HeartbeatView(stale || (all && !this.complete), this.directory.age().toMillis(),
				all ? this.complete : null);
		return new StreamEvent("heartbeat", null, () -> view);
	}

	private StreamEvent toStreamEvent(ServiceEvent event) {
		if (event instanceof ServiceEvent.Snapshot snapshot) {
			return new StreamEvent("snapshot", event.revision(), () -> this.views.of(snapshot.list()));
		}
		if (event instanceof ServiceEvent.Added added) {
			return toStreamEvent("added", event, added.instance());
		}
		if (event instanceof ServiceEvent.Updated updated) {
			return toStreamEvent("updated", event, updated.after());
		}
		return toStreamEvent("removed", event, ((ServiceEvent.Removed) event).instance());
	}

	private static StreamEvent toStreamEvent(String name, ServiceEvent event, Instance instance) {
		return new StreamEvent(name, event.revision(), () -> InstanceView.of(instance));
	}

}
