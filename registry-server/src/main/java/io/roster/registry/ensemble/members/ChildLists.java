package io.roster.registry.ensemble.members;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.path.Paths;
import io.roster.coordination.znode.Znodes;
import io.roster.http.limit.LimitSource;
import io.roster.http.limit.LimitUsage;
import io.roster.registry.shared.reports.ReportNodes;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Measures the mirrored lists of children against {@code jute.maxbuffer}, because each
 * list must fit into one ZooKeeper response.
 */
@Component
class ChildLists implements LimitSource {

	/** The bytes of each list of children, by mirror and by the path of the parent. */
	private final Map<Mirror, Map<String, Long>> listBytes = new LinkedHashMap<>();

	ChildLists(ReportNodes reports, @Qualifier("rosterDiscoveryMirror") Mirror servers,
			@Qualifier("rosterCuratorMirror") ObjectProvider<Mirror> services) {
		for (Mirror mirror : Stream.concat(Stream.of(servers, reports.mirror()), services.stream()).toList()) {
			Map<String, Long> bytes = new ConcurrentHashMap<>(Map.of(mirror.root(), 0L));
			this.listBytes.put(mirror, bytes);
			// The subscription ends with the mirror.
			mirror.subscribe((event) -> event.changes().forEach((change) -> count(change, mirror.root(), bytes)));
		}
	}

	private static void count(NodeChange change, String root, Map<String, Long> bytes) {
		Node node = change.node();
		if (change instanceof NodeChange.Updated || node.path().equals(root)) {
			return;
		}
		String parent = Paths.parent(node.path());
		bytes.merge(parent, (change instanceof NodeChange.Deleted) ? -listedBytes(node) : listedBytes(node), Long::sum);
		if (!parent.equals(root)) {
			bytes.remove(parent, 0L);
		}
	}

	/**
	 * Returns the roots of the mirrors whose lists cannot be measured now.
	 */
	List<String> unreadRoots() {
		return this.listBytes.keySet()
			.stream()
			.filter((mirror) -> Znodes.maxResponseBytes(mirror) == null)
			.map(Mirror::root)
			.toList();
	}

	@Override
	public List<LimitUsage> limitUsage() {
		List<LimitUsage> usage = new ArrayList<>();
		this.listBytes.forEach((mirror, lists) -> {
			Integer limit = Znodes.maxResponseBytes(mirror);
			if (limit != null) {
				lists.forEach((path, bytes) -> usage.add(toUsage(path, bytes, limit)));
			}
		});
		return usage;
	}

	private static LimitUsage toUsage(String path, long bytes, int limit) {
		String text = "The names in " + path + " fill " + LimitUsage.percent(bytes, limit) + "% of jute.maxbuffer.";
		return new LimitUsage("znode-names", path, null, bytes, limit, "jute.maxbuffer", text);
	}

	private static long listedBytes(Node node) {
		return Integer.BYTES + (long) node.name().getBytes(StandardCharsets.UTF_8).length;
	}

}
