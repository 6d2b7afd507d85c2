package io.roster.registry.instances.registration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Snapshot;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.InstanceFormat;
import io.roster.registry.instances.registration.RegistrationListener.Change;
import io.roster.registry.instances.registration.RegistrationShare.Size;
import io.roster.registry.shared.SetMap;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * All {@linkplain Registration registrations} as this replica knows them. Follows the
 * mirrors of the instances and of the records, keeps one {@link RegistrationRow} for each
 * registration, and reports each change to its {@linkplain RegistrationListener
 * listeners}. The package's description says what follows from the lag between the
 * mirrors.
 * <p>
 * The data of an instance names its record. Usually one instance does. There are more if
 * somebody has deleted the record alone, and the client has registered again.
 * <p>
 * Thread-safe. Events and new listeners take this object's lock; queries do not.
 */
@Slf4j
final class RegistrationTable implements AutoCloseable {

	/**
	 * Reading more registrations at one address would hold up ZooKeeper's event thread.
	 */
	private static final int MOST_AT_ONE_ADDRESS = 16;

	private final Mirror instances;

	private final Mirror records;

	private final Supplier<Znodes> znodes;

	private final RegistrationLayout layout;

	private final List<RegistrationListener> listeners = new CopyOnWriteArrayList<>();

	private final List<Subscription> subscriptions;

	/** By the path of the record. */
	private final Map<String, RegistrationRow> rows = new ConcurrentHashMap<>();

	/** The keys of the rows by their address. Guarded by itself. */
	private final SetMap<ServiceAddress, String> byAddress = new SetMap<>();

	private final AtomicLong instanceListBytes = new AtomicLong();

	private boolean recordsInSync;

	/** The newest transaction whose instances are known here. */
	private volatile long newest;

	/**
	 * Follows two mirrors.
	 * @param instances a mirror with data of the sequential layout; stays open
	 * @param records a mirror with data of {@value RegistrationRecord#ROOT}; stays open
	 * @param znodes gives the znodes that both mirrors are in step with
	 */
	RegistrationTable(Mirror instances, Mirror records, Supplier<Znodes> znodes) {
		this.instances = instances;
		this.records = records;
		this.znodes = znodes;
		this.layout = new RegistrationLayout(instances.root(), instances.access());
		this.subscriptions = List.of(instances.subscribe(this::onInstances), records.subscribe(this::onRecords));
	}

	Mirror instances() {
		return this.instances;
	}

	Mirror records() {
		return this.records;
	}

	RegistrationLayout layout() {
		return this.layout;
	}

	/** For one task. */
	Znodes znodes() {
		return this.znodes.get();
	}

	/** Adds a listener, which gets the current rows before this method returns. */
	synchronized Subscription subscribe(RegistrationListener listener) {
		List<Change> all = new ArrayList<>();
		this.rows.forEach((path, row) -> all.add(new Change(path, RegistrationRow.ABSENT, row, null)));
		this.listeners.add(listener);
		listener.synced(all);
		if (this.recordsInSync) {
			listener.recordsSynced(this.records.snapshot().children(RegistrationRecord.ROOT));
		}
		return () -> this.listeners.remove(listener);
	}

	private synchronized void onInstances(MirrorEvent event) {
		List<Change> changes = new ArrayList<>();
		for (NodeChange change : event.changes()) {
			countName(change);
			if (!RegistrationRecord.isHeartbeat(change)) {
				changes.addAll(applyInstance(change));
			}
		}
		if (event instanceof MirrorEvent.Synced) {
			changes.addAll(reassignInstances(event.snapshot()));
		}
		this.newest = newestAfter(event);
		publish(event, changes);
	}

	/**
	 * Corrects the rows from a snapshot. After a loss of data, another instance may have
	 * the same path and the same zxid, and the mirror reports no change for it.
	 */
	private List<Change> reassignInstances(Snapshot snapshot) {
		Map<String, List<String>> byRecord = new HashMap<>();
		this.rows.keySet().forEach((recordPath) -> byRecord.put(recordPath, new ArrayList<>()));
		for (Node node : snapshot.children(this.instances.root())) {
			String recordPath = recordPath(node);
			if (recordPath != null) {
				byRecord.computeIfAbsent(recordPath, (key) -> new ArrayList<>()).add(node.path());
			}
		}
		List<Change> changes = new ArrayList<>();
		byRecord.forEach((recordPath, paths) -> {
			if (!Set.copyOf(paths).equals(Set.copyOf(instancePaths(recordPath)))) {
				changes.add(store(recordPath, paths, join(recordPath, recordNode(recordPath), paths), null));
			}
		});
		return changes;
	}

