package io.roster.registry.ensemble.members;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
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

	private final List<Mirror> mirrors;

	ChildLists(ReportNodes reports, @Qualifier("rosterDiscoveryMirror") Mirror servers,
			@Qualifier("rosterCuratorMirror") ObjectProvider<Mirror> services) {
		this.mirrors = Stream.concat(Stream.of(servers, reports.mirror()), services.stream()).toList();
	}

	/**
	 * Returns the roots of the mirrors whose lists cannot be measured now.
	 */
	List<String> unreadRoots() {
		return this.mirrors.stream()
			.filter((mirror) -> Znodes.maxResponseBytes(mirror) == null)
			.map(Mirror::root)
			.toList();
	}

	@Override
	public List<LimitUsage> limitUsage() {
		return this.mirrors.stream().flatMap(ChildLists::measure).toList();
	}

	private static Stream<LimitUsage> measure(Mirror mirror) {
		Integer limit = Znodes.maxResponseBytes(mirror);
		if (limit == null) {
			return Stream.empty();
		}
		Snapshot tree = mirror.snapshot();
		List<LimitUsage> usage = new ArrayList<>();
		usage.add(measure(mirror.root(), tree, limit));
		for (Node child : tree.children(mirror.root())) {
			if (!tree.children(child.path()).isEmpty()) {
				usage.add(measure(child.path(), tree, limit));
			}
		}
		return usage.stream();
	}

	private static LimitUsage measure(String path, Snapshot tree, int limit) {
		long bytes = tree.children(path).stream().mapToLong(ChildLists::listedBytes).sum();
		String text = "The names in %s fill %s%% of jute.maxbuffer.".formatted(path, LimitUsage.percent(bytes, limit));
		return new LimitUsage("znode-names", path, null, bytes, limit, "jute.maxbuffer", text);
	}

	private static long listedBytes(Node node) {
		return Integer.BYTES + (long) node.name().getBytes(StandardCharsets.UTF_8).length;
	}

}
