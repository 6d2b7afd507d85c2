package io.roster.registry.config;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import io.roster.config.ConfigZnodes;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import org.apache.zookeeper.data.Stat;

/**
 * The znodes that store one property. In the layout of spring-cloud-zookeeper-config, the
 * name of a property is its path below the application, where a slash is equivalent to a
 * dot. Several znodes can therefore map to the same property. A znode that has children
 * but no data is not a property (see {@code ZookeeperPropertySource}).
 *
 * @param node the znode with the effective value, where {@code pay.limit} takes
 * precedence over {@code pay/limit}
 * @param duplicates the other znodes that map to the same property
 */
public record PropertyNodes(Node node, List<Node> duplicates) {

	/**
	 * Returns the properties below the znode of an application, by name.
	 * @param context the path of the application's znode
	 */
	public static SortedMap<String, PropertyNodes> findBelow(Snapshot snapshot, String context) {
		SortedMap<String, PropertyNodes> properties = new TreeMap<>();
		collect(snapshot, context, context.length() + 1, properties);
		return properties;
	}

	private static void collect(Snapshot snapshot, String path, int prefixLength,
			Map<String, PropertyNodes> properties) {
		for (Node node : snapshot.children(path)) {
			if (hasData(node) || snapshot.children(node.path()).isEmpty()) {
				String key = ConfigZnodes.keyOf(node.path().substring(prefixLength));
				PropertyNodes existing = properties.get(key);
				if (existing == null) {
					properties.put(key, new PropertyNodes(node, List.of()));
				}
				else {
					boolean existingIsDirectChild = existing.node.path().indexOf('/', prefixLength) < 0;
					properties.put(key, existing.withDuplicate(node, existingIsDirectChild));
				}
			}
			collect(snapshot, node.path(), prefixLength, properties);
		}
	}

	private PropertyNodes withDuplicate(Node other, boolean keepCurrent) {
		List<Node> allDuplicates = new ArrayList<>(this.duplicates);
		if (keepCurrent) {
			allDuplicates.add(other);
			return new PropertyNodes(this.node, allDuplicates);
		}
		allDuplicates.add(this.node);
		return new PropertyNodes(other, allDuplicates);
	}

	/**
	 * Returns whether the znode has at least one byte of data.
	 */
	static boolean hasData(Node node) {
		byte[] data = node.data();
		return data != null && data.length > 0;
	}

	/**
	 * Returns the {@link Stat} of the znode, or an empty one if it is unknown.
	 */
	public static Stat stat(Node node) {
		return Objects.requireNonNullElseGet(node.stat(), Stat::new);
	}

	/**
	 * Returns the value decoded as UTF-8, or an empty string if the znode has no data.
	 */
	public String value() {
		byte[] data = this.node.data();
		return (data != null) ? new String(data, StandardCharsets.UTF_8) : "";
	}

	/**
	 * Returns the version of the value, which is the mzxid of its znode.
	 */
	public String version() {
		return Long.toString(stat(this.node).getMzxid());
	}

	/**
	 * Returns the time when the value was written, in milliseconds since the epoch.
	 */
	long lastModifiedMillis() {
		return stat(this.node).getMtime();
	}

}
