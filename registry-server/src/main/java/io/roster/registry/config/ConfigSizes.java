package io.roster.registry.config;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * Counts the properties of each application, and estimates the heap that they take in one
 * member of ZooKeeper and one replica together. Counts an application again only after it
 * has changed. This class is thread-safe.
 */
final class ConfigSizes {

	/** The heap of an empty znode in both processes, without its path. An estimate. */
	private static final int ZNODE_BYTES = 640;

	private final AtomicLong generation = new AtomicLong();

	/** The generation of each application's last change. */
	private final Map<String, Long> changes = new ConcurrentHashMap<>();

	private final Map<String, Counted> counted = new ConcurrentHashMap<>();

	private volatile @Nullable All all;

	/** Returns the heap of a znode whose data both processes have. */
	static long bytesOf(String path, int dataBytes) {
		return ZNODE_BYTES + 3L * path.length() + 2L * dataBytes;
	}

	static long bytesOf(Node node) {
		return bytesOf(node.path(), PropertyNodes.stat(node).getDataLength());
	}

	/** Returns the heap of an old record, whose data only ZooKeeper has. */
	static long bytesOfOld(Node record) {
		return bytesOf(record.path(), 0) + PropertyNodes.stat(record).getDataLength();
	}

	/** Returns the records in a property's folder that may be trimmed, oldest first. */
	static List<Node> oldRecords(Snapshot records, Node folder) {
		Collection<Node> all = records.children(folder.path());
		return all.stream().limit(Math.max(0, all.size() - ConfigTree.RECENT_RECORDS)).toList();
	}

	long generation() {
		return this.generation.get();
	}

	/** Marks the applications that an event of the mirror with this root has changed. */
	void invalidate(String root, MirrorEvent event) {
		String prefix = root + "/";
		for (var change : event.changes()) {
			String path = change.node().path();
			if (path.startsWith(prefix)) {
				this.changes.put(path.substring(prefix.length()).split("/", 2)[0], this.generation.incrementAndGet());
			}
		}
	}

	SortedMap<String, Size> of(ConfigSnapshot snapshot) {
		All known = this.all;
		if (known == null || known.generation() != snapshot.generation() || (snapshot.isWhole() && !known.isWhole())) {
			SortedMap<String, Size> sizes = new TreeMap<>();
			snapshot.contexts().forEach((context) -> sizes.put(context, sizeOf(snapshot, context)));
			known = new All(snapshot.generation(), snapshot.isWhole(), Collections.unmodifiableSortedMap(sizes));
			this.all = known;
		}
		return known.sizes();
	}

	private Size sizeOf(ConfigSnapshot snapshot, String context) {
		long change = this.changes.getOrDefault(context, 0L);
		if (change > snapshot.generation()) {
			return count(snapshot, context);
		}
		Counted known = this.counted.get(context);
		// Only a whole snapshot is certain to have no change beyond its generation.
		if (known == null || known.change() != change || (snapshot.isWhole() && !known.isWhole())) {
			known = new Counted(change, snapshot.isWhole(), count(snapshot, context));
			this.counted.put(context, known);
		}
		return known.size();
	}

	private static Size count(ConfigSnapshot snapshot, String context) {
		String path = snapshot.pathOf(context);
		long fixed = 2 * bytesOf(path, 0) + bytesBelow(snapshot.values(), path);
		long old = 0;
		for (Node folder : snapshot.historyFolders(context)) {
			fixed += bytesOf(folder);
			Collection<Node> records = snapshot.records().children(folder.path());
			int remaining = records.size();
			for (Node record : records) {
				if (remaining > ConfigTree.RECENT_RECORDS) {
					old += bytesOfOld(record);
				}
				else {
					// A rewrite always passes, so the room for its record is reserved.
					fixed += bytesOf(record) * ((records.size() == 1) ? 2 : 1);
				}
				remaining--;
			}
		}
		return new Size(PropertyNodes.findBelow(snapshot.values(), path).size(), fixed, old);
	}

	private static long bytesBelow(Snapshot values, String path) {
		return values.children(path)
			.stream()
			.mapToLong((node) -> bytesOf(node) + bytesBelow(values, node.path()))
			.sum();
	}

	/**
	 * The size of an application or of a profile.
	 *
	 * @param properties the number of its values
	 * @param fixedBytes the heap of what cannot be trimmed: the values, their folders in
	 * the history, and the recent records
	 * @param oldBytes the heap of the older records
	 */
	record Size(int properties, long fixedBytes, long oldBytes) {
	}

	private record Counted(long change, boolean isWhole, Size size) {
	}

	private record All(long generation, boolean isWhole, SortedMap<String, Size> sizes) {
	}

}
