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
 * The znodes of one property. In the layout of spring-cloud-zookeeper-config, the path of
 * a property below its application is its name, with slashes for dots or without. A znode
 * that has children and no data is no property (see its {@code ZookeeperPropertySource}).
 *
 * @param node the znode that has the value: {@code pay.limit} goes before
 * {@code pay/limit}
 * @param twins the other znodes with the same name
 */
record PropertyNodes(Node node, List<Node> twins) {

	/** The properties below the znode of an application, by name. */
	static SortedMap<String, PropertyNodes> below(Snapshot snapshot, String context) {
		SortedMap<String, PropertyNodes> properties = new TreeMap<>();
		collect(snapshot, context, context.length() + 1, properties);
		return properties;
	}

	private static void collect(Snapshot snapshot, String path, int prefix, Map<String, PropertyNodes> properties) {
		for (Node node : snapshot.children(path)) {
			if (hasData(node) || snapshot.children(node.path()).isEmpty()) {
				properties.merge(ConfigZnodes.keyOf(node.path().substring(prefix)), new PropertyNodes(node, List.of()),
						(known, found) -> known.with(node, known.node.path().indexOf('/', prefix) < 0));
			}
			collect(snapshot, node.path(), prefix, properties);
		}
	}

	private PropertyNodes with(Node other, boolean staysFirst) {
		List<Node> more = new ArrayList<>(this.twins);
		more.add(staysFirst ? other : this.node);
		return new PropertyNodes(staysFirst ? this.node : other, more);
	}

	static boolean hasData(Node node) {
		byte[] data = node.data();
		return data != null && data.length > 0;
	}

	static Stat stat(Node node) {
		return Objects.requireNonNullElseGet(node.stat(), Stat::new);
	}

	String value() {
		byte[] data = this.node.data();
		return (data != null) ? new String(data, StandardCharsets.UTF_8) : "";
	}

	String version() {
		return Long.toString(stat(this.node).getMzxid());
	}

	/** When the value was written, in milliseconds since 1970. */
	long written() {
		return stat(this.node).getMtime();
	}

}
