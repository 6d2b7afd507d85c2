package io.roster.registry.instances.registration;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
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
import io.roster.registry.instances.registration.RegistrationRecord.ClientData;
import io.roster.registry.shared.problem.Problem;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * What the clients of other protocols, and the checks, have said about their instances,
 * as far as this replica knows. {@link Registrations} writes it. Safe for use by many
 * threads; nothing in it blocks.
 */
@Component
public final class ClientStates implements AutoCloseable {

	private final Mirror records;

	private final AtomicLong changes = new AtomicLong();

	/** By registration, the number of its last change. */
	private final Map<String, Long> versions = new ConcurrentHashMap<>();

	/** The inverse of {@link #versions}. */
	private final NavigableMap<Long, String> byVersion = new ConcurrentSkipListMap<>();

	private volatile boolean loaded;

	private final Subscription subscription;

	ClientStates(@Qualifier(RegistrationConfiguration.RECORDS) Mirror records) {
		this.records = records;
		this.subscription = records.subscribe((event) -> {
			event.changes().forEach(this::count);
			if (event instanceof MirrorEvent.Synced) {
				this.loaded = true;
			}
		});
	}

	/** The version comes first: whoever sees the new count finds it. */
	private void count(NodeChange change) {
		if (RegistrationRecord.isHeartbeat(change)) {
			return;
		}
		String id = change.node().name();
		Long before = this.versions.get(id);
		if (change instanceof NodeChange.Deleted) {
			this.versions.remove(id);
		}
		else {
			long version = this.changes.get() + 1;
			this.versions.put(id, version);
			this.byVersion.put(version, id);
		}
		if (before != null) {
			this.byVersion.remove(before);
		}
		this.changes.incrementAndGet();
	}

	/**
	 * Returns the registrations that were created or changed, and still exist.
	 * @param changes an earlier result of {@link #changes()}
	 * @return the ids of the registrations
	 */
	public List<String> changedSince(long changes) {
		return List.copyOf(this.byVersion.tailMap(changes, false).values());
	}

	/**
	 * Counts the changes of all {@link #fields}, as far as this replica knows.
	 * @return a number that grows
	 */
	public long changes() {
		return this.changes.get();
	}

	/**
	 * Tells whether {@link #fields} are still the same, without reading them.
	 * @param instance an instance as a directory shows it
	 * @return another number after each change; 0 if the instance has no fields
	 */
	public long version(Instance instance) {
		return this.versions.getOrDefault(String.valueOf(instance.registrationId()), 0L);
	}

	/**
	 * Whether {@link #fields} are known here.
	 * @return {@code false} until the records have been read for the first time
	 */
	public boolean loaded() {
		return this.loaded;
	}

	/**
	 * What only clients of the same protocol see of an instance, as far as this replica
	 * knows. Nothing is asked for.
	 * @param instance an instance as a directory shows it
	 * @return the {@linkplain ClientRegistration#fields() fields} as they were
	 * registered, empty if the instance has only checks; {@code null} if the instance has
	 * neither a client of another protocol nor checks, or is gone
	 */
	public @Nullable JsonNode fields(Instance instance) {
		ClientState state = state(instance);
		return (state != null) ? state.fields() : null;
	}

	/**
	 * What the client of an instance has said last, as far as this replica knows. Nothing
	 * is asked for.
	 * @param instance an instance as a directory shows it
	 * @return the state; {@code null} where there are no {@link #fields}
	 */
	public @Nullable ClientState state(Instance instance) {
		String id = instance.registrationId();
		return (id == null || !this.versions.containsKey(id)) ? null
				: this.records.snapshot().node(RegistrationRecord.path(id)).map(ClientStates::state).orElse(null);
	}

	/**
	 * Whether a registration has its record, as far as this replica knows. A client may
	 * have registered again under the same id: that is another record.
	 * @param registrationId the id in the data of an instance
	 * @param czxid the transaction that made the instance
	 * @return whether the record stands
	 */
	public boolean isRecorded(String registrationId, long czxid) {
		return this.records.snapshot()
			.node(RegistrationRecord.path(registrationId))
			.filter((record) -> record.czxid() <= czxid)
			.map((record) -> RegistrationRecord.read(record.data()))
			.filter((record) -> record.client() == null || !record.client().isAway())
			.isPresent();
	}

	/**
	 * Whether the record of an instance keeps what operators say, because the client or
	 * the checks of the instance write its znode again.
	 * @param instance an instance as a directory shows it
	 * @return {@code false} for an instance that only its own application writes again
	 * @throws ProblemException if the records have not been read yet
	 */
	boolean keepsOperatorEdits(Instance instance) {
		Problem.requireLoaded(this.loaded, this.records::refusal);
		return fields(instance) != null;
	}

	/**
	 * Follows what clients say, and what their checks say.
	 * @param listener is told of every change on ZooKeeper's event thread, and of all
	 * registrations at the beginning
	 * @return ends the subscription when it is closed
	 */
	public Subscription subscribe(Listener listener) {
		return this.records.subscribe((event) -> {
			for (NodeChange change : event.changes()) {
				Node node = change.node();
				listener.changed(node.name(), () -> (change instanceof NodeChange.Deleted) ? null : state(node));
			}
			if (event instanceof MirrorEvent.Synced) {
				listener.loaded();
			}
		});
	}

	private static @Nullable ClientState state(Node node) {
		RegistrationRecord record = RegistrationRecord.read(node.data());
		ClientData client = (record != null) ? record.client() : null;
		Stat stat = node.stat();
		return (record != null && client != null && !client.isAway())
				? new ClientState(client.fields(), client.checks(), client.override(), client.overrideText(),
						record.principal(), (stat != null) ? stat.getMtime() : 0)
				: null;
	}

	@Override
	public void close() {
		this.subscription.close();
	}

	/**
	 * What the client of an instance has said last, and what the checks say.
	 *
	 * @param fields the {@linkplain ClientRegistration#fields() fields} as they were
	 * registered
	 * @param checks the checks of the instance
	 * @param override the status that somebody has set above the client's own;
	 * {@code null} for none
	 * @param overrideText the word of the client's protocol for this status, {@code null}
	 * for the usual one
	 * @param principal to whom the registration belongs; {@code null} for anybody
	 * @param renewedAt when the record was written last, in milliseconds. Of the
	 * heartbeats in a third of the TTL, one writes it
	 */
	public record ClientState(JsonNode fields, List<HealthCheck> checks, @Nullable InstanceStatus override,
			@Nullable String overrideText, @Nullable String principal, long renewedAt) {
	}

	/** Hears of registrations. */
	@FunctionalInterface
	public interface Listener {

		/**
		 * A registration may have changed.
		 * @param registrationId the registration
		 * @param state reads what its client and its checks say, which takes a moment;
		 * {@code null} if it is gone, or has neither a client of another protocol nor
		 * checks
		 */
		void changed(String registrationId, Supplier<@Nullable ClientState> state);

		/**
		 * The listener was told of all registrations: at the beginning, and after each
		 * outage.
		 */
		default void loaded() {
		}

	}

}
