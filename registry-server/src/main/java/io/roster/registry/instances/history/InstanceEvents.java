package io.roster.registry.instances.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Snapshot;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceParser;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.InstanceVersion;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.registry.instances.history.HistoryEvent.Cause;
import io.roster.registry.instances.history.HistoryEvent.Change;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.shared.ZnodeRoots;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the registered instances, and derives history events from the changes of their
 * znodes. Confined to the history thread.
 */
@RequiredArgsConstructor
final class InstanceEvents {

	private final InstanceParser instanceParser;

	/**
	 * Tests whether the record of an HTTP registration still exists, given the
	 * registration id and the czxid.
	 */
	private final BiPredicate<String, Long> hasRecord;

	private final Map<String, KnownInstance> knownInstances = new HashMap<>();

	private final Map<String, List<KnownInstance>> instancesByEndpoint = new HashMap<>();

	private final Map<Long, Integer> instancesPerSession = new HashMap<>();

	/**
	 * Returns the instances that are registered according to the events processed so far,
	 * in the form in which they are stored.
	 */
	Collection<KnownInstance> getKnownInstances() {
		return this.knownInstances.values().stream().map(KnownInstance::forStorage).toList();
	}

	/**
	 * Forgets all instances and session counts, without reporting any departures.
	 */
	void clear() {
		this.knownInstances.clear();
		this.instancesByEndpoint.clear();
		this.instancesPerSession.clear();
	}

	/**
	 * Adds an instance from the stored state, unless its path is already known. The state
	 * may date from a time when this replica was not watching.
	 */
	void restore(KnownInstance instance) {
		if (!this.knownInstances.containsKey(instance.path())) {
			put(instance);
		}
	}

	/**
	 * Applies a stored event to the known instances. A departure removes the instance if
	 * it has the same czxid. Any other event adds or replaces the instance, unless the
	 * known version is at least as recent.
	 */
	void replay(EventRecord eventRecord) {
		KnownInstance known = this.knownInstances.get(eventRecord.path());
		if (eventRecord.change() == Change.LEFT) {
			if (known != null && known.czxid() == eventRecord.czxid()) {
				remove(known);
			}
		}
		else if (known == null || known.mzxid() < eventRecord.zxid()) {
			long millis = eventRecord.at().toEpochMilli();
			String status = Objects.requireNonNullElse(eventRecord.status(), InstanceStatus.UP.name());
			put(new KnownInstance(eventRecord.path(), eventRecord.czxid(), eventRecord.zxid(), millis, millis,
					eventRecord.service(), status, 0, "", eventRecord.address(), eventRecord.port()));
		}
	}

	/**
	 * Applies a mirror event to the known instances. After a full synchronization, the
	 * instances that are missing from the snapshot leave with the cause {@code UNSEEN}.
	 * @param root the root path of the mirror
	 * @param event the mirror event
	 * @param now the current wall-clock time
	 * @return the resulting joins, updates and departures
	 */
	List<Observation> apply(String root, MirrorEvent event, Instant now) {
		List<Observation> observations = new ArrayList<>();
		if (event instanceof MirrorEvent.Synced synced) {
			removeMissing(root, synced.snapshot(), now, observations);
		}
		for (NodeChange change : event.changes()) {
			if (!(change instanceof NodeChange.Deleted deleted)) {
				onCreatedOrUpdated(change.node(), now, observations);
			}
			else if (event instanceof MirrorEvent.Changed) {
				onDeleted(deleted, now, observations);
			}
		}
		return observations;
	}

	private void removeMissing(String root, Snapshot snapshot, Instant now, List<Observation> observations) {
		List<KnownInstance> gone = this.knownInstances.values()
			.stream()
			.filter((known) -> ZnodeRoots.isBelow(known.path(), root))
			.filter((known) -> snapshot.node(known.path()).filter((node) -> node.czxid() == known.czxid()).isEmpty())
			.toList();
		gone.forEach((known) -> observations.add(removeUnseen(known, now)));
	}

