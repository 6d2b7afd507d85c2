package io.roster.discovery.spring.config;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.WatchPathable;
import org.apache.curator.utils.ThreadUtils;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The values in ZooKeeper at one moment. A znode is a value unless it has children and no
 * data. {@code pay/limit} means {@code pay.limit}, and yields to a znode of that name.
 * <p>
 * A value is deleted only if it is missing in a tree that had it. So it stays while an
 * empty ensemble waits for its restore, and until the restore reaches it.
 *
 * @param values by key
 * @param lost the keys whose values are from an earlier tree
 * @param tree identifies the tree: the session, and the creations of the contexts and
 * their top znodes. None of them outlives a loss of all data
 * @param revision the last transaction that has changed one of them
 * @param lastListing the last transaction that has created or deleted one of them
 */
record StoredValues(Map<ValueAddress, Stored> values, Set<ValueAddress> lost, Set<String> tree, long revision,
		long lastListing) {

	/** Somebody may write without a pause. Each of these writes leads to another read. */
	private static final int MOST_READS = 10;

	static final StoredValues NONE = new StoredValues(Map.of(), Set.of(), Set.of(), 0, 0);

	/**
	 * Reads until two reads agree, so that no transaction is seen in part. Blocks.
	 * @param watcher is set on each znode
	 * @param onDenied is told of a context that may not be read. It keeps its values
	 */
	StoredValues readAgain(CuratorFramework client, Collection<String> contexts, @Nullable Watcher watcher,
			BiConsumer<String, Exception> onDenied) {
		try {
			Map<String, Exception> denied = new HashMap<>();
			StoredValues last = this;
			StoredValues now = readOnce(client, contexts, watcher, denied);
			for (int reads = 1; reads < MOST_READS && !now.equals(last); reads++) {
				last = now;
				now = readOnce(client, contexts, watcher, denied);
			}
			denied.forEach(onDenied);
			return now;
		}
		catch (Exception ex) {
			ThreadUtils.checkInterrupted(ex);
			throw new IllegalStateException("The configuration in " + contexts + " was not read: " + ex.getMessage(),
					ex);
		}
	}

	private StoredValues readOnce(CuratorFramework client, Collection<String> contexts, @Nullable Watcher watcher,
			Map<String, Exception> denied) throws Exception {
		Map<ValueAddress, Stored> found = new LinkedHashMap<>();
		List<Stat> stats = new ArrayList<>();
		for (String context : contexts) {
			try {
				read(client, watcher, context, context, found, stats);
			}
			catch (KeeperException.NoAuthException ex) {
				denied.put(context, ex);
				found.keySet().removeIf((key) -> key.context().equals(context));
			}
		}
		// After the values: an earlier answer could come from the ensemble before.
		Set<String> now = identify(client, contexts);
		Set<ValueAddress> missing = new HashSet<>(
				Collections.disjoint(this.tree, now) ? this.values.keySet() : this.lost);
		missing.removeAll(found.keySet());
		// A restore creates a folder before its children.
		found.entrySet()
			.removeIf((each) -> each.getValue().text().isEmpty() && !this.values.containsKey(each.getKey())
					&& missing.stream().anyMatch((key) -> each.getKey().name().isAncestorOf(key.name())));
		this.values.forEach((key, value) -> {
			if (missing.contains(key) || denied.containsKey(key.context())) {
				found.putIfAbsent(key, value);
			}
		});
		long listing = stats.stream().mapToLong(Stat::getPzxid).max().orElse(0);
		return new StoredValues(found, missing, now,
				stats.stream().mapToLong(Stat::getMzxid).reduce(listing, Math::max), listing);
	}

	private static Set<String> identify(CuratorFramework client, Collection<String> contexts) throws Exception {
		Set<String> marks = new HashSet<>();
		Set<String> paths = new HashSet<>(contexts);
		contexts.forEach((context) -> paths.add(context.replaceFirst("(?<=.)/.*", "")));
		for (String path : paths) {
			try {
				Stat stat = client.checkExists().forPath(path);
				// Each ensemble has the same root.
				if (stat != null && stat.getCzxid() != 0) {
					marks.add(stat.getCzxid() + " at " + stat.getCtime());
				}
			}
			catch (KeeperException.NoAuthException ex) {
				// The other marks decide.
			}
		}
		marks.add("session " + client.getZookeeperClient().getInstanceIndex());
		return marks;
	}

	private static void read(CuratorFramework client, @Nullable Watcher watcher, String context, String path,
			Map<ValueAddress, Stored> found, List<Stat> stats) throws Exception {
		Stat stat = new Stat();
		byte[] data;
		List<String> children;
		try {
			WatchPathable<byte[]> request = client.getData().storingStatIn(stat);
			data = Objects.requireNonNullElse(
					((watcher != null) ? request.usingWatcher(watcher) : request).forPath(path), new byte[0]);
			children = (stat.getNumChildren() > 0) ? client.getChildren().forPath(path) : List.of();
		}
		catch (KeeperException.NoNodeException ex) {
			return;
		}
		stats.add(stat);
		if (!path.equals(context) && (data.length > 0 || children.isEmpty())) {
			String name = path.substring(context.length() + 1);
			Stored value = new Stored(new String(data, StandardCharsets.UTF_8), stat.getMzxid(),
					Instant.ofEpochMilli(stat.getMtime()));
			found.merge(new ValueAddress(context, name.replace('/', '.')), value,
					(first, second) -> name.contains("/") ? first : second);
		}
		for (String child : new TreeSet<>(children)) {
			read(client, watcher, context, ZKPaths.makePath(path, child), found, stats);
		}
	}

	/** A value, the transaction that wrote it, and when. */
	record Stored(String text, long zxid, Instant time) {
	}

}
