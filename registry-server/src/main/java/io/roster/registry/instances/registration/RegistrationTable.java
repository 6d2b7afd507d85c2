package io.roster.registry.instances.registration;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Snapshot;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.InstanceFormat;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The znodes of all {@linkplain Registration registrations}: the instances, among those
 * that others register, and the records below {@value RegistrationRecord#ROOT}. Knows
 * which instance belongs to which record: the data of the instance names the record.
 * Usually one instance does. Somebody may have deleted the record alone, and the client
 * have registered again.
 * <p>
 * Safe for use by many threads; nothing in it blocks.
 */
final class RegistrationTable implements AutoCloseable {

	/**
	 * Reading more registrations at one address would hold up ZooKeeper's event thread.
	 */
	private static final int MOST_AT_ONE_ADDRESS = 16;

	private final Mirror instances;

	private final Mirror records;

	private final Supplier<Znodes> znodes;

	private final RegistrationLayout layout;

	private final RegistrationAddresses addresses = new RegistrationAddresses(this::mirrored);

	private final List<Subscription> subscriptions;

	/** By record, the paths of its instances. */
	private volatile Map<String, List<String>> paths = new ConcurrentHashMap<>();

	/** The newest transaction whose instances are known here. */
	private volatile long newest;

	/**
	 * Reads and writes below the roots of two mirrors.
	 * @param instances a mirror with data of the sequential layout; stays open
	 * @param records a mirror with data of {@value RegistrationRecord#ROOT}; stays open
	 * @param znodes gives the znodes that both mirrors are in step with
	 */
	RegistrationTable(Mirror instances, Mirror records, Supplier<Znodes> znodes) {
		this.instances = instances;
		this.records = records;
		this.znodes = znodes;
		this.layout = new RegistrationLayout(instances.root(), instances.access());
		this.subscriptions = List.of(instances.subscribe(this::take), instances.subscribe(this.addresses::take),
				records.subscribe(this.addresses::take));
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

	private void take(MirrorEvent event) {
		if (event instanceof MirrorEvent.Synced synced) {
			Map<String, List<String>> all = new ConcurrentHashMap<>();
			synced.snapshot().children(this.instances.root()).forEach((node) -> put(all, node));
			this.paths = all;
			this.newest = synced.snapshot().revision();
		}
		else if (event instanceof MirrorEvent.Changed changed) {
			if (changed.change() instanceof NodeChange.Created created) {
				put(this.paths, created.node());
				this.newest = created.node().czxid();
			}
			else if (changed.change() instanceof NodeChange.Updated updated) {
				// Other threads must not miss an instance that stays.
				if (!Objects.equals(recordPath(updated.before()), recordPath(updated.after()))) {
					remove(this.paths, updated.before());
					put(this.paths, updated.after());
				}
			}
			else if (changed.change() instanceof NodeChange.Deleted deleted) {
				remove(this.paths, deleted.node());
				this.newest = Math.max(this.newest, deleted.zxid());
			}
		}
	}

	private static void put(Map<String, List<String>> paths, Node node) {
		String record = recordPath(node);
		if (record != null) {
			paths.merge(record, List.of(node.path()),
					(known, added) -> Stream.concat(known.stream(), added.stream()).toList());
		}
	}

	private static void remove(Map<String, List<String>> paths, Node node) {
		String record = recordPath(node);
		if (record != null) {
			paths.computeIfPresent(record, (key, known) -> {
				List<String> rest = known.stream().filter((path) -> !path.equals(node.path())).toList();
				return rest.isEmpty() ? null : rest;
			});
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
		return this.paths.size();
	}

	/** The records that have an instance. */
	Set<String> recordsWithInstance() {
		return this.paths.keySet();
	}

	List<String> instancePaths(String recordPath) {
		return this.paths.getOrDefault(recordPath, List.of());
	}

	/** A registration as this replica knows it. */
	Registration mirrored(String recordPath) {
		return withRecord(recordPath, this.records.snapshot().node(recordPath).orElse(null));
	}

	/**
	 * The newest registrations at an address as this replica knows them, newest first.
	 */
	List<Registration> at(@Nullable ServiceAddress address) {
		Snapshot snapshot = this.records.snapshot();
		return ((address != null) ? this.addresses.at(address) : List.<String>of()).stream()
			.flatMap((path) -> snapshot.node(path).stream())
			.sorted(Comparator.comparingLong(Node::czxid).reversed())
			.limit(MOST_AT_ONE_ADDRESS)
			.map((record) -> withRecord(record.path(), record))
			.toList();
	}

	/** A registration with a record that was just read. */
	Registration withRecord(String recordPath, @Nullable Node record) {
		Snapshot snapshot = this.instances.snapshot();
		List<Node> known = instancePaths(recordPath).stream().flatMap((path) -> snapshot.node(path).stream()).toList();
		return Registration.ofRecord(this.layout, known, recordPath, record);
	}

	@Override
	public void close() {
		this.subscriptions.forEach(Subscription::close);
	}

}
