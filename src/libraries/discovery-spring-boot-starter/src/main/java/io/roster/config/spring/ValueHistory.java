package io.roster.config.spring;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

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
 * The earlier versions of the values, which registry-server records. A value of another
 * program has none, and an older server lets no application of a closed ensemble read
 * them.
 */
final class ValueHistory {

	private static final Logger log = LoggerFactory.getLogger(ValueHistory.class);

	private static final ObjectMapper JSON = new ObjectMapper();

	private final CuratorFramework client;

	/** The znodes with the records. */
	private final Map<ValueAddress, String> folders = new ConcurrentHashMap<>();

	/** By path. A record never changes. */
	private final Map<String, Version> records = new ConcurrentHashMap<>();

	ValueHistory(CuratorFramework client) {
		this.client = client;
	}

	/** Finds the values of a context that have records, with one read. */
	void list(String context) {
		String folder = ZKPaths.makePath(ConfigZnodes.HISTORY, ZKPaths.getNodeFromPath(context));
		children(folder).forEach((name) -> this.folders.put(ValueAddress.of(context, name), folder + "/" + name));
	}

	/** Also the deleted ones. */
	Set<ValueAddress> keys() {
		return this.folders.keySet();
	}

	/** Reads the versions of a value up to the stored one, by transaction. Blocks. */
	NavigableMap<Long, Version> read(ValueAddress key, StoredValues stored) {
		NavigableMap<Long, Version> versions = new TreeMap<>();
		String folder = this.folders.get(key);
		List<Version> recorded = (folder == null) ? List.of() : children(folder).stream()
			.sorted(Comparator.reverseOrder())
			.flatMap((name) -> Stream.ofNullable(this.records.computeIfAbsent(folder + "/" + name, this::record)))
			.toList();
		StoredValues.Stored value = stored.values().get(key);
		boolean endsWithDeletion = !recorded.isEmpty() && recorded.get(0).text() == null;
		long deleted = endsWithDeletion ? recorded.get(0).zxid() : Long.MAX_VALUE;
		Version now = (value != null) ? new Version(value.text(), value.zxid()) : new Version(null, deleted);
		versions.put(now.zxid(), now);
		for (Version version : recorded.subList(recorded.indexOf(now) + 1, recorded.size())) {
			// After a restore, only the order of the records is as it was.
			versions.put(Math.min(version.zxid(), versions.firstKey() - 1), version);
		}
		return versions;
	}

	private List<String> children(String path) {
		return Objects.requireNonNullElse(ask(() -> this.client.getChildren().forPath(path)), List.of());
	}

	private @Nullable Version record(String path) {
		return ask(() -> {
			Stat stat = new Stat();
			JsonNode json = JSON.readTree(this.client.getData().storingStatIn(stat).forPath(path));
			return new Version(json.path("value").textValue(), json.path("version").asLong(stat.getCzxid()));
		});
	}

	private <T> @Nullable T ask(Callable<T> request) {
		try {
			return this.client.getZookeeperClient().isConnected() ? request.call() : null;
		}
		catch (Exception ex) {
			ThreadUtils.checkInterrupted(ex);
			log.atLevel((ex instanceof KeeperException.NoNodeException) ? Level.DEBUG : Level.WARN)
				.log("Earlier values cannot take the place of refused ones: {}", ex.toString());
			return null;
		}
	}

	/** A value or, without a text, a deletion; and the transaction that wrote it. */
	record Version(@Nullable String text, long zxid) {
	}

}
