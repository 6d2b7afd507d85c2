package io.roster.registry.config;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.http.problem.InvalidRequestException;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;

/**
 * The operations that change the znodes of values. A folder goes with its last child,
 * because an empty znode would be a property. Each operation fails if its znode is no
 * longer as in the snapshot.
 */
@RequiredArgsConstructor
final class ValueOperations {

	private final Snapshot snapshot;

	private final Znodes znodes;

	private final Map<String, String> written = new LinkedHashMap<>();

	private final Set<String> cleared = new HashSet<>();

	/** The cleared znodes and their folders, children before their parents. */
	private final Map<String, Node> removable = new TreeMap<>(Comparator.reverseOrder());

	void write(String path, String value) {
		this.written.put(path, value);
	}

	/**
	 * Takes the value of a znode away.
	 * @param context the path of the application, which stays
	 */
	void clear(Node node, String context) {
		this.cleared.add(node.path());
		for (String path = node.path(); !path.equals(context); path = path.substring(0, path.lastIndexOf('/'))) {
			this.snapshot.node(path).ifPresent((each) -> this.removable.put(each.path(), each));
		}
	}

	List<Op> operations() {
		List<Op> operations = new ArrayList<>();
		Set<String> deleted = new HashSet<>();
		this.removable.forEach((path, node) -> {
			boolean keepsValue = PropertyNodes.hasData(node) && !this.cleared.contains(path);
			if (!keepsValue && !this.written.containsKey(path)) {
				remove(node, deleted, operations);
			}
		});
		this.written.forEach((path, value) -> operations.add(put(path, value, deleted)));
		return operations;
	}

	private void remove(Node node, Set<String> deleted, List<Op> operations) {
		List<Node> children = without(deleted, this.snapshot.children(node.path()));
		int version = PropertyNodes.stat(node).getVersion();
		if (children.isEmpty()) {
			operations.add(Op.delete(node.path(), version));
			deleted.add(node.path());
			return;
		}
		// Two deletions at the same time must not both leave the folder to the other one.
		operations.add(Op.check(children.get(0).path(), Znodes.ANY));
		if (PropertyNodes.hasData(node)) {
			operations.add(Op.setData(node.path(), new byte[0], version));
		}
	}

	private Op put(String path, String value, Set<String> deleted) {
		if (value.isEmpty() && !without(deleted, this.snapshot.children(path)).isEmpty()) {
			throw new InvalidRequestException("value",
					"The znode %s has children, so applications would not see an empty value.".formatted(path));
		}
		byte[] data = value.getBytes(StandardCharsets.UTF_8);
		return this.snapshot.node(path)
			.map((node) -> Op.setData(path, data, PropertyNodes.stat(node).getVersion()))
			.orElseGet(() -> this.znodes.creation(path, data, ZnodeGrant.READABLE, CreateMode.PERSISTENT));
	}

	private static List<Node> without(Set<String> deleted, Collection<Node> nodes) {
		return nodes.stream().filter((node) -> !deleted.contains(node.path())).toList();
	}

}
