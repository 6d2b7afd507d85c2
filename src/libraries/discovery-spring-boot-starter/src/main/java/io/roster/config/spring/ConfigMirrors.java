package io.roster.config.spring;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import io.roster.config.ConfigZnodes;
import io.roster.config.spring.values.BoundedReads;
import io.roster.config.spring.values.StoredValues;
import io.roster.config.spring.values.StoredValues.StoredValue;
import io.roster.config.spring.values.ValueAddress;
import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Snapshot;
import io.roster.coordination.znode.WholeSnapshots;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.ChildData;
import org.apache.curator.framework.recipes.cache.TreeCacheEvent;
import org.apache.curator.utils.ThreadUtils;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

import org.springframework.util.StringUtils;

/**
 * Maintains a {@link Mirror} of each imported znode (a context), so that a change costs
 * only a few reads.
 * <p>
 * Each znode under a context is a value, unless it has children and no data. The path
 * {@code pay/limit} defines the property {@code pay.limit}, but a znode named
 * {@code pay.limit} takes precedence.
 */
public final class ConfigMirrors {

	private static final int READ_TIMEOUT_MILLIS = 60_000;

	private static final int POLL_INTERVAL_MILLIS = 10;

	private final Coordination coordination;

	/**
	 * The mirrors, by context path.
	 */
	private final Map<String, Mirror> mirrors = new LinkedHashMap<>();

	/**
	 * The id of the deleting transaction, for each deleted value.
	 */
	private final Map<ValueAddress, Long> deletions = new ConcurrentHashMap<>();

	/**
	 * Opens a mirror, including data, of each context within the client's namespace.
	 */
	ConfigMirrors(Coordination coordination, Collection<String> contexts) {
		this.coordination = coordination;
		for (String context : contexts) {
			String path = ZKPaths.makePath(coordination.client().getNamespace(), context);
			this.mirrors.put(context, coordination.mirror(path, MirrorOptions.withData()));
		}
	}

	/**
	 * Returns the connection of the import, which is created before any bean.
	 * @return the connection, which is closed with the application
	 */
	public Coordination coordination() {
		return this.coordination;
	}

	/**
	 * Subscribes a listener to all mirrors, and starts recording deletions. A deletion is
	 * forgotten when the znode is created again. The listener runs on ZooKeeper's event
	 * thread. It gets the last change of an event, if any, in the form of Spring Cloud's
	 * watcher.
	 */
	void onChange(Consumer<Optional<TreeCacheEvent>> listener) {
		this.mirrors.forEach((context, mirror) -> mirror.subscribe((event) -> {
			for (NodeChange change : event.changes()) {
				ValueAddress key = ValueAddress.of(context, relativePath(mirror.root(), change.node()));
				if (change instanceof NodeChange.Deleted deleted) {
					this.deletions.put(key, deleted.zxid());
				}
				else {
					this.deletions.remove(key);
				}
			}
			Optional<NodeChange> last = event.changes().stream().reduce((_, later) -> later);
			listener.accept(last.map((change) -> toCacheEvent(context, mirror, change)));
		}));
	}

	private static TreeCacheEvent toCacheEvent(String context, Mirror mirror, NodeChange change) {
		TreeCacheEvent.Type type = switch (change) {
			case NodeChange.Created _ -> TreeCacheEvent.Type.NODE_ADDED;
			case NodeChange.Updated _ -> TreeCacheEvent.Type.NODE_UPDATED;
			case NodeChange.Deleted _ -> TreeCacheEvent.Type.NODE_REMOVED;
		};
		Node node = change.node();
		String path = ZKPaths.makePath(context, relativePath(mirror.root(), node));
		return new TreeCacheEvent(type, new ChildData(path, node.stat(), node.data()));
	}

	/**
	 * Returns the id of the transaction that deleted a value, or {@link Node#UNKNOWN}.
	 * All deletions during an outage count as one transaction.
	 */
	long deletionZxid(ValueAddress key) {
		return this.deletions.getOrDefault(key, Node.UNKNOWN);
	}

