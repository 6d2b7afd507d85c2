package io.roster.registry.instances.imports;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.InstanceData;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.registry.instances.registration.ImportedInstances;
import io.roster.registry.shared.ZnodeRoots;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;

/**
 * The znodes of all reserves. They are persistent, and need no heartbeat. So neither a
 * cut nor a restart writes anything, or reaches a caller.
 */
@Slf4j
final class ReserveStore implements AutoCloseable {

	private final Mirror mirror;

	/** By path, what was parsed or formatted last. */
	private final Map<String, Stored> stored = new ConcurrentHashMap<>();

	private final Map<String, Formatted> formatted = new ConcurrentHashMap<>();

	private final AtomicBoolean failing = new AtomicBoolean();

	ReserveStore(Coordination coordination) {
		this.mirror = coordination.mirror(ReserveFormat.ROOT, MirrorOptions.withData());
	}

	boolean isLoaded() {
		return this.mirror.snapshot().loaded();
	}

	private Stream<Node> nodes() {
		Snapshot snapshot = this.mirror.snapshot();
		return snapshot.children(ReserveFormat.ROOT)
			.stream()
			.flatMap((service) -> snapshot.children(service.path()).stream());
	}

	/** The services that have a reserve in a centre, in order. */
	List<String> services(String centre) {
		return nodes().filter((node) -> node.name().equals(centre)).map(ReserveStore::service).toList();
	}

	private static String service(Node centre) {
		return centre.path().substring(ReserveFormat.ROOT.length() + 1, centre.path().lastIndexOf('/'));
	}

	private static String path(String service, String centre) {
		return ReserveFormat.ROOT + "/" + service + "/" + centre;
	}

	/** The instances by their ids: the same map until they change. */
	Map<String, InstanceData> read(String service, String centre) {
		String path = path(service, centre);
		Node node = this.mirror.snapshot().node(path).orElse(null);
		Stored now = this.stored.compute(path, (key, before) -> (node == null) ? null
				: (before != null && before.node().equals(node)) ? before : new Stored(node, ReserveFormat.read(node)));
		return (now != null) ? now.instances() : Map.of();
	}

	/**
	 * Writes what differs, and blocks for that. What fails is written by the next call.
	 */
	void write(String centre, Map<String, Map<String, InstanceData>> services) {
		ImportedInstances.writeAll(services.entrySet(), (each) -> write(each.getKey(), centre, each.getValue()),
				(each, failure) -> {
					if (!this.failing.getAndSet(true)) {
						log.warn("The reserve of {} cannot be written: {}", each.getKey(), failure.toString());
					}
				});
	}

	@SuppressWarnings("ReferenceEquality") // a changed list is a new one
	private CompletableFuture<?> write(String service, String centre, Map<String, InstanceData> instances) {
		String path = path(service, centre);
		Formatted now = this.formatted.compute(path,
				(key, before) -> instances.isEmpty() ? null : (before != null && before.instances() == instances)
						? before : new Formatted(instances, ReserveFormat.write(instances)));
		byte[] data = (now != null) ? now.written().data() : new byte[0];
		Node node = this.mirror.snapshot().node(path).orElse(null);
		if ((node == null) ? data.length == 0 : (data.length > 0 && Arrays.equals(node.data(), data))) {
			return CompletableFuture.completedFuture(null);
		}
		return Tasks.bounded(change(path, node != null, data).thenApply(Reply::required)
			.thenCompose((reply) -> this.mirror.caughtUp())
			.thenRun(() -> this.failing.set(false)));
	}

	/** How many instances did not fit when this replica last wrote a reserve. */
	int missing(String service, String centre) {
		Formatted last = this.formatted.get(path(service, centre));
		return (last != null) ? last.written().missing() : 0;
	}

	private CompletableFuture<Reply> change(String path, boolean exists, byte[] data) {
		Znodes znodes = Znodes.inStepWith(this.mirror);
		String parent = path.substring(0, path.lastIndexOf('/'));
		if (!exists) {
			// Usually just these two znodes are missing. Each step of ensure is a
			// transaction.
			Op service = znodes.creation(parent, new byte[0], ZnodeGrant.READABLE, CreateMode.PERSISTENT);
			Op centre = znodes.creation(path, data, ZnodeGrant.READABLE, CreateMode.PERSISTENT);
			return znodes.commit(List.of(service, centre))
				.thenCompose((reply) -> reply.isDone() ? CompletableFuture.completedFuture(reply)
						: znodes.ensure(ZnodeRoots.ROSTER, ZnodeGrant.PRIVATE)
							.thenCompose((root) -> znodes.ensure(path, data, ZnodeGrant.READABLE)));
		}
		if (data.length > 0) {
			return znodes.commit(List.of(Op.setData(path, data, Znodes.ANY)));
		}
		// The service's own znode stays while another centre is below it.
		return znodes.delete(path).thenCompose((reply) -> znodes.delete(parent).thenApply((ignored) -> reply));
	}

	/**
	 * Deletes the reserves of centres that are no longer imported.
	 * @return whether none is left
	 */
	boolean keepOnly(Set<String> centres) {
		nodes().filter((node) -> !centres.contains(node.name()))
			.forEach((node) -> write(node.name(), Map.of(service(node), Map.of())));
		return isLoaded() && nodes().allMatch((node) -> centres.contains(node.name()));
	}

	@Override
	public void close() {
		this.mirror.close();
	}

	private record Stored(Node node, Map<String, InstanceData> instances) {

	}

	private record Formatted(Map<String, InstanceData> instances, ReserveFormat.Written written) {

	}

}