	private void onCreatedOrUpdated(Node node, Instant now, List<Observation> observations) {
		KnownInstance after = parseInstance(node);
		if (after == null) {
			return;
		}
		KnownInstance before = this.knownInstances.get(node.path());
		if (before != null && before.czxid() != after.czxid()) {
			observations.add(removeUnseen(before, now));
			before = null;
		}
		put(after);
		if (before == null) {
			observations.add(after.toObservation(after.czxid(), after.ctime(), Change.JOINED, Cause.REGISTERED));
		}
		else if (before.mzxid() < after.mzxid()) {
			observations.add(after.toObservation(after.mzxid(), after.mtime(), Change.UPDATED, Cause.CHANGED));
		}
	}

	/**
	 * The cause {@code EXPIRED} is provisional until {@link #determineCause} is called.
	 */
	private void onDeleted(NodeChange.Deleted deleted, Instant now, List<Observation> observations) {
		KnownInstance known = this.knownInstances.get(deleted.node().path());
		if (known == null || known.czxid() != deleted.node().czxid()) {
			return;
		}
		remove(known);
		EventRecord left = known.toEventRecord(deleted.zxid(), now, Change.LEFT, Cause.EXPIRED);
		if (deleted.zxid() == Node.UNKNOWN) {
			left = left.withCause(Cause.UNSEEN);
		}
		else if (deleted.finalWrite()) {
			left = left.withCause(Cause.CLOSED);
		}
		else if (InstanceStatus.DRAINING.name().equals(known.status())) {
			left = left.withCause(Cause.CLOSED).asPossibleStop();
		}
		else if (!announcesStops(deleted.node())) {
			left = left.asPossibleStop();
		}
		observations.add(new Observation(left, known));
	}

	private static boolean announcesStops(Node instance) {
		byte[] data = instance.data();
		return data != null && InstanceFormat.isWrittenByRoster(data);
	}

	/**
	 * Determines why an instance left without a deregistration marker. Returns
	 * {@code EXPIRED} for an ephemeral instance whose session owns no other instance, and
	 * for a persistent one that was registered over HTTP and whose record is gone.
	 * Returns {@code REMOVED} otherwise. Called a second after the departure.
	 * @see Cause
	 */
	Cause determineCause(KnownInstance gone) {
		if (gone.session() != 0) {
			boolean sessionAlive = this.instancesPerSession.containsKey(gone.session());
			return sessionAlive ? Cause.REMOVED : Cause.EXPIRED;
		}
		if (!RegistrationKey.isOverHttp(gone.registrationId())) {
			return Cause.REMOVED;
		}
		boolean recordExists = this.hasRecord.test(gone.registrationId(), gone.czxid());
		return recordExists ? Cause.REMOVED : Cause.EXPIRED;
	}

	/**
	 * Moves a departure to just before the instance registered again, if it has. After an
	 * outage, the znode of the old session outlives the new registration, or is found
	 * missing only then. An observed departure moves only for the same registration, so
	 * that a client that follows the history does not miss the crash before a restart.
	 */
	EventRecord placeBeforeReturn(Observation observation) {
		EventRecord left = observation.eventRecord();
		KnownInstance gone = observation.departed();
		if (gone == null || gone.address() == null) {
			return left;
		}
		boolean isUnseen = left.zxid() == Node.UNKNOWN;
		List<KnownInstance> successors = this.instancesByEndpoint.getOrDefault(gone.endpoint(), List.of())
			.stream()
			.filter((other) -> other.czxid() > gone.mzxid())
			.filter((other) -> isUnseen || (other.czxid() < left.zxid() && other.isSameRegistration(gone)))
			.sorted(Comparator.comparingLong(KnownInstance::czxid))
			.toList();
		// A znode in the other layout alone may be the second znode of the old instance.
		if (successors.stream().noneMatch((other) -> other.folder().equals(gone.folder()))) {
			return left;
		}
		KnownInstance first = successors.getFirst();
		return left.withZxid(first.czxid()).withTime(Instant.ofEpochMilli(first.ctime() - 1));
	}

