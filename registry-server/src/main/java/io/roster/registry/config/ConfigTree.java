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
import java.util.stream.Stream;

import io.roster.config.ConfigZnodes;
import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.problem.Problem;
import jakarta.annotation.PreDestroy;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.stereotype.Component;

/**
 * The configuration as it stands in the ensemble: the values, and the records of their
 * versions.
 */
@Slf4j
@Component
public class ConfigTree {

	static final String RECORDS = ZnodeRoots.CONFIG_HISTORY;

	private final JsonMapper json;

	private final Mirror values;

	private final Mirror records;

	ConfigTree(Coordination coordination, ZnodeRoots roots, JsonMapper json) {
		this.json = json;
		this.values = coordination.mirror(roots.config(), MirrorOptions.withData());
		this.records = coordination.mirror(RECORDS, MirrorOptions.withData());
	}

	/**
	 * Follows changes of the configuration, whoever makes them.
	 * @param listener gets the name of an application whose properties have changed, once
	 * for a transaction. It runs on ZooKeeper's event thread, which it must not block
	 * @return ends it
	 */
	public Subscription onChange(Consumer<String> listener) {
		// What stands when somebody begins to follow is told first, and has not changed.
		AtomicBoolean stands = new AtomicBoolean(this.values.snapshot().loaded());
		AtomicLong revision = new AtomicLong();
		Set<String> told = ConcurrentHashMap.newKeySet();
		return this.values.subscribe((event) -> {
			if (revision.getAndSet(event.snapshot().revision()) != event.snapshot().revision()) {
				told.clear();
			}
			if (!stands.getAndSet(false)) {
				event.changes()
					.stream()
					.map((change) -> change.node().path())
					.filter((path) -> path.startsWith(root() + "/"))
					.map((path) -> path.substring(root().length() + 1).split("/", -1)[0])
					.filter(told::add)
					.forEach(listener);
			}
		});
	}

	String root() {
		return this.values.root();
	}

	/**
	 * Waits until what is known here includes all that was written before, whichever
	 * replica wrote it: the member catches up, and its events come before its next
	 * answers on the same handle. Where the ensemble is away what is known here stays.
	 */
	CompletableFuture<Void> caughtUp() {
		return Znodes.inStepWith(this.values, this.records).sync().thenCompose((synced) -> {
			synced.required();
			return CompletableFuture.allOf(this.values.caughtUp(), this.records.caughtUp());
		});
	}

	/** The properties of an application, by name. */
	SortedMap<String, PropertyNodes> nodes(String application) {
		return PropertyNodes.below(loaded(), pathOf(application));
	}

	VersionsView versions(PropertyKey key, boolean isBehind) {
		List<PropertyVersion> versions = versions(key, nodes(key.application()).get(key.key()));
		if (versions.isEmpty()) {
			throw Problem.NO_SUCH_PROPERTY.exception(key + " is not there.");
		}
		return new VersionsView(key.application(), key.key(), isBehind || this.values.stale(), versions);
	}

	/** The newest first. */
	private List<PropertyVersion> versions(PropertyKey key, @Nullable PropertyNodes nodes) {
		List<PropertyVersion> versions = new ArrayList<>(recorded(key));
		if (nodes != null) {
			PropertyVersion current = found(nodes, versions);
			versions.removeIf((version) -> version.version().equals(current.version()));
			versions.add(current);
		}
		versions
			.sort(Comparator.comparingLong((PropertyVersion version) -> Long.parseLong(version.version())).reversed());
		return List.copyOf(versions);
	}

