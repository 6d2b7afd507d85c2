package io.roster.registry.console;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.roster.coordination.Subscription;
import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.directory.ServiceEvent;
import io.roster.discovery.directory.ServiceListener;
import io.roster.http.stream.StreamEvent;
import io.roster.registry.instances.model.InstanceView;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.shared.secrets.MetadataAccess;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Publishes the contents of the directory. A {@code services} event contains all
 * instances of all services, and an {@code instance} event reports one added, updated or
 * removed instance. A {@code state} event is sent when the directory becomes stale or is
 * up to date again.
 */
@Component
@RequiredArgsConstructor
class ServicesFeed {

	private final Directory directory;

	private final ClientStates clientStates;

	/** Subscribes as a {@link ConsoleFeed} does, for a caller with the given access. */
	Subscription subscribe(MetadataAccess access, Consumer<StreamEvent> events) {
		ForwardingListener listener = new ForwardingListener(access, events);
		listener.sendSnapshot();
		// Send another snapshot after loading, because the directory emits no event if
		// there are no services.
		CompletableFuture<Void> read = this.directory.readFromEnsemble().thenRun(listener::sendSnapshot);
		Subscription instances = this.directory.subscribe(listener);
		Subscription staleness = this.directory.subscribeToStaleness((_) -> events.accept(createStateEvent()));
		return () -> {
			staleness.close();
			instances.close();
			read.cancel(false);
		};
	}

	/**
	 * Creates a {@code state} event that reads the revision, staleness and age of the
	 * directory when it is sent.
	 */
	StreamEvent createStateEvent() {
		return new StreamEvent("state", null, () -> new StateView(this.directory.revision(), this.directory.stale(),
				this.directory.age().toMillis()));
	}

	private ServicesView createSnapshot(MetadataAccess access) {
		ServiceCatalog catalog = this.directory.services();
		return new ServicesView(catalog.loaded(), catalog.revision(), catalog.stale(), catalog.age().toMillis(),
				catalog.services()
					.stream()
					.map((entry) -> new ServicesView.Service(entry.name(),
							this.directory.instances(entry.name())
								.instances()
								.stream()
								.map((each) -> toView(each, access))
								.toList()))
					.toList());
	}

	private ConsoleInstance toView(Instance instance, MetadataAccess access) {
		return new ConsoleInstance(InstanceView.of(instance, access), this.clientStates.ipAddress(instance));
	}

	/**
	 * Forwards the directory's events to one subscriber.
	 */
	@RequiredArgsConstructor
	private final class ForwardingListener implements ServiceListener {

		private final MetadataAccess access;

		private final Consumer<StreamEvent> events;

		/**
		 * Whether a {@code services} event is queued whose data has not been computed
		 * yet.
		 */
		private final AtomicBoolean snapshotPending = new AtomicBoolean();

		/**
		 * Sends a {@code services} event with all instances, unless one is still pending.
		 * A burst of snapshots for many services thus results in a single event.
		 */
		void sendSnapshot() {
			if (this.snapshotPending.compareAndSet(false, true)) {
				this.events.accept(new StreamEvent("services", null, () -> {
					this.snapshotPending.set(false);
					return createSnapshot(this.access);
				}));
			}
		}

		@Override
		public void onEvent(ServiceEvent event) {
			switch (event) {
				case ServiceEvent.Added added -> {
					sendInstanceChange("added", event, added.instance());
					if (ServicesFeed.this.clientStates.isIpAddressPending(added.instance())) {
						var _ = ServicesFeed.this.clientStates.caughtUp().thenRun(() -> sendAgain(added));
					}
				}
				case ServiceEvent.Updated updated -> sendInstanceChange("updated", event, updated.after());
				case ServiceEvent.Removed removed -> sendInstanceChange("removed", event, removed.instance());
				case ServiceEvent.Snapshot _ -> sendSnapshot();
			}
		}

		private void sendInstanceChange(String change, ServiceEvent event, Instance instance) {
			this.events.accept(new StreamEvent("instance", null,
					() -> new InstanceChange(change, event.revision(), toView(instance, this.access))));
		}

		/** Sends the current state, because later events may already have been sent. */
		private void sendAgain(ServiceEvent.Added added) {
			Instance instance = added.instance();
			this.events.accept(new StreamEvent("instance", null, () -> {
				for (Instance current : ServicesFeed.this.directory.instances(instance.name()).instances()) {
					if (current.path().equals(instance.path())) {
						return new InstanceChange("updated", added.revision(), toView(current, this.access));
					}
				}
				return new InstanceChange("removed", added.revision(), toView(instance, this.access));
			}));
		}

	}

	/**
	 * The data of an {@code instance} event.
	 *
	 * @param change added, updated or removed
	 * @param revision the revision of the service's instance list
	 * @param instance the current state of the instance, or its last state if it was
	 * removed
	 */
	record InstanceChange(String change, String revision, ConsoleInstance instance) {
	}

	/**
	 * An instance, with what the console needs beyond the API's fields.
	 *
	 * @param view the fields of the API
	 * @param ipAddress the IP address that a client of Eureka has sent beside its host
	 * name
	 */
	record ConsoleInstance(@JsonUnwrapped InstanceView view,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String ipAddress) {
	}

	/**
	 * The data of a {@code services} event.
	 *
	 * @param loaded whether the directory has been read from the ensemble. Until then,
	 * there are no services
	 * @param revision the revision of the whole directory
	 * @param stale whether the data may be outdated because the ensemble is unreachable
	 * @param ageMs the time since the last contact with the ensemble, in milliseconds
	 * @param services the services that have instances, ordered by name
	 */
	record ServicesView(boolean loaded, String revision, boolean stale, long ageMs, List<Service> services) {

		record Service(String name, List<ConsoleInstance> instances) {
		}

	}

	/**
	 * The data of a state event, which describes how recent the directory is.
	 *
	 * @param revision the revision of the whole directory
	 * @param stale whether the data may be outdated because the ensemble is unreachable
	 * @param ageMs the time since the last contact with the ensemble, in milliseconds
	 */
	record StateView(String revision, boolean stale, long ageMs) {

	}

}
