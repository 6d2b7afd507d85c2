package io.roster.coordination;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.roster.coordination.path.Paths;
import org.apache.zookeeper.data.Stat;

/**
 * The full read of a mirror of names, with the requests of a {@link SubtreeReader}: level
 * by level, it reads the stats and then lists the children. Events arrive in between. So
 * the stat of a znode can be older than its children, and a hidden child can be missing.
 */
final class MemoryRead {

	private final MemoryConnection connection;

	private final BiConsumer<Long, Collection<Node>> publisher;

	private final Map<String, Node> nodes = new HashMap<>();

	private final Set<String> listed = new HashSet<>();

	private final Set<String> changed = new LinkedHashSet<>();

	private boolean isLastRound;

	private long zxid;

	/**
	 * Creates a read that has not begun.
	 * @param publisher receives the revision and the nodes at the end
	 */
	MemoryRead(MemoryConnection connection, BiConsumer<Long, Collection<Node>> publisher) {
		this.connection = connection;
		this.publisher = publisher;
	}

	/** Reads the given znodes and all below them. */
	void read(List<String> paths) {
		send("stat", paths, (ensemble) -> {
			List<Node> found = paths.stream()
				.filter((path) -> ensemble.node(path) != null)
				.map((path) -> Objects.requireNonNull(ensemble.visible(path)))
				.toList();
			return () -> onRead(found);
		});
	}

	private void onRead(List<Node> found) {
		List<String> parents = new ArrayList<>();
		for (Node node : found) {
			this.nodes.put(node.path(), node);
			this.changed.remove(node.path());
			Stat stat = node.stat();
			if (stat != null && stat.getNumChildren() > 0 && this.listed.add(node.path())) {
				parents.add(node.path());
			}
		}
		if (!parents.isEmpty()) {
			list(parents);
		}
		else if (!this.isLastRound && !this.changed.isEmpty()) {
			this.isLastRound = true;
			read(List.copyOf(this.changed));
		}
		else {
			this.publisher.accept(this.zxid, this.nodes.values());
		}
	}

	private void list(List<String> parents) {
		send("list", parents, (ensemble) -> {
			List<String> children = parents.stream()
				.flatMap((parent) -> ensemble.names(parent).stream().map((name) -> Paths.child(parent, name)))
				.toList();
			return () -> read(children.stream().filter((child) -> !this.nodes.containsKey(child)).toList());
		});
	}

	private void send(String name, List<String> paths, Function<MemoryEnsemble, Runnable> request) {
		this.connection.send(name, paths, (ensemble) -> {
			long zxidOfAnswer = ensemble.zxid();
			Runnable answer = request.apply(ensemble);
			return () -> {
				this.zxid = zxidOfAnswer;
				answer.run();
			};
		}, () -> {
		});
	}

	/** Applies an event, whose node has no stat. */
	void take(NodeChange change) {
		String path = change.node().path();
		if (change instanceof NodeChange.Deleted) {
			this.nodes.remove(path);
			this.listed.remove(path);
			this.changed.remove(path);
			return;
		}
		if (change instanceof NodeChange.Created) {
			this.nodes.put(path, change.node());
		}
		if (this.isLastRound) {
			this.nodes.computeIfPresent(path, (key, known) -> change.node());
		}
		else {
			this.changed.add(path);
		}
	}

}