	private long newestAfter(MirrorEvent event) {
		if (event instanceof MirrorEvent.Synced) {
			return event.snapshot().revision();
		}
		if (event instanceof MirrorEvent.Changed changed) {
			if (changed.change() instanceof NodeChange.Created created) {
				return created.node().czxid();
			}
			if (changed.change() instanceof NodeChange.Deleted deleted) {
				return Math.max(this.newest, deleted.zxid());
			}
		}
		return this.newest;
	}

	private void countName(NodeChange change) {
		String path = change.node().path();
		if (!(change instanceof NodeChange.Updated) && !path.startsWith(RegistrationRecord.ROOT)) {
			int bytes = Size.ofName(path);
			this.instanceListBytes.addAndGet((change instanceof NodeChange.Deleted) ? -bytes : bytes);
		}
	}

	/** Changes two rows if the new data of the instance names another record. */
	private List<Change> applyInstance(NodeChange change) {
		List<Change> changes = new ArrayList<>();
		String recordPath = recordPath(change.node());
		if (change instanceof NodeChange.Updated updated) {
			String former = recordPath(updated.before());
			if (former != null && !former.equals(recordPath)) {
				changes.add(applyInstance(change, former, false));
			}
		}
		if (recordPath != null) {
			changes.add(applyInstance(change, recordPath, !(change instanceof NodeChange.Deleted)));
		}
		return changes;
	}

	private Change applyInstance(NodeChange change, String recordPath, boolean belongsToRecord) {
		List<String> paths = new ArrayList<>(instancePaths(recordPath));
		paths.remove(change.node().path());
		if (belongsToRecord) {
			paths.add(change.node().path());
		}
		return store(recordPath, paths, join(recordPath, recordNode(recordPath), paths), change);
	}

	private synchronized void onRecords(MirrorEvent event) {
		List<Change> changes = new ArrayList<>();
		for (NodeChange change : event.changes()) {
			String path = change.node().path();
			if (!RegistrationRecord.isPath(path)) {
				continue;
			}
			Registration found = null;
			if (!RegistrationRecord.isHeartbeat(change)) {
				found = mirrored(path);
				changes.add(store(path, instancePaths(path), found, change));
			}
			if (event instanceof MirrorEvent.Changed) {
				publishRecord(change, found);
			}
		}
		publish(event, changes);
		if (event instanceof MirrorEvent.Synced) {
			this.recordsInSync = true;
			Collection<Node> all = event.snapshot().children(RegistrationRecord.ROOT);
			tell((listener) -> listener.recordsSynced(all));
		}
		else if (event instanceof MirrorEvent.Disconnected) {
			this.recordsInSync = false;
			tell(RegistrationListener::recordsDisconnected);
		}
	}

	/** Replaces a row in one step, so that no query misses an instance that stays. */
	private Change store(String recordPath, List<String> instancePaths, Registration found,
			@Nullable NodeChange cause) {
		RegistrationRow before = this.rows.getOrDefault(recordPath, RegistrationRow.ABSENT);
		RegistrationRow after = before.next(instancePaths, found);
		if (after.equals(RegistrationRow.ABSENT)) {
			this.rows.remove(recordPath);
		}
		else {
			this.rows.put(recordPath, after);
		}
		synchronized (this.byAddress) {
			if (before.address() != null) {
				this.byAddress.remove(before.address(), recordPath);
			}
			if (after.address() != null) {
				this.byAddress.add(after.address(), recordPath);
			}
		}
		return new Change(recordPath, before, after, cause);
	}

	private void publish(MirrorEvent event, List<Change> changes) {
		if (event instanceof MirrorEvent.Synced) {
			tell((listener) -> listener.synced(changes));
		}
		else {
			tell((listener) -> changes.forEach(listener::changed));
		}
	}

