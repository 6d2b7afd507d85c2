package io.roster.registry.shared.reports;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

import io.roster.coordination.NodeChange;
import io.roster.discovery.ReportNode;
import org.apache.zookeeper.data.Stat;

/**
 * A buffer of the instance reports that have changed since its consumer last drained it.
 */
public final class ReportChanges {

	/**
	 * The latest change of each report, by path. Guarded by {@code this}. The map is
	 * linked, because the cost of iterating over a plain hash table depends on the
	 * largest size that it ever had.
	 */
	private final Map<String, NodeChange> latest = new LinkedHashMap<>();

	/**
	 * Buffers the given change, replacing any earlier change of the same report. Ignores
	 * znodes that are not reports.
	 */
	synchronized void add(NodeChange change) {
		String path = change.node().path();
		if (ReportNode.BUCKETS.contains(path.substring(0, path.lastIndexOf('/')))) {
			this.latest.put(path, change);
		}
	}

	/**
	 * Removes the buffered changes, parses them and passes them to the given consumer.
	 * Each change is removed just before it is passed on, so it is not delivered again if
	 * the consumer throws an exception. Must not be called on ZooKeeper's event thread.
	 * @param consumer receives the latest state of each changed znode, with a
	 * {@code null} report if the znode was deleted
	 */
	public void drain(Consumer<ReportData> consumer) {
		pending().forEach((path, change) -> {
			remove(path, change);
			Stat stat = Objects.requireNonNullElseGet(change.node().stat(), Stat::new);
			byte[] data = (change instanceof NodeChange.Deleted) ? null : change.node().data();
			consumer.accept(ReportData.parse(path, stat, data));
		});
	}

	private synchronized Map<String, NodeChange> pending() {
		return new LinkedHashMap<>(this.latest);
	}

	private synchronized void remove(String path, NodeChange change) {
		this.latest.remove(path, change);
	}

}
