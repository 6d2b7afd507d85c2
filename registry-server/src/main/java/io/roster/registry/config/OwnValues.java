package io.roster.registry.config;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;

import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.neighbours.OtherProducts;
import io.roster.registry.shared.ZnodeRoots;

/**
 * A snapshot of the root of the configuration without Kafka's folders, which contain its
 * settings and credentials.
 *
 * @param all the snapshot of the whole root
 * @param kafkaFolders the paths of the hidden folders
 */
record OwnValues(Snapshot all, Set<String> kafkaFolders) implements Snapshot {

	static OwnValues of(Snapshot all, String root) {
		return new OwnValues(all, OtherProducts.kafkaFolders(root, (path) -> all.node(path).isPresent()));
	}

	boolean belongsToKafka(String path) {
		return this.kafkaFolders.stream().anyMatch((folder) -> ZnodeRoots.isIn(path, folder));
	}

	@Override
	public long revision() {
		return this.all.revision();
	}

	@Override
	public boolean loaded() {
		return this.all.loaded();
	}

	@Override
	public Optional<Node> node(String path) {
		return belongsToKafka(path) ? Optional.empty() : this.all.node(path);
	}

	@Override
	public Collection<Node> children(String path) {
		Collection<Node> children = this.all.children(path);
		if (this.kafkaFolders.isEmpty()) {
			return children;
		}
		return children.stream().filter((child) -> !belongsToKafka(child.path())).toList();
	}

	@Override
	public int size() {
		int hidden = this.kafkaFolders.stream()
			.flatMap((path) -> this.all.node(path).stream())
			.mapToInt(this::sizeOf)
			.sum();
		return this.all.size() - hidden;
	}

	private int sizeOf(Node tree) {
		return 1 + this.all.children(tree.path()).stream().mapToInt(this::sizeOf).sum();
	}

}
