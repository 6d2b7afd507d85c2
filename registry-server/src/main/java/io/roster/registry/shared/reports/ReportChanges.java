package io.roster.registry.shared.reports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.roster.coordination.NodeChange;
import io.roster.discovery.ReportNode;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.data.Stat;

/** The reports that have changed since one reader last took them. */
public final class ReportChanges {

	/** In the order of creation. Applications prefer a bucket, so those come first. */
	static final List<String> PARENTS = Stream.concat(ReportNode.BUCKETS.stream(), Stream.of(ZnodeRoots.REFUSALS))
		.toList();

	/**
	 * Guarded by this. The map is linked, because iterating a plain hash table costs as
	 * much as its largest size ever.
	 */
	private final Map<String, NodeChange> latest = new LinkedHashMap<>();

	synchronized void add(NodeChange change) {
		String path = change.node().path();
		if (PARENTS.contains(path.substring(0, path.lastIndexOf('/')))) {
			this.latest.put(path, change);
		}
	}

	/**
	 * Parses the changed reports. Do not call it on ZooKeeper's event thread.
	 * @param reader gets the last state of each; a deleted znode has no report
	 */
	public void take(Consumer<ReportData> reader) {
		pending().forEach((path, change) -> {
			remove(path, change);
			reader.accept(ReportData.parse(path, Objects.requireNonNullElseGet(change.node().stat(), Stat::new),
					(change instanceof NodeChange.Deleted) ? null : change.node().data()));
		});
	}

	private synchronized Map<String, NodeChange> pending() {
		return new LinkedHashMap<>(this.latest);
	}

	private synchronized void remove(String path, NodeChange change) {
		this.latest.remove(path, change);
	}

}
