package io.roster.registry.instances.registration;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Subscription;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.shared.problem.Problem;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Read-only view of the protocol-specific fields and the health check results of
 * instances. {@link Registrations} writes this data, and this class reads it from the
 * local mirror of the records, which may lag behind ZooKeeper.
 * <p>
 * This class is thread-safe and non-blocking.
 */
@Component
public final class ClientStates implements AutoCloseable {

	private static final String EUREKA = "eureka";

	private final Mirror records;

	private final AtomicLong changeCount = new AtomicLong();

	/**
	 * Map from registration id to the sequence number of the registration's last change.
	 */
	private final Map<String, Long> versions = new ConcurrentHashMap<>();

	/** The inverse of {@link #versions}. */
	private final NavigableMap<Long, String> byVersion = new ConcurrentSkipListMap<>();

	private volatile boolean loaded;

	private final Subscription subscription;

	/**
	 * Subscribes to the mirror of the records to track their versions. This view counts
	 * as loaded after the first snapshot.
	 */
	ClientStates(@Qualifier(RegistrationConfiguration.RECORDS) Mirror records) {
		this.records = records;
		this.subscription = records.subscribe((event) -> {
			event.changes().forEach(this::recordChange);
			if (event instanceof MirrorEvent.Synced) {
				this.loaded = true;
			}
		});
	}

	/**
	 * The version is stored first, so that a reader that sees the new count also finds
	 * the version.
	 */
	private void recordChange(NodeChange change) {
		if (RegistrationRecord.isHeartbeat(change)) {
			return;
		}
		String id = change.node().name();
		Long previousVersion = this.versions.get(id);
		if (change instanceof NodeChange.Deleted) {
			this.versions.remove(id);
		}
		else {
			long version = this.changeCount.get() + 1;
			this.versions.put(id, version);
			this.byVersion.put(version, id);
		}
		if (previousVersion != null) {
			this.byVersion.remove(previousVersion);
		}
		this.changeCount.incrementAndGet();
	}

	/**
	 * Returns the registrations that were created or changed after the given change
	 * count, and that still exist.
	 * @param changeCount an earlier result of {@link #changeCount()}
	 * @return the ids of the registrations
	 */
	public List<String> changedSince(long changeCount) {
		return List.copyOf(this.byVersion.tailMap(changeCount, false).values());
	}

	/**
	 * Returns the number of record changes that this replica has seen, excluding
	 * heartbeats.
	 * @return a count that only increases
	 */
	public long changeCount() {
		return this.changeCount.get();
	}

	/**
	 * Returns the version of an instance's record, which lets callers detect a change of
	 * the {@link ClientState#fields} without parsing them.
	 * @param instance an instance from a directory
	 * @return a number that differs after each change, or 0 if the instance has no record
	 */
	public long version(Instance instance) {
		return this.versions.getOrDefault(String.valueOf(instance.registrationId()), 0L);
	}

	/**
	 * Returns whether the records have been loaded, so that the states are available.
	 * @return {@code false} until the records have been read for the first time
	 */
	public boolean loaded() {
		return this.loaded;
	}

	/**
	 * Returns the IP address that a client of Eureka has sent beside its host name.
	 * @param instance an instance from a directory
	 * @return the address, or {@code null} if the instance has no second address
	 */
	public @Nullable String ipAddress(Instance instance) {
		ClientState state = isOfEureka(instance) ? state(instance) : null;
		return (state != null) ? ipAddressIn(state.fields(), instance.address()) : null;
	}

	/**
	 * Returns whether the instance may have an {@link #ipAddress} in a record that the
	 * mirror does not have yet.
	 * @param instance an instance from a directory
	 * @return {@code true} if the caller should ask again once it has {@link #caughtUp()}
	 */
	public boolean isIpAddressPending(Instance instance) {
		return isOfEureka(instance) && !isRecorded(String.valueOf(instance.registrationId()), instance.czxid());
	}

	/**
	 * Returns whether a client of Eureka has registered the instance.
	 * @param instance an instance from a directory
	 * @return {@code true} if the instance may have an {@link #ipAddress}
	 */
	public static boolean isOfEureka(Instance instance) {
		return RegistrationKey.clientOf(instance.registrationId()).equals(EUREKA);
	}

	static @Nullable String ipAddressIn(JsonNode fields, @Nullable String address) {
		String ipAddress = fields.path("ipAddr").asString("");
		return (ipAddress.isEmpty() || ipAddress.equalsIgnoreCase(address)) ? null : ipAddress;
	}

	/**
	 * Returns a future that completes when the mirror has all changes that ZooKeeper has
	 * announced to this replica.
	 * @return the future
	 */
	public CompletableFuture<Void> caughtUp() {
		return this.records.caughtUp();
	}

