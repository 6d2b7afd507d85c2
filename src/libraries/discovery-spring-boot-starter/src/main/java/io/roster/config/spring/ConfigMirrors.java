package io.roster.config.spring;

import java.nio.charset.StandardCharsets;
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
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import io.roster.config.spring.StoredValues.Stored;
import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Snapshot;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.utils.ThreadUtils;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

import org.springframework.util.StringUtils;

/**
 * Keeps a {@link Mirror} of each imported znode, so a change costs a few reads. A znode
 * is a value unless it has children and no data. {@code pay/limit} means
 * {@code pay.limit}, and yields to a znode of that name.
 */
public final class ConfigMirrors {

	/** Somebody may write without a pause. Each of these writes leads to another look. */
	private static final int MOST_LOOKS = 10;

	private static final int LONGEST_READ_MILLIS = 60_000;

	private static final int PAUSE_MILLIS = 10;

	private final Coordination coordination;

	/** By context. */
	private final Map<String, Mirror> mirrors = new LinkedHashMap<>();

	private final Map<ValueAddress, Long> deletions = new ConcurrentHashMap<>();

	ConfigMirrors(Coordination coordination, Collection<String> contexts) {
		this.coordination = coordination;
		contexts.forEach((context) -> this.mirrors.put(context, coordination
			.mirror(ZKPaths.makePath(coordination.client().getNamespace(), context), MirrorOptions.withData())));
	}

	/**
	 * The connection of the import, which is there before all beans.
	 * @return the connection. It is closed with the application
	 */
	public Coordination coordination() {
		return this.coordination;
	}

	/** The listener runs on ZooKeeper's event thread. */
	void onChange(Runnable listener) {
		this.mirrors.forEach((context, mirror) -> mirror.subscribe((event) -> {
			for (NodeChange change : event.changes()) {
				this.deletions.compute(ValueAddress.of(context, below(mirror.root(), change.node())),
						(key, before) -> (change instanceof NodeChange.Deleted deleted) ? deleted.zxid() : null);
			}
			listener.run();
		}));
	}

	/** The transaction that has deleted a value. Those of an outage count as one. */
	long deletion(ValueAddress key) {
		return this.deletions.getOrDefault(key, Node.UNKNOWN);
	}

	/**
	 * Looks until no change is under way, so that no transaction is seen in part. Blocks.
	 * @param onDenied gets a context that may not be read, and why. Its values stay
	 */
	StoredValues read(StoredValues before, BiConsumer<String, String> onDenied) {
		try {
			for (int looks = 1; awaitMirrors(); looks++) {
				Map<String, Snapshot> seen = snapshots();
				// The answers follow all events of the transactions in the snapshots.
				Set<String> tree = identify();
				for (Mirror mirror : this.mirrors.values()) {
					mirror.caughtUp().get(LONGEST_READ_MILLIS, TimeUnit.MILLISECONDS);
				}
				if (areRead() && (seen.equals(snapshots()) || looks >= MOST_LOOKS)) {
					return before.next(values(seen, onDenied), tree,
							seen.values().stream().mapToLong(Snapshot::revision).reduce(0, Math::max));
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

	/** A mirror has no event for a refusal. */
	private boolean awaitMirrors() throws InterruptedException {
		for (int waited = 0; waited < LONGEST_READ_MILLIS
				&& this.coordination.currentHandle() != null; waited += PAUSE_MILLIS) {
			if (areRead()) {
				return true;
			}
			Thread.sleep(PAUSE_MILLIS);
		}
		return false;
	}

	private boolean areRead() {
		ZooKeeper handle = this.coordination.currentHandle();
		return this.mirrors.values()
			.stream()
			.allMatch((mirror) -> mirror.handle() == handle || mirror.refusal() != null);
	}

	private Map<String, Snapshot> snapshots() {
		Map<String, Snapshot> snapshots = new HashMap<>();
		this.mirrors.forEach((context, mirror) -> snapshots.put(context, mirror.snapshot()));
		return snapshots;
	}

	private Set<String> identify() throws Exception {
		CuratorFramework client = this.coordination.client();
		Set<String> marks = new HashSet<>();
		Set<String> paths = new HashSet<>(this.mirrors.keySet());
		this.mirrors.keySet().forEach((context) -> paths.add(context.replaceFirst("(?<=.)/.*", "")));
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

	private Map<ValueAddress, Stored> values(Map<String, Snapshot> snapshots, BiConsumer<String, String> onDenied) {
		Map<ValueAddress, Stored> found = new HashMap<>();
		this.mirrors.forEach((context, mirror) -> {
			if (mirror.handle() == null) {
				Optional.ofNullable(mirror.refusal()).ifPresent((refusal) -> onDenied.accept(context, refusal));
			}
			Snapshot snapshot = Objects.requireNonNull(snapshots.get(context));
			descendants(snapshot, mirror.root()).forEach((node) -> {
				String name = below(mirror.root(), node);
				Stat stat = node.stat();
				byte[] data = Objects.requireNonNullElse(node.data(), new byte[0]);
				if (stat == null || stat.getDataLength() > data.length) {
					onDenied.accept(context, node.path() + " is refused (NoAuth), or larger than jute.maxbuffer");
				}
				else if (data.length > 0 || snapshot.children(node.path()).isEmpty()) {
					found.merge(ValueAddress.of(context, name),
							new Stored(new String(data, StandardCharsets.UTF_8), stat.getMzxid(),
									Instant.ofEpochMilli(stat.getMtime())),
							(first, second) -> name.contains("/") ? first : second);
				}
			});
		});
		return found;
	}

	private static Stream<Node> descendants(Snapshot snapshot, String path) {
		return snapshot.children(path)
			.stream()
			.flatMap((child) -> Stream.concat(Stream.of(child), descendants(snapshot, child.path())));
	}

	private static String below(String root, Node node) {
		return StringUtils.trimLeadingCharacter(node.path().substring(root.length()), '/');
	}

}