	private @Nullable KnownInstance parseInstance(Node node) {
		Stat stat = node.stat();
		if (stat == null) {
			return null;
		}
		InstanceVersion version = this.instanceParser.parseVersion(node);
		// Each orderly stop of Dubbo would be recorded as an expiry.
		if (version == null || version.isOfDubbo()) {
			return null;
		}
		Instance instance = version.instance();
		// Reserve copies only reflect whether local instances are available.
		if (instance.metadata().containsKey(ReserveFormat.CENTRE_KEY)) {
			return null;
		}
		byte[] data = node.data();
		String id = (data != null) ? InstanceFormat.registrationId(data).orElse("") : "";
		return new KnownInstance(instance.path(), node.czxid(), stat.getMzxid(), stat.getCtime(), stat.getMtime(),
				instance.name(), instance.status().name(), stat.getEphemeralOwner(), id, instance.address(),
				instance.port());
	}

	private void put(KnownInstance instance) {
		KnownInstance before = this.knownInstances.get(instance.path());
		if (before != null) {
			remove(before);
		}
		this.knownInstances.put(instance.path(), instance);
		this.instancesByEndpoint.computeIfAbsent(instance.endpoint(), (_) -> new ArrayList<>(1)).add(instance);
		adjustSessionCount(instance.session(), 1);
	}

	private Observation removeUnseen(KnownInstance known, Instant now) {
		remove(known);
		return new Observation(known.toEventRecord(Node.UNKNOWN, now, Change.LEFT, Cause.UNSEEN), known);
	}

	private void remove(KnownInstance instance) {
		this.knownInstances.remove(instance.path());
		this.instancesByEndpoint.computeIfPresent(instance.endpoint(), (_, instances) -> {
			instances.remove(instance);
			return instances.isEmpty() ? null : instances;
		});
		adjustSessionCount(instance.session(), -1);
	}

	private void adjustSessionCount(long session, int delta) {
		this.instancesPerSession.merge(session, delta, (old, change) -> {
			Integer sum = old + change;
			return (sum > 0) ? sum : null;
		});
	}

	/**
	 * The last known state of an instance.
	 *
	 * @param path the path of the instance's znode
	 * @param czxid the transaction that created the znode
	 * @param mzxid the transaction that last modified the znode
	 * @param ctime the creation time, in epoch milliseconds
	 * @param mtime the time of the last modification, in epoch milliseconds
	 * @param service the name of the service
	 * @param status the status of the instance
	 * @param session the session that owns the znode, or 0 if there is none
	 * @param registrationId the registration id in the znode, or empty if it is unknown
	 * @param address the address of the instance, if known
	 * @param port the port of the instance, if known
	 */
	record KnownInstance(String path, long czxid, long mzxid, long ctime, long mtime, String service, String status,
			long session, String registrationId, @Nullable String address, @Nullable Integer port) {

		/**
		 * Rejects a {@code null} path, service, status or registration id.
		 */
		KnownInstance {
			Objects.requireNonNull(path);
			Objects.requireNonNull(service);
			Objects.requireNonNull(status);
			Objects.requireNonNull(registrationId);
		}

		String endpoint() {
			return this.service + "/" + this.address + ":" + this.port;
		}

		String folder() {
			return this.path.substring(0, this.path.lastIndexOf('/'));
		}

		boolean isSameRegistration(KnownInstance other) {
			return !this.registrationId.isEmpty() && this.registrationId.equals(other.registrationId);
		}

		/**
		 * Omits the id of an ephemeral instance, because random ids do not compress.
		 */
		KnownInstance forStorage() {
			return new KnownInstance(this.path, this.czxid, this.mzxid, this.ctime, this.mtime, this.service,
					this.status, this.session, (this.session == 0) ? this.registrationId : "", this.address, this.port);
		}

		/**
		 * Creates an observation of this instance whose cause is final.
		 */
		Observation toObservation(long zxid, long millis, Change change, Cause cause) {
			return new Observation(toEventRecord(zxid, Instant.ofEpochMilli(millis), change, cause), null);
		}

		EventRecord toEventRecord(long zxid, Instant at, Change change, Cause cause) {
			return new EventRecord(zxid, at, this.path, this.czxid, this.service, change, cause, this.status,
					this.address, this.port, null, null);
		}

	}

	/**
	 * An observed event whose cause may still be provisional.
	 *
	 * @param eventRecord the event
	 * @param departed the last state of the instance if it has left, otherwise
	 * {@code null}
	 */
	record Observation(EventRecord eventRecord, @Nullable KnownInstance departed) {

		boolean isProvisional() {
			return this.eventRecord.cause() == Cause.EXPIRED;
		}

	}

}
