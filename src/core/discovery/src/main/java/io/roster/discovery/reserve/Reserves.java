package io.roster.discovery.reserve;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Snapshot;
import io.roster.coordination.Subscription;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.Layout;
import io.roster.discovery.lane.Lanes;
import org.jspecify.annotations.Nullable;

/**
 * The reserves that one application has asked for. Until the first one, nothing is read
 * or watched. Thread-safe, and nothing blocks.
 */
public final class Reserves implements AutoCloseable {

	/** Callers may invent names, and each name that is followed costs a watch. */
	static final int MOST_NAMES = 1_000;

	private final Coordination coordination;

	private final Map<String, CompletableFuture<Void>> reads = new ConcurrentHashMap<>();

	private final Map<String, Parsed> lists = new ConcurrentHashMap<>();

	private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

	private @Nullable Mirror mirror;

	/**
	 * Begins without a reserve.
	 * @param coordination the connection
	 */
	public Reserves(Coordination coordination) {
		this.coordination = coordination;
	}

	/**
	 * Reads the reserve of a service, and follows it from now on. After 1,000 names, a
	 * service without a reserve is not followed: the listeners get its name when it has
	 * one.
	 * @param service the name of a service, which need not have a reserve
	 * @return completes on ZooKeeper's event thread, and never while ZooKeeper is
	 * unreachable
	 */
	public CompletableFuture<Void> read(String service) {
		if (isBeyondLimit(service) && mirror().snapshot().node(ReserveFormat.ROOT + "/" + service).isEmpty()) {
			return CompletableFuture.completedFuture(null);
		}
		CompletableFuture<Void> read = this.reads.computeIfAbsent(service, (name) -> new CompletableFuture<>());
		mirror().read(service);
		return read.copy();
	}

	private boolean isBeyondLimit(String service) {
		return this.reads.size() >= MOST_NAMES && !this.reads.containsKey(service);
	}

	private synchronized Mirror mirror() {
		if (this.mirror == null) {
			this.mirror = this.coordination.mirror(ReserveFormat.ROOT, MirrorOptions.subtreesOnDemand());
			Subscription unused = this.mirror.subscribe(this::onEvent);
		}
		return this.mirror;
	}

	/**
	 * The reserve of a service, from all centres.
	 * @param service the name of a service
	 * @return the same list until it changes; {@code null} if it has not been read. The
	 * instances have the name {@code service@reserve}
	 */
	public @Nullable List<Instance> instances(String service) {
		Parsed parsed = this.lists.get(service);
		return (parsed != null) ? parsed.instances() : null;
	}

	/**
	 * Follows all reserves that are read.
	 * @param listener gets the name of the service, on ZooKeeper's event thread
	 * @return ends it
	 */
	public Subscription subscribe(Consumer<String> listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	private void onEvent(MirrorEvent event) {
		Set<String> services = new HashSet<>(this.lists.keySet());
		if (event instanceof MirrorEvent.PartsRead read) {
			services.addAll(read.parts());
		}
		services.forEach((service) -> update(service, event.snapshot()));
		for (NodeChange change : event.changes()) {
			String name = change.node().name();
			if (isBeyondLimit(name) && change.node().path().equals(ReserveFormat.ROOT + "/" + name)) {
				this.listeners.forEach((listener) -> listener.accept(name));
			}
		}
	}

	private void update(String service, Snapshot snapshot) {
		List<Node> nodes = List.copyOf(snapshot.children(ReserveFormat.ROOT + "/" + service));
		Parsed before = this.lists.get(service);
		if (before == null || !before.nodes().equals(nodes)) {
			this.lists.put(service, new Parsed(nodes,
					List.copyOf(nodes.stream().flatMap((node) -> instances(service, node)).toList())));
			this.reads.computeIfAbsent(service, (name) -> new CompletableFuture<>()).complete(null);
			this.listeners.forEach((listener) -> listener.accept(service));
		}
	}

	private static Stream<Instance> instances(String service, Node centre) {
		return ReserveFormat.read(centre).entrySet().stream().map((each) -> {
			InstanceData data = each.getValue();
			return Instance.of(centre.name() + "/" + each.getKey(), Lanes.registeredName(service, Lanes.RESERVE), null,
					centre.path() + "/" + each.getKey(), data, null, Layout.SEQUENTIAL, 0, null, null, false);
		});
	}

	@Override
	public synchronized void close() {
		if (this.mirror != null) {
			this.mirror.close();
		}
	}

	private record Parsed(List<Node> nodes, List<Instance> instances) {

	}

}
