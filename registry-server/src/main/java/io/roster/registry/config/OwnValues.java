package io.roster.registry.config;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;

import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.registry.shared.ZnodeRoots;

/**
 * A snapshot of the root of the configuration without Kafka's settings and credentials.
 * An application may have the name of one of Kafka's folders, so a znode there stays
 * visible if Roster has a history of it.
 *
 * @param root the root of the configuration
 * @param all the snapshot of the whole root
 * @param history the snapshot of the history records
 * @param kafkaFolders the paths of Kafka's folders
 */
public record OwnValues(String root, Snapshot all, Snapshot history, Set<String> kafkaFolders) implements Snapshot {

	/** Returns whether a write of the property would change Kafka's data. */
	boolean isReservedForKafka(PropertyKey key) {
		String folder = this.root + "/" + key.application();
		String path = folder + "/" + key.znodeName();
		return belongsToKafka(folder) || (this.all.node(path).isPresent() && belongsToKafka(path));
	}

	boolean belongsToKafka(String path) {
		if (this.kafkaFolders.stream().noneMatch((folder) -> ZnodeRoots.isIn(path, folder))) {
			return false;
		}
		return this.history.node(ConfigTree.HISTORY_ROOT + path.substring(this.root.length())).isEmpty();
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
		return countBelow(this.root);
	}

	private int countBelow(String path) {
		return children(path).stream().mapToInt((child) -> 1 + countBelow(child.path())).sum();
	}

}