	/**
	 * Returns the latest client state of an instance from the mirror, without a request
	 * to ZooKeeper.
	 * @param instance an instance from a directory
	 * @return the state, or {@code null} if the instance no longer exists, or has neither
	 * a client of another protocol nor checks
	 */
	public @Nullable ClientState state(Instance instance) {
		String id = instance.registrationId();
		if (id == null || !this.versions.containsKey(id)) {
			return null;
		}
		return this.records.snapshot().node(RegistrationRecord.path(id)).map(ClientStates::state).orElse(null);
	}

	/**
	 * Returns the client data in the record of an instance, or {@code null} if the mirror
	 * has none.
	 */
	public @Nullable ClientData clientData(Instance instance) {
		String id = instance.registrationId();
		if (id == null || !this.versions.containsKey(id)) {
			return null;
		}
		return this.records.snapshot()
			.node(RegistrationRecord.path(id))
			.map((node) -> RegistrationRecord.read(node.data()))
			.map(RegistrationRecord::client)
			.orElse(null);
	}

	/**
	 * Returns whether the mirror has the record of the given instance. A record that is
	 * newer than the instance does not count, because the client may have registered
	 * again under the same id.
	 * @param registrationId the registration id in the data of the instance
	 * @param czxid the id of the transaction that created the instance
	 * @return {@code true} if the record exists, is readable and is not marked as expired
	 */
	public boolean isRecorded(String registrationId, long czxid) {
		Node node = this.records.snapshot().node(RegistrationRecord.path(registrationId)).orElse(null);
		if (node == null || node.czxid() > czxid) {
			return false;
		}
		RegistrationRecord record = RegistrationRecord.read(node.data());
		if (record == null) {
			return false;
		}
		ClientData client = record.client();
		return client == null || !client.isAway();
	}

	/**
	 * Returns whether operators' edits of the instance must also be stored in its record.
	 * This is the case if a client of another protocol or a health check can overwrite
	 * the instance znode.
	 * @param instance an instance from a directory
	 * @return {@code false} if only the instance's own application rewrites the znode
	 * @throws ProblemException if the records have not been loaded yet
	 */
	public boolean keepsOperatorEdits(Instance instance) {
		Problem.requireLoaded(this.loaded, this.records::refusal);
		return state(instance) != null;
	}

	/**
	 * Subscribes to changes of client states, including the results of health checks and
	 * the heartbeats that write a record.
	 * @param listener the listener, which first receives all existing registrations, and
	 * then every change on ZooKeeper's event thread
	 * @return a handle that ends the subscription when it is closed
	 */
	public Subscription subscribe(Listener listener) {
		return this.records.subscribe((event) -> {
			for (NodeChange change : event.changes()) {
				listener.changed(change.node().name(), () -> stateAfter(change));
			}
			if (event instanceof MirrorEvent.Synced) {
				listener.loaded();
			}
		});
	}

	private static @Nullable ClientState stateAfter(NodeChange change) {
		if (change instanceof NodeChange.Deleted) {
			return null;
		}
		return state(change.node());
	}

	private static @Nullable ClientState state(Node node) {
		RegistrationRecord record = RegistrationRecord.read(node.data());
		if (record == null) {
			return null;
		}
		ClientData client = record.client();
		if (client == null || client.isAway()) {
			return null;
		}
		Stat stat = node.stat();
		long renewedAt = (stat != null) ? stat.getMtime() : 0;
		return new ClientState(client.fields(), client.checks(), client.override(), client.overrideText(),
				record.principal(), renewedAt);
	}

	/**
	 * Stops tracking changes, and leaves the mirror open.
	 */
	@Override
	public void close() {
		this.subscription.close();
	}

	/**
	 * The latest data that the client of an instance has submitted, together with the
	 * results of the health checks.
	 *
	 * @param fields the fields as they were registered
	 * @param checks the health checks of the instance
	 * @param override the status that overrides the client's own status, or {@code null}
	 * if there is none
	 * @param overrideText the name of the override in the client's protocol, or
	 * {@code null} for the default name
	 * @param principal the owner of the registration, or {@code null} if it has no owner
	 * @param renewedAt when the record was last written, in epoch milliseconds. Only one
	 * heartbeat in each third of the TTL writes the record
	 */
	public record ClientState(JsonNode fields, List<HealthCheck> checks, @Nullable InstanceStatus override,
			@Nullable String overrideText, @Nullable String principal, long renewedAt) {
	}

	/**
	 * Callback for changes of client states.
	 */
	@FunctionalInterface
	public interface Listener {

		/**
		 * Called when a registration may have changed.
		 * @param registrationId the id of the registration
		 * @param state parses the state on demand, which takes some time. Supplies
		 * {@code null} if the registration no longer exists, or has neither a client of
		 * another protocol nor checks
		 */
		void changed(String registrationId, Supplier<@Nullable ClientState> state);

		/**
		 * Called after all registrations have been reported: initially, and after each
		 * outage.
		 */
		default void loaded() {
		}

	}

}