	/**
	 * Reads the values for a start, as {@link #read} does, but waits only for the
	 * connection timeout if the connection breaks. If ZooKeeper has lost its data since
	 * the given values were saved, carries them over for each context that has had no
	 * value since.
	 */
	StoredValues readFirst(StoredValues saved, BiConsumer<String, String> onDenied) {
		int connectionTimeout = this.coordination.client().getZookeeperClient().getConnectionTimeoutMs();
		return readAfter((seen) -> saved.limitedTo(findUnwrittenContexts(seen)), connectionTimeout, onDenied);
	}

	/** Returns whether the znode of a context exists, even if it has no values. */
	boolean exists(String context) {
		Mirror mirror = Objects.requireNonNull(this.mirrors.get(context));
		return mirror.snapshot().node(mirror.root()).isPresent();
	}

	/** The child version shows whether an empty context has had values. */
	private Set<String> findUnwrittenContexts(Map<String, Snapshot> snapshots) {
		Set<String> unwritten = new HashSet<>();
		this.mirrors.forEach((context, mirror) -> {
			Snapshot snapshot = Objects.requireNonNull(snapshots.get(context));
			int childChanges = snapshot.node(mirror.root()).map(Node::stat).map(Stat::getCversion).orElse(0);
			if (!isDenied(mirror) && snapshot.size() == 0 && childChanges == 0) {
				unwritten.add(context);
			}
		});
		return unwritten;
	}

	/**
	 * Reads the values from the mirrors. Blocks, and retries while changes are arriving,
	 * so that the result never has a part of a transaction.
	 * @param before the result of the previous read. If ZooKeeper has lost its data, the
	 * missing values are carried over from this result and marked as lost, until they are
	 * written again
	 * @param onDenied callback that receives the context and the reason for each
	 * unreadable context, whose values are retained, and for each single unreadable or
	 * oversized znode, which is skipped
	 * @throws IllegalStateException if the connection is lost, or the read times out
	 */
	StoredValues read(StoredValues before, BiConsumer<String, String> onDenied) {
		return readAfter((_) -> before, READ_TIMEOUT_MILLIS, onDenied);
	}

	@SuppressWarnings("ReferenceEquality") // each session has its own handle
	private StoredValues readAfter(Function<Map<String, Snapshot>, StoredValues> before, int brokenTimeoutMillis,
			BiConsumer<String, String> onDenied) {
		try {
			long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(READ_TIMEOUT_MILLIS);
			WholeSnapshots snapshots = new WholeSnapshots(this.mirrors, READ_TIMEOUT_MILLIS);
			while (awaitMirrors(brokenTimeoutMillis)) {
				if (System.nanoTime() - deadline > 0) {
					throw new TimeoutException("the values have changed without a pause for a minute");
				}
				ZooKeeper handle = this.coordination.currentHandle();
				Map<String, Snapshot> seen = (handle != null) ? snapshots.attempt(handle) : null;
				if (seen == null || !areLoadedOrDenied()) {
					continue;
				}
				Set<String> tree = readTreeMarkers();
				// The markers of another session may belong to another data tree.
				if (handle == this.coordination.currentHandle() && areLoadedOrDenied()) {
					Map<ValueAddress, StoredValue> found = extractValues(seen, onDenied);
					long revision = seen.values().stream().mapToLong(Snapshot::revision).reduce(0, Math::max);
					return before.apply(seen).next(found, tree, revision);
				}
			}
			throw new KeeperException.ConnectionLossException();
		}
		catch (Exception ex) {
			ThreadUtils.checkInterrupted(ex);
			throw new IllegalStateException(
					"The configuration in " + this.mirrors.keySet() + " was not read: " + ex.getMessage(), ex);
		}
	}

	/**
	 * Polls, because a mirror publishes no event for a denial.
	 * @param brokenTimeoutMillis the limit of the whole wait once the connection has
	 * broken
	 */
	private boolean awaitMirrors(int brokenTimeoutMillis) throws InterruptedException {
		int timeout = READ_TIMEOUT_MILLIS;
		for (int waited = 0; waited < timeout
				&& this.coordination.currentHandle() != null; waited += POLL_INTERVAL_MILLIS) {
			if (areLoadedOrDenied()) {
				return true;
			}
			if (!this.coordination.client().getZookeeperClient().isConnected()) {
				timeout = brokenTimeoutMillis;
			}
			Thread.sleep(POLL_INTERVAL_MILLIS);
		}
		return false;
	}

