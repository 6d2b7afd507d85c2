package io.roster.config.spring.values;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.roster.config.ConfigZnodes;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.utils.ThreadUtils;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reads the earlier versions of values, which registry-server records in ZooKeeper. A
 * value written by another program has no history.
 */
public final class ValueHistory {

	private static final Logger log = LoggerFactory.getLogger(ValueHistory.class);

	private static final ObjectMapper JSON = new ObjectMapper();

	private final CuratorFramework client;

	/**
	 * The path of the parent znode of each value's history records.
	 */
	private final Map<ValueAddress, String> folders = new ConcurrentHashMap<>();

	/**
	 * Cache of history records, by path. A record never changes.
	 */
	private final Map<String, Version> records = new ConcurrentHashMap<>();

	public ValueHistory(CuratorFramework client) {
		this.client = client;
	}

	/**
	 * Finds the values of a context that have a history, with a single read, and adds
	 * them to {@link #keys()}. Adds nothing if the client is disconnected or the read
	 * fails.
	 */
	public void discoverKeys(String context) {
		String folder = ZKPaths.makePath(ConfigZnodes.HISTORY, ZKPaths.getNodeFromPath(context));
		children(folder).forEach((name) -> this.folders.put(ValueAddress.of(context, name), folder + "/" + name));
	}

	/**
	 * Returns the keys of the values known to have a history, including deleted values.
	 */
	public Set<ValueAddress> keys() {
		return this.folders.keySet();
	}

	/**
	 * Reads the versions of a value up to and including its state in the given snapshot,
	 * keyed by transaction id. Blocks while reading.
	 * <p>
	 * A value that the snapshot lacks ends with a deletion, whose id is
	 * {@code Long.MAX_VALUE} if it was not recorded. Keys are lowered where necessary to
	 * preserve the order of the records after a restore.
	 */
	public NavigableMap<Long, Version> read(ValueAddress key, StoredValues stored) {
		NavigableMap<Long, Version> versions = new TreeMap<>();
		List<Version> recorded = readRecordsNewestFirst(key);
		StoredValues.StoredValue value = stored.values().get(key);
		Version current;
		if (value != null) {
			current = new Version(value.text(), value.zxid());
		}
		else {
			boolean endsWithDeletion = !recorded.isEmpty() && recorded.get(0).text() == null;
			long deletedIn = endsWithDeletion ? recorded.get(0).zxid() : Long.MAX_VALUE;
			current = new Version(null, deletedIn);
		}
		versions.put(current.zxid(), current);
		List<Version> olderVersions = recorded.subList(recorded.indexOf(current) + 1, recorded.size());
		for (Version version : olderVersions) {
			// A restore preserves the order of the records, but not the transaction ids.
			// So place each version before its successor.
			versions.put(Math.min(version.zxid(), versions.firstKey() - 1), version);
		}
		return versions;
	}

	private List<Version> readRecordsNewestFirst(ValueAddress key) {
		String folder = this.folders.get(key);
		if (folder == null) {
			return List.of();
		}
		return children(folder).stream()
			.sorted(Comparator.reverseOrder())
			.map((name) -> this.records.computeIfAbsent(folder + "/" + name, this::readRecord))
			.filter(Objects::nonNull)
			.toList();
	}

	private List<String> children(String path) {
		return Objects.requireNonNullElse(callOrNull(() -> this.client.getChildren().forPath(path)), List.of());
	}

	private @Nullable Version readRecord(String path) {
		return callOrNull(() -> {
			Stat stat = new Stat();
			JsonNode json = JSON.readTree(this.client.getData().storingStatIn(stat).forPath(path));
			return new Version(json.path("value").textValue(), json.path("version").asLong(stat.getCzxid()));
		});
	}

	private <T> @Nullable T callOrNull(Callable<T> request) {
		try {
			if (!this.client.getZookeeperClient().isConnected()) {
				return null;
			}
			return request.call();
		}
		catch (Exception ex) {
			ThreadUtils.checkInterrupted(ex);
			Level level = (ex instanceof KeeperException.NoNodeException) ? Level.DEBUG : Level.WARN;
			log.atLevel(level)
				.log("Failed to read the history, so refused values cannot fall back to earlier versions: {}",
						ex.toString());
			return null;
		}
	}

	/**
	 * A version of a value, with the id of the transaction that wrote it. The text is
	 * {@code null} for a deletion.
	 */
	public record Version(@Nullable String text, long zxid) {
	}

}