	/**
	 * The changes of all properties since a time, as far as their versions are kept. Asks
	 * nobody.
	 * @param oldest the time
	 * @return the changes, in no order
	 */
	public List<ConfigChange> changesSince(Instant oldest) {
		Map<PropertyKey, PropertyNodes> all = new HashMap<>();
		Set<PropertyKey> changed = new HashSet<>();
		Snapshot found = this.values.snapshot();
		for (Node application : found.children(root())) {
			PropertyNodes.below(found, application.path()).forEach((key, nodes) -> {
				PropertyKey property = new PropertyKey(application.name(), key);
				all.put(property, nodes);
				if (isAfter(oldest, nodes.node())) {
					changed.add(property);
				}
			});
		}
		Snapshot recorded = this.records.snapshot();
		for (Node application : recorded.children(RECORDS)) {
			for (Node key : recorded.children(application.path())) {
				if (recorded.children(key.path()).stream().anyMatch((version) -> isAfter(oldest, version))) {
					changed.add(new PropertyKey(application.name(), ConfigZnodes.keyOf(key.name())));
				}
			}
		}
		List<ConfigChange> changes = new ArrayList<>();
		if (found.loaded() && recorded.loaded()) {
			changed.forEach((key) -> addChanges(key, versions(key, all.get(key)), oldest, changes));
		}
		return changes;
	}

	private static void addChanges(PropertyKey key, List<PropertyVersion> versions, Instant oldest,
			List<ConfigChange> changes) {
		for (int i = 0; i < versions.size() && versions.get(i).at().isAfter(oldest); i++) {
			PropertyVersion version = versions.get(i);
			changes.add(new ConfigChange(key.application(), key.key(),
					(i + 1 < versions.size()) ? versions.get(i + 1).value() : null, version.value(), version.by(),
					version.reason(), version.at()));
		}
	}

	private static boolean isAfter(Instant oldest, Node node) {
		return PropertyNodes.stat(node).getMtime() > oldest.toEpochMilli();
	}

	/** The znode of an application. */
	String pathOf(String application) {
		return root() + "/" + application;
	}

	/** Whether a version of a property has a record. */
	boolean isRecorded(PropertyKey key, String version) {
		return recorded(key).stream().anyMatch((each) -> each.version().equals(version));
	}

	/** The properties of an application that have records, also the deleted ones. */
	Stream<PropertyKey> recordedKeys(String application) {
		return records().children(RECORDS + "/" + application)
			.stream()
			.map((node) -> new PropertyKey(application, ConfigZnodes.keyOf(node.name())));
	}

	@Nullable PropertyVersion lastRecorded(PropertyKey key) {
		List<PropertyVersion> versions = recorded(key);
		return versions.isEmpty() ? null : versions.get(versions.size() - 1);
	}

	boolean stale() {
		return this.values.stale();
	}

	long age() {
		return this.values.age().toMillis();
	}

	Snapshot values() {
		return this.values.snapshot();
	}

	Snapshot records() {
		return this.records.snapshot();
	}

	/** The values. Fails if they have not been read yet. */
	Snapshot loaded() {
		Snapshot snapshot = values();
		Problem.requireLoaded(snapshot.loaded() && records().loaded(), this.values::refusal);
		return snapshot;
	}

	PropertyVersion current(PropertyKey key, PropertyNodes nodes) {
		return found(nodes, recorded(key));
	}

	private static PropertyVersion found(PropertyNodes nodes, List<PropertyVersion> recorded) {
		PropertyVersion known = recorded.stream()
			.filter((each) -> each.version().equals(nodes.version()) && each.by() != null)
			.findFirst()
			.orElse(null);
		return new PropertyVersion(nodes.version(), nodes.value(), (known != null) ? known.by() : null,
				(known != null) ? known.reason() : null, Instant.ofEpochMilli(nodes.written()), true);
	}

	/** What is recorded of a property, the oldest first. */
	private List<PropertyVersion> recorded(PropertyKey key) {
		Map<String, PropertyVersion> versions = new TreeMap<>(Comparator.comparingLong(Long::parseLong));
		for (Node node : this.records.snapshot().children(recordsOf(key))) {
			PropertyVersion version = parse(node);
			if (version != null) {
				versions.merge(version.version(), version, (one, other) -> (one.by() != null) ? one : other);
			}
		}
		return List.copyOf(versions.values());
	}

	static String recordsOf(PropertyKey key) {
		return RECORDS + "/" + key.application() + "/" + key.znodeName();
	}

	private @Nullable PropertyVersion parse(Node node) {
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
					entry.reason(), Instant.ofEpochMilli(at), false);
		}
		catch (JacksonException | NumberFormatException ex) {
			log.debug("{} is no record of a version", node.path(), ex);
			return null;
		}
	}

	@PreDestroy
	void close() {
		this.values.close();
		this.records.close();
	}

}
