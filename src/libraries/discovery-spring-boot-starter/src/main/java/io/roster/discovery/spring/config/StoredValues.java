package io.roster.discovery.spring.config;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiConsumer;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.utils.ThreadUtils;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/**
 * The values in ZooKeeper at one moment. A znode is a value unless it has children and no
 * data. {@code pay/limit} means {@code pay.limit}, and yields to a znode of that name.
 *
 * @param values by key
 * @param revision the last transaction that has changed one of them
 * @param lastListing the last transaction that has created or deleted one of them
 */
record StoredValues(Map<Key, Stored> values, long revision, long lastListing) {

	/** Somebody may write without a pause. Each of these writes leads to another read. */
	private static final int MOST_READS = 10;

	static final StoredValues NONE = new StoredValues(Map.of(), 0, 0);

	/**
	 * Reads until two reads agree, so that no transaction is seen in part. Blocks.
	 * @param onDenied is told of a context that may not be read. It keeps its values
	 */
	StoredValues readAgain(CuratorFramework client, Collection<String> contexts,
			BiConsumer<String, Exception> onDenied) {
		try {
			Map<String, Exception> denied = new HashMap<>();
			StoredValues last = this;
			StoredValues now = readOnce(client, contexts, denied);
			for (int reads = 1; reads < MOST_READS && !now.equals(last); reads++) {
				last = now;
				now = readOnce(client, contexts, denied);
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

	private StoredValues readOnce(CuratorFramework client, Collection<String> contexts, Map<String, Exception> denied)
			throws Exception {
		Map<Key, Stored> found = new LinkedHashMap<>();
		List<Stat> stats = new ArrayList<>();
		for (String context : contexts) {
			try {
				read(client, context, context, found, stats);
			}
			catch (KeeperException.NoAuthException ex) {
				denied.put(context, ex);
				found.keySet().removeIf((key) -> key.context().equals(context));
				this.values.keySet()
					.stream()
					.filter((key) -> key.context().equals(context))
					.forEach((key) -> found.put(key, this.values.get(key)));
			}
		}
		long listing = stats.stream().mapToLong(Stat::getPzxid).max().orElse(0);
		return new StoredValues(found, stats.stream().mapToLong(Stat::getMzxid).reduce(listing, Math::max), listing);
	}

	private static void read(CuratorFramework client, String context, String path, Map<Key, Stored> found,
			List<Stat> stats) throws Exception {
		Stat stat = new Stat();
		byte[] data;
		List<String> children;
		try {
			data = Objects.requireNonNullElse(client.getData().storingStatIn(stat).forPath(path), new byte[0]);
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
			found.merge(new Key(context, name.replace('/', '.')), value,
					(first, second) -> name.contains("/") ? first : second);
		}
		for (String child : new TreeSet<>(children)) {
			read(client, context, ZKPaths.makePath(path, child), found, stats);
		}
	}

	/** A value, the transaction that wrote it, and when. */
	record Stored(String text, long zxid, Instant time) {
	}

}
