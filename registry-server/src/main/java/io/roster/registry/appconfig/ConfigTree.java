package io.roster.registry.appconfig;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Snapshot;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.ZnodeRoots;
import io.roster.registry.problem.Problem;
import jakarta.annotation.PreDestroy;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.stereotype.Component;

/**
 * The configuration as it stands in the ensemble: the values, and the records of their
 * versions. In the layout of spring-cloud-zookeeper-config a property is a znode below
 * its application's, whose path below it is the property's name with slashes for dots or
 * without; a znode that has children and no data is none (its
 * {@code ZookeeperPropertySource}).
 */
@Slf4j
@Component
public class ConfigTree {

	static final String RECORDS = ZnodeRoots.ROSTER + "/config";

	private final JsonMapper json;

	private final Mirror values;

	private final Mirror records;

	private final Refusals refusals;

	ConfigTree(Coordination coordination, ZnodeRoots roots, Refusals refusals, JsonMapper json) {
		this.json = json;
		this.values = coordination.mirror(roots.config(), MirrorOptions.withData());
		this.records = coordination.mirror(RECORDS, MirrorOptions.withData());
		this.refusals = refusals;
	}

	/**
	 * Follows changes of the configuration, whoever makes them, and what applications
	 * refuse of it.
	 * @param listener told the name of an application some property of which has changed,
	 * or is refused by more or fewer instances, on ZooKeeper's event thread, which it
	 * must not block
	 * @return ends it
	 */
	public Subscription onChange(Consumer<String> listener) {
		Subscription changed = follow(this.values, (change) -> Stream.of(change.node().path()), listener);
		Subscription refused = follow(this.refusals.mirror(), this.refusals::contexts, listener);
		return () -> {
			changed.close();
			refused.close();
		};
	}

	/** Tells the applications to which the paths belong. */
	private Subscription follow(Mirror mirror, Function<NodeChange, Stream<String>> paths, Consumer<String> listener) {
		// What stands when somebody begins to follow is told first, and has not changed.
		AtomicBoolean stands = new AtomicBoolean(mirror.snapshot().loaded());
		return mirror.subscribe((event) -> {
			if (!stands.getAndSet(false)) {
				event.changes()
					.stream()
					.flatMap(paths)
					.filter((path) -> path.startsWith(root() + "/"))
					.map((path) -> path.substring(root().length() + 1).split("/", -1)[0])
					.distinct()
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

	ApplicationsView applications(@Nullable String selected, boolean isBehind) {
		Snapshot snapshot = loaded();
		List<ApplicationsView.Application> applications = snapshot.children(root())
			.stream()
			.map((node) -> new ApplicationsView.Application(node.name(), nodes(snapshot, node.path()).size()))
			.filter((application) -> application.properties() > 0)
			.toList();
		return new ApplicationsView(Long.toString(snapshot.revision()), isBehind || this.values.stale(), age(),
				applications, (selected != null) ? application(selected, isBehind) : null);
	}

	ApplicationView application(String application, boolean isBehind) {
		Snapshot snapshot = loaded();
		Map<String, RefusalView> refused = this.refusals.of(root() + "/" + application);
		SortedMap<String, PropertyView> properties = new TreeMap<>();
		nodes(snapshot, root() + "/" + application).forEach((key, node) -> {
			PropertyVersion version = found(node, recorded(new PropertyKey(application, key)));
			properties.put(key, PropertyView.of(text(node), version, refused.get(key)));
		});
		return new ApplicationView(Long.toString(snapshot.revision()), isBehind || this.values.stale(), age(),
				application, properties);
	}

	VersionsView versions(PropertyKey key, boolean isBehind) {
		List<PropertyVersion> versions = versions(key,
				nodes(loaded(), root() + "/" + key.application()).get(key.key()));
		if (versions.isEmpty()) {
			throw Problem.NO_SUCH_PROPERTY.exception(key + " is not there.");
		}
		return new VersionsView(key.application(), key.key(), isBehind || this.values.stale(), versions);
	}

	/** The newest first. */
	private List<PropertyVersion> versions(PropertyKey key, @Nullable Node node) {
		List<PropertyVersion> versions = new ArrayList<>(recorded(key));
		if (node != null) {
			PropertyVersion current = found(node, versions);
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
		Map<PropertyKey, Node> all = new HashMap<>();
		Set<PropertyKey> changed = new HashSet<>();
		Snapshot found = this.values.snapshot();
		for (Node application : found.children(root())) {
			nodes(found, application.path()).forEach((key, node) -> {
				PropertyKey property = new PropertyKey(application.name(), key);
				all.put(property, node);
				if (isAfter(oldest, node)) {
					changed.add(property);
				}
			});
		}
		Snapshot recorded = this.records.snapshot();
		for (Node application : recorded.children(RECORDS)) {
			for (Node key : recorded.children(application.path())) {
				if (recorded.children(key.path()).stream().anyMatch((version) -> isAfter(oldest, version))) {
					changed.add(new PropertyKey(application.name(), key.name()));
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
		Stat stat = node.stat();
		return stat != null && stat.getMtime() > oldest.toEpochMilli();
	}

	/** Where a property stands, or is to stand. */
	String pathOf(PropertyKey key) {
		Node node = nodes(this.values.snapshot(), root() + "/" + key.application()).get(key.key());
		return (node != null) ? node.path() : root() + "/" + key.application() + "/" + key.key();
	}

	/** Whether Roster wrote the value that a znode has. */
	boolean isRecorded(PropertyKey key, Stat stat) {
		String version = Long.toString(stat.getMzxid());
		return recorded(key).stream().anyMatch((each) -> each.version().equals(version));
	}

	private long age() {
		return this.values.age().toMillis();
	}

	private Snapshot loaded() {
		Snapshot snapshot = this.values.snapshot();
		Problem.requireLoaded(snapshot.loaded() && this.records.snapshot().loaded(), this.values::refusal);
		return snapshot;
	}

	/** The properties below a context, by name. */
	private static SortedMap<String, Node> nodes(Snapshot snapshot, String context) {
		SortedMap<String, Node> nodes = new TreeMap<>();
		collect(snapshot, context, context.length() + 1, nodes);
		return nodes;
	}

	private static void collect(Snapshot snapshot, String path, int prefix, Map<String, Node> nodes) {
		for (Node node : snapshot.children(path)) {
			Collection<Node> children = snapshot.children(node.path());
			byte[] data = node.data();
			if (children.isEmpty() || (data != null && data.length > 0)) {
				// A znode of the very name goes before one in folders.
				nodes.merge(node.path().substring(prefix).replace('/', '.'), node,
						(one, other) -> (one.path().indexOf('/', prefix) < 0) ? one : other);
			}
			collect(snapshot, node.path(), prefix, nodes);
		}
	}

	private static PropertyVersion found(Node node, List<PropertyVersion> recorded) {
		Stat stat = Objects.requireNonNullElseGet(node.stat(), Stat::new);
		String version = Long.toString(stat.getMzxid());
		PropertyVersion known = recorded.stream()
			.filter((each) -> each.version().equals(version) && each.by() != null)
			.findFirst()
			.orElse(null);
		return new PropertyVersion(version, text(node), (known != null) ? known.by() : null,
				(known != null) ? known.reason() : null, Instant.ofEpochMilli(stat.getMtime()), true);
	}

	private static String text(Node node) {
		byte[] data = node.data();
		return (data != null) ? new String(data, StandardCharsets.UTF_8) : "";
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
		return RECORDS + "/" + key.application() + "/" + key.key();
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
