package io.roster.registry.config;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.config.ConfigZnodes;
import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Znodes;
import io.roster.neighbours.OtherProducts;
import io.roster.registry.access.acl.AclProperties;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.changes.Reversal;
import io.roster.registry.shared.problem.Problem;
import jakarta.annotation.PreDestroy;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.stereotype.Component;

/**
 * An in-memory mirror of the configuration that is stored in ZooKeeper: the current
 * values, and the history records of their versions.
 */
@Slf4j
@Component
public class ConfigTree {

	public static final String HISTORY_ROOT = ZnodeRoots.CONFIG_HISTORY;

	private final JsonMapper json;

	private final Mirror values;

	private final Mirror records;

	private final boolean isOwnEnsemble;

	/**
	 * Starts to mirror the values and the history records.
	 */
	ConfigTree(Coordination coordination, ZnodeRoots roots, AclProperties acl, JsonMapper json) {
		this.isOwnEnsemble = acl.ownEnsemble();
		this.json = json;
		this.values = coordination.mirror(roots.config(), MirrorOptions.withData());
		this.records = coordination.mirror(HISTORY_ROOT, MirrorOptions.withData());
	}

	/**
	 * Registers a listener for changes of the configuration, including those that other
	 * programs make. The existing configuration is reported as a change only if it has
	 * not been loaded yet.
	 * @param listener receives the name of each application whose properties have
	 * changed, once per transaction. It runs on ZooKeeper's event thread and must not
	 * block
	 * @return a subscription that removes the listener when closed
	 */
	public Subscription onChange(Consumer<String> listener) {
		// A loaded mirror first delivers its current content, which is not a change.
		AtomicBoolean skipInitialEvent = new AtomicBoolean(this.values.snapshot().loaded());
		AtomicLong revision = new AtomicLong();
		Set<String> notifiedApplications = ConcurrentHashMap.newKeySet();
		return this.values.subscribe((event) -> {
			if (revision.getAndSet(event.snapshot().revision()) != event.snapshot().revision()) {
				notifiedApplications.clear();
			}
			if (skipInitialEvent.getAndSet(false)) {
				return;
			}
			String prefix = root() + "/";
			OwnValues own = withoutKafka(event.snapshot());
			for (var change : event.changes()) {
				String path = change.node().path();
				if (path.startsWith(prefix)) {
					String application = path.substring(prefix.length()).split("/", -1)[0];
					if (!own.belongsToKafka(pathOf(application)) && notifiedApplications.add(application)) {
						listener.accept(application);
					}
				}
			}
		});
	}

	/**
	 * Returns the path of the znode below which the values are stored.
	 */
	public String root() {
		return this.values.root();
	}

	/**
	 * Returns a future that completes once the mirrors include all earlier writes of any
	 * replica. A sync makes the connected ZooKeeper member catch up, and that member
	 * delivers its watch events before any later reply on the same handle. If the sync
	 * fails, so does the future, and the mirrors keep their last known content.
	 */
	public CompletableFuture<Void> catchUp() {
		return Znodes.inStepWith(this.values, this.records).sync().thenCompose((synced) -> {
			synced.requireSuccess();
			return CompletableFuture.allOf(this.values.caughtUp(), this.records.caughtUp());
		});
	}

	/**
	 * Returns the znodes of an application's properties, by property name. Throws an
	 * exception if the mirrors have not been loaded yet.
	 */
	SortedMap<String, PropertyNodes> getProperties(String application) {
		return PropertyNodes.findBelow(requireLoadedValues(), pathOf(application));
	}

	/**
	 * Returns the versions of a property, newest first. Throws a "no such property"
	 * problem if there are none, and another exception if the mirrors have not been
	 * loaded yet.
	 * @param isBehind whether catching up has failed. The view is marked as stale in that
	 * case, and also if the mirrored values are stale
	 */
	VersionsView versions(PropertyKey key, boolean isBehind) {
		List<PropertyVersion> versions = versions(key, getProperties(key.application()).get(key.key()));
		if (versions.isEmpty()) {
			throw Problem.NO_SUCH_PROPERTY.exception(key + " is not there.");
		}
		return new VersionsView(key.application(), key.key(), isBehind || this.values.stale(), versions);
	}

