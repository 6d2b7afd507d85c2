package io.roster.coordination;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

import io.roster.coordination.path.Paths;

/**
 * Selects what a mirror keeps of each node: the data, or only the name.
 * <p>
 * An on-demand mirror keeps the data of its requested parts. A part is a named group of
 * the root's children with their subtrees. In discovery, a part is a service. Below
 * {@code /servers}, it consists of all znodes with the same service name before the
 * sequence number. In Curator's layout, each service is a child of the root and has its
 * own watch.
 */
final class NodeSelection {

	private final String root;

	private final MirrorOptions options;

	private final Set<String> requestedParts = ConcurrentHashMap.newKeySet();

	/** The requested parts that the watch has begun to read. Written under the lock. */
	private volatile Set<String> keptParts = Set.of();

	NodeSelection(String root, MirrorOptions options) {
		this.root = root;
		this.options = options;
	}

	String root() {
		return this.root;
	}

	boolean keepsData() {
		return this.options.data();
	}

	boolean watchesParts() {
		return this.options.watchesParts();
	}

	/**
	 * Requests a part, from any thread.
	 * @return whether the part is new, and must be read
	 */
	boolean request(String part) {
		if (this.options.partOf() == null || (watchesParts() && !Paths.isValidName(part))) {
			return false;
		}
		return this.requestedParts.add(part);
	}

	/**
	 * Keeps the data of all requested parts from now on.
	 * @return the parts that were not kept before
	 */
	Set<String> keepRequestedParts() {
		Set<String> requested = Set.copyOf(this.requestedParts);
		if (requested.equals(this.keptParts)) {
			return Set.of();
		}
		Set<String> newParts = new HashSet<>(requested);
		newParts.removeAll(this.keptParts);
		this.keptParts = requested;
		return Collections.unmodifiableSet(newParts);
	}

	Set<String> keptParts() {
		return this.keptParts;
	}

	/**
	 * Returns whether only the name of the node is kept, because its part is not.
	 */
	boolean keepsOnlyName(String path) {
		return this.options.partOf() != null && Paths.isBelow(this.root, path) && !isPartOf(path, this.keptParts);
	}

	boolean readsDataOf(String path) {
		return keepsData() && !keepsOnlyName(path);
	}

	/**
	 * Returns whether the path belongs to one of the given parts, as determined by its
	 * first segment below the root. Always {@code false} for the root itself, and if this
	 * is not an on-demand mirror.
	 */
	boolean isPartOf(String path, Set<String> parts) {
		UnaryOperator<String> partOf = this.options.partOf();
		return partOf != null && Paths.isBelow(this.root, path)
				&& parts.contains(partOf.apply(Paths.firstSegmentBelow(this.root, path)));
	}

	/**
	 * Returns the names of those children whose data is not kept, because of later ones.
	 */
	List<String> supersededAmong(Collection<String> names) {
		int count = names.size() - this.options.childrenWithData();
		return (count > 0) ? names.stream().sorted().limit(count).toList() : List.of();
	}

	/**
	 * Returns the tree with the node, and without the data that the node supersedes.
	 */
	TreeSnapshot add(Node node, TreeSnapshot tree) {
		TreeSnapshot after = tree.with(node);
		int kept = this.options.childrenWithData();
		if (kept == MirrorOptions.ALL_CHILDREN || node.path().equals(this.root)) {
			return after;
		}
		Node superseded = after.childBeforeLast(Paths.parent(node.path()), kept);
		if (superseded == null) {
			return after;
		}
		boolean isItselfSuperseded = node.path().compareTo(superseded.path()) < 0;
		return after.with((isItselfSuperseded ? node : superseded).withoutData());
	}

	/**
	 * Returns the node without its data if the data is larger than the mirror's limit.
	 */
	Node limit(Node node) {
		return node.limitedTo(this.options.maxDataBytes());
	}

}
