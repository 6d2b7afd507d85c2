package io.roster.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

import io.roster.coordination.path.Paths;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * A mirror of a {@link MemoryEnsemble}, with data or with names only. It has no
 * {@link #handle()}.
 */
final class MemoryMirror implements Mirror {

	private final String root;

	private final MirrorOptions options;

	private final List<MirrorListener> listeners = new CopyOnWriteArrayList<>();

	private TreeSnapshot snapshot;

	private boolean isConnected;

	private @Nullable MemoryRead reading;

	MemoryMirror(String root, MirrorOptions options) {
		this.root = root;
		this.options = options;
		this.snapshot = TreeSnapshot.unread(root);
	}

	void read(MemoryEnsemble ensemble) {
		List<Node> nodes = new ArrayList<>();
		Stream.concat(Stream.of(this.root), ensemble.paths(this.root).stream())
			.map(ensemble::visible)
			.filter(Objects::nonNull)
			.forEach(nodes::add);
		publish(ensemble.zxid(), nodes);
	}

	void readInSteps(MemoryConnection connection) {
		this.reading = new MemoryRead(connection, this::publish);
		this.reading.read(List.of(this.root));
	}

	boolean isReading() {
		return this.reading != null;
	}

	private void publish(long zxid, Collection<Node> nodes) {
		TreeSnapshot before = this.snapshot;
		this.snapshot = TreeSnapshot.of(this.root, zxid, nodes);
		this.reading = null;
		this.isConnected = true;
		tell(new MirrorEvent.Synced(this.snapshot, this.snapshot.changesSince(before), false));
	}

	void take(long zxid, NodeChange change) {
		String path = change.node().path();
		if (!path.equals(this.root) && !Paths.isBelow(this.root, path)) {
			return;
		}
		NodeChange seen = this.options.data() ? change : withoutData(change);
		if (this.reading != null) {
			this.reading.take(seen);
			return;
		}
		this.snapshot = ((seen instanceof NodeChange.Deleted) ? this.snapshot.without(path)
				: this.snapshot.with(seen.node()))
			.withRevision(zxid);
		tell(new MirrorEvent.Changed(this.snapshot, seen));
	}

	/** As an event says it that nothing is read for. */
	private static NodeChange withoutData(NodeChange change) {
		Node node = new Node(change.node().path(), change.node().czxid(), null, null);
		return (change instanceof NodeChange.Created) ? new NodeChange.Created(node)
				: (change instanceof NodeChange.Updated updated) ? new NodeChange.Updated(updated.before(), node)
						: change;
	}

	void disconnect() {
		if (this.reading != null) {
			this.reading = null;
			return;
		}
		this.isConnected = false;
		tell(new MirrorEvent.Disconnected(this.snapshot));
	}

	private void tell(MirrorEvent event) {
		this.listeners.forEach((listener) -> listener.onEvent(event));
	}

	@Override
	public String root() {
		return this.root;
	}

	@Override
	public MirrorOptions options() {
		return this.options;
	}

	@Override
	public void read(String part) {
		// Everything is read.
	}

	@Override
	public ZnodeAccess access() {
		return ZnodeAccess.open();
	}

	@Override
	public Snapshot snapshot() {
		return this.snapshot;
	}

	@Override
	public CompletableFuture<Snapshot> firstSnapshot() {
		return this.snapshot.loaded() ? CompletableFuture.completedFuture(this.snapshot) : new CompletableFuture<>();
	}

	@Override
	public Duration age() {
		return Duration.ZERO;
	}

	@Override
	public boolean stale() {
		return !this.isConnected;
	}

	@Override
	public boolean connected() {
		return this.isConnected;
	}

	@Override
	public @Nullable String refusal() {
		return null;
	}

	@Override
	public @Nullable ZooKeeper handle() {
		return null;
	}

	@Override
	public Subscription subscribe(MirrorListener listener) {
		this.listeners.add(listener);
		if (this.snapshot.loaded()) {
			listener.onEvent(new MirrorEvent.Synced(this.snapshot,
					this.snapshot.changesSince(TreeSnapshot.unread(this.root)), false));
		}
		return () -> this.listeners.remove(listener);
	}

	@Override
	public Subscription observePublications(LongConsumer observer) {
		return () -> {
		};
	}

	@Override
	public void close() {
		this.listeners.clear();
		this.isConnected = false;
	}

}