	private void publishRecord(NodeChange change, @Nullable Registration parsed) {
		Node node = change.node();
		if (change instanceof NodeChange.Deleted) {
			tell((listener) -> listener.recordDeleted(node.path()));
		}
		else if (parsed != null && node.equals(parsed.recordNode())) {
			tell((listener) -> listener.recordWritten(node, parsed::record));
		}
		else {
			// A heartbeat, or the snapshot already has a later write.
			tell((listener) -> listener.recordWritten(node, () -> RegistrationRecord.read(node.data())));
		}
	}

	private void tell(Consumer<RegistrationListener> call) {
		for (RegistrationListener listener : this.listeners) {
			try {
				call.accept(listener);
			}
			catch (RuntimeException ex) {
				log.error("The listener {} failed on a change of the registrations", listener, ex);
			}
		}
	}

	/**
	 * Where the record of a registration stands.
	 * @param node the znode of an instance, or the record itself
	 * @return the path; {@code null} if the znode belongs to no registration over HTTP
	 */
	static @Nullable String recordPath(Node node) {
		if (RegistrationRecord.isPath(node.path())) {
			return node.path();
		}
		Stat stat = node.stat();
		byte[] data = node.data();
		if (stat == null || data == null || stat.getEphemeralOwner() != 0) {
			return null;
		}
		return InstanceFormat.registrationId(data)
			.filter(RegistrationKey::isOverHttp)
			.map(RegistrationRecord::path)
			.orElse(null);
	}

	/**
	 * Whether the mirror has caught up with a transaction. It reads the data of a new
	 * instance before it shows it, and so is some answers behind the ensemble.
	 * @param czxid the transaction that created a record
	 * @return whether its instance is known here, if it stands
	 */
	boolean isCaughtUp(long czxid) {
		return czxid <= this.newest;
	}

	/**
	 * Waits until this replica shows all that the ensemble has answered: a client may
	 * read what it has written, change that and write it back.
	 */
	CompletableFuture<Void> caughtUp() {
		return CompletableFuture.allOf(this.instances.caughtUp(), this.records.caughtUp());
	}

	/** How many instances are registered over HTTP, as far as this replica knows. */
	int size() {
		return (int) this.rows.values().stream().filter((row) -> !row.instancePaths().isEmpty()).count();
	}

	/** Returns the bytes of the names of all instances, also of those with a session. */
	long instanceListBytes() {
		return this.instanceListBytes.get();
	}

	/** Returns the keys of all registrations of which at least one znode shows. */
	List<String> recordPaths() {
		return List.copyOf(this.rows.keySet());
	}

	List<String> instancePaths(String recordPath) {
		return this.rows.getOrDefault(recordPath, RegistrationRow.ABSENT).instancePaths();
	}

	private @Nullable Node recordNode(String recordPath) {
		return this.records.snapshot().node(recordPath).orElse(null);
	}

	/** A registration as this replica knows it. */
	Registration mirrored(String recordPath) {
		return withRecord(recordPath, recordNode(recordPath));
	}

	/**
	 * The newest registrations at an address as this replica knows them, newest first.
	 */
	List<Registration> at(@Nullable ServiceAddress address) {
		Snapshot snapshot = this.records.snapshot();
		List<String> paths;
		synchronized (this.byAddress) {
			paths = (address != null) ? this.byAddress.get(address).toList() : List.of();
		}
		return paths.stream()
			.flatMap((path) -> snapshot.node(path).stream())
			.sorted(Comparator.comparingLong(Node::czxid).reversed())
			.limit(MOST_AT_ONE_ADDRESS)
			.map((record) -> withRecord(record.path(), record))
			.toList();
	}

	/** A registration with a record that was just read. */
	Registration withRecord(String recordPath, @Nullable Node record) {
		return join(recordPath, record, instancePaths(recordPath));
	}

	private Registration join(String recordPath, @Nullable Node record, List<String> instancePaths) {
		Snapshot snapshot = this.instances.snapshot();
		List<Node> known = instancePaths.stream().flatMap((path) -> snapshot.node(path).stream()).toList();
		return Registration.ofRecord(this.layout, known, recordPath, record);
	}

	@Override
	public void close() {
		this.subscriptions.forEach(Subscription::close);
	}

}