	private List<PropertyVersion> versions(PropertyKey key, @Nullable PropertyNodes nodes) {
		List<PropertyVersion> versions = new ArrayList<>(getRecordedVersions(key));
		if (nodes != null) {
			PropertyVersion current = toCurrentVersion(nodes, versions);
			versions.removeIf((version) -> version.version().equals(current.version()));
			versions.add(current);
		}
		versions
			.sort(Comparator.comparingLong((PropertyVersion version) -> Long.parseLong(version.version())).reversed());
		return List.copyOf(versions);
	}

	/**
	 * Returns the changes of all properties after the given time, as far as their
	 * versions are retained. Makes no request to ZooKeeper.
	 * @param since the start of the period, exclusive
	 * @param isWanted selects the applications by name
	 * @return the changes in no particular order, or an empty list if the mirrors are not
	 * loaded yet
	 */
	public List<ConfigChange> changesSince(Instant since, Predicate<String> isWanted) {
		Map<PropertyKey, PropertyNodes> all = new HashMap<>();
		Set<PropertyKey> changed = new HashSet<>();
		Snapshot valueSnapshot = values();
		for (Node application : valueSnapshot.children(root())) {
			if (!isWanted.test(application.name())) {
				continue;
			}
			PropertyNodes.findBelow(valueSnapshot, application.path()).forEach((key, nodes) -> {
				PropertyKey property = new PropertyKey(application.name(), key);
				all.put(property, nodes);
				if (isModifiedAfter(since, nodes.node())) {
					changed.add(property);
				}
			});
		}
		Snapshot historySnapshot = this.records.snapshot();
		for (Node application : historySnapshot.children(HISTORY_ROOT)) {
			if (!isWanted.test(application.name())) {
				continue;
			}
			for (Node key : historySnapshot.children(application.path())) {
				if (historySnapshot.children(key.path())
					.stream()
					.anyMatch((version) -> isModifiedAfter(since, version))) {
					changed.add(new PropertyKey(application.name(), ConfigZnodes.keyOf(key.name())));
				}
			}
		}
		List<ConfigChange> changes = new ArrayList<>();
		if (valueSnapshot.loaded() && historySnapshot.loaded()) {
			changed.forEach((key) -> addChanges(key, versions(key, all.get(key)), since, changes));
		}
		return changes;
	}

	/** Expects the versions newest first. */
	private static void addChanges(PropertyKey key, List<PropertyVersion> versions, Instant since,
			List<ConfigChange> changes) {
		for (int i = 0; i < versions.size() && versions.get(i).at().isAfter(since); i++) {
			PropertyVersion version = versions.get(i);
			boolean hasPrevious = i + 1 < versions.size();
			String previousValue = hasPrevious ? versions.get(i + 1).value() : null;
			changes.add(new ConfigChange(key.application(), key.key(), previousValue, version.value(), version.by(),
					version.reason(), version.at()));
		}
	}

	private static boolean isModifiedAfter(Instant since, Node node) {
		return PropertyNodes.stat(node).getMtime() > since.toEpochMilli();
	}

	/**
	 * Returns the path of the znode that contains the properties of an application.
	 */
	public String pathOf(String application) {
		return root() + "/" + application;
	}

	/**
	 * Returns whether the given version of a property has a history record.
	 */
	boolean isRecorded(PropertyKey key, String version) {
		return getRecordedVersions(key).stream().anyMatch((each) -> each.version().equals(version));
	}

	/**
	 * Returns the keys of an application's properties that have a history, including
	 * deleted properties.
	 */
	Stream<PropertyKey> recordedKeys(String application) {
		return records().children(HISTORY_ROOT + "/" + application)
			.stream()
			.map((node) -> new PropertyKey(application, ConfigZnodes.keyOf(node.name())));
	}

	/**
	 * Returns the newest recorded version of a property, or {@code null} if there is
	 * none.
	 */
	@Nullable PropertyVersion lastRecorded(PropertyKey key) {
		List<PropertyVersion> versions = getRecordedVersions(key);
		return versions.isEmpty() ? null : versions.get(versions.size() - 1);
	}

	/**
	 * Returns whether the mirrored values may be out of date.
	 */
	public boolean isStale() {
		return this.values.stale();
	}