	@SuppressWarnings("ReferenceEquality") // each session has its own handle
	private boolean areLoadedOrDenied() {
		ZooKeeper handle = this.coordination.currentHandle();
		return this.mirrors.values().stream().allMatch((mirror) -> mirror.handle() == handle || isDenied(mirror));
	}

	/** A missing chroot is no denial: the mirror still loads, without any values. */
	private boolean isDenied(Mirror mirror) {
		return mirror.refusal() != null && this.coordination.missingChroot() == null;
	}

	/**
	 * The markers identify ZooKeeper's data tree: none survives a loss of all data.
	 * Roster's own znode also survives the deletion of all configuration. Blocks for one
	 * request per znode.
	 */
	private Set<String> readTreeMarkers() throws KeeperException {
		CuratorFramework client = this.coordination.client();
		Set<String> markers = new HashSet<>();
		Set<String> paths = new HashSet<>(this.mirrors.keySet());
		for (String context : this.mirrors.keySet()) {
			paths.add(topLevelPath(context));
		}
		paths.add(topLevelPath(ConfigZnodes.HISTORY));
		for (String path : paths) {
			readMarker(path).ifPresent(markers::add);
		}
		markers.add(StoredValues.SESSION_MARKER + client.getZookeeperClient().getInstanceIndex());
		return markers;
	}

	private Optional<String> readMarker(String path) throws KeeperException {
		try {
			Stat stat = new BoundedReads(this.coordination.client(), Duration.ofMillis(READ_TIMEOUT_MILLIS)).stat(path);
			// Skip the root znode, which is identical in every ensemble.
			return (stat.getCzxid() != 0) ? Optional.of(stat.getCzxid() + " at " + stat.getCtime()) : Optional.empty();
		}
		catch (KeeperException.NoNodeException | KeeperException.NoAuthException _) {
			// The remaining markers identify the tree.
			return Optional.empty();
		}
	}

	private static String topLevelPath(String path) {
		return path.replaceFirst("(?<=.)/.*", "");
	}

	private Map<ValueAddress, StoredValue> extractValues(Map<String, Snapshot> snapshots,
			BiConsumer<String, String> onDenied) {
		Map<ValueAddress, StoredValue> found = new HashMap<>();
		this.mirrors.forEach((context, mirror) -> {
			if (mirror.handle() == null) {
				String refusal = mirror.refusal();
				if (refusal != null) {
					onDenied.accept(context, refusal);
				}
			}
			Snapshot snapshot = Objects.requireNonNull(snapshots.get(context));
			for (Node node : descendants(snapshot, mirror.root()).toList()) {
				String name = relativePath(mirror.root(), node);
				Stat stat = node.stat();
				byte[] data = Objects.requireNonNullElse(node.data(), new byte[0]);
				if (stat == null || stat.getDataLength() > data.length) {
					onDenied.accept(context, node.path() + " is refused (NoAuth), or larger than jute.maxbuffer");
				}
				else if (data.length > 0 || snapshot.children(node.path()).isEmpty()) {
					ValueAddress key = ValueAddress.of(context, name);
					StoredValue value = new StoredValue(new String(data, StandardCharsets.UTF_8), stat.getMzxid(),
							Instant.ofEpochMilli(stat.getMtime()));
					boolean isDirectChild = !name.contains("/");
					if (isDirectChild || !found.containsKey(key)) {
						found.put(key, value);
					}
				}
			}
		});
		return found;
	}

	private static Stream<Node> descendants(Snapshot snapshot, String path) {
		return snapshot.children(path)
			.stream()
			.flatMap((child) -> Stream.concat(Stream.of(child), descendants(snapshot, child.path())));
	}

	private static String relativePath(String root, Node node) {
		return StringUtils.trimLeadingCharacter(node.path().substring(root.length()), '/');
	}

}