	/**
	 * Returns the time since the last contact with the ensemble, in milliseconds.
	 */
	long ageMillis() {
		return this.values.age().toMillis();
	}

	/**
	 * Returns a snapshot of the values, which may not be loaded yet.
	 */
	OwnValues values() {
		return withoutKafka(this.values.snapshot());
	}

	/**
	 * Returns whether a znode is one of Kafka's in the root of the configuration. Any
	 * znode there may be, until the mirrors are loaded.
	 */
	public boolean mayBelongToKafka(String path) {
		if (!ZnodeRoots.isBelow(path, root())) {
			return false;
		}
		OwnValues own = values();
		return !own.loaded() || own.belongsToKafka(path);
	}

	private OwnValues withoutKafka(Snapshot all) {
		Set<String> kafkaFolders = Set.of();
		if (!this.isOwnEnsemble) {
			kafkaFolders = OtherProducts.kafkaFolders(root(), (path) -> all.node(path).isPresent());
		}
		return new OwnValues(root(), all, records(), kafkaFolders);
	}

	/**
	 * Returns a snapshot of the history records, which may not be loaded yet.
	 */
	public Snapshot records() {
		return this.records.snapshot();
	}

	/**
	 * Returns a snapshot of the values. Throws an exception if the values or the history
	 * records have not been loaded yet.
	 */
	public OwnValues requireLoadedValues() {
		OwnValues snapshot = values();
		Problem.requireLoaded(snapshot.loaded() && records().loaded(), this.values::refusal);
		return snapshot;
	}

	/**
	 * Returns the current version of a property, with its author and reason if they are
	 * recorded.
	 */
	PropertyVersion getCurrentVersion(PropertyKey key, PropertyNodes nodes) {
		return toCurrentVersion(nodes, getRecordedVersions(key));
	}

	private static PropertyVersion toCurrentVersion(PropertyNodes nodes, List<PropertyVersion> recorded) {
		Instant writtenAt = Instant.ofEpochMilli(nodes.lastModifiedMillis());
		for (PropertyVersion candidate : recorded) {
			if (candidate.version().equals(nodes.version()) && candidate.by() != null) {
				return new PropertyVersion(nodes.version(), nodes.value(), candidate.by(), candidate.reason(),
						candidate.reversal(), writtenAt, true, null);
			}
		}
		return new PropertyVersion(nodes.version(), nodes.value(), null, null, null, writtenAt, true, null);
	}

	private List<PropertyVersion> getRecordedVersions(PropertyKey key) {
		Map<String, PropertyVersion> versions = new TreeMap<>(Comparator.comparingLong(Long::parseLong));
		for (Node node : this.records.snapshot().children(historyPathOf(key))) {
			PropertyVersion version = parse(node);
			if (version != null) {
				PropertyVersion existing = versions.get(version.version());
				if (existing == null || existing.by() == null) {
					versions.put(version.version(), version);
				}
			}
		}
		return List.copyOf(versions.values());
	}

	/**
	 * Returns the path of the znode that contains the history records of a property.
	 * Slashes in the property name are escaped.
	 */
	static String historyPathOf(PropertyKey key) {
		return HISTORY_ROOT + "/" + key.application() + "/" + key.znodeName();
	}

	/** Returns the version in a history record, or {@code null} if it is invalid. */
	public @Nullable PropertyVersion parse(Node node) {
		byte[] data = node.data();
		Stat stat = node.stat();
		if (data == null || stat == null) {
			return null;
		}
		try {
			ConfigRecord entry = this.json.readValue(data, ConfigRecord.class);
			String version = (entry.version() != null) ? entry.version() : Long.toString(node.czxid());
			long at = (entry.at() != null) ? entry.at() : stat.getCtime();
			return new PropertyVersion(Long.toString(Long.parseLong(version)), entry.value(), entry.by(),
					Reversal.reasonOf(entry.reason()), Reversal.markOf(entry.reason()), Instant.ofEpochMilli(at), false,
					null);
		}
		catch (JacksonException | NumberFormatException ex) {
			log.debug("Ignoring {}, which is not a valid history record", node.path(), ex);
			return null;
		}
	}

	@PreDestroy
	void close() {
		this.values.close();
		this.records.close();
	}

}
