package io.roster.coordination;

import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

/**
 * Options that select which nodes and data a {@link Mirror} keeps.
 *
 * @param data whether to read the data and stat of every node. A mirror with data
 * publishes a new node after reading it. A mirror without data publishes the node as soon
 * as the event arrives
 * @param ownSessionOnly whether to keep only the nodes of this process's session
 * @param partOf for an {@linkplain #onDemand on-demand} mirror, the function that maps
 * the name of a child of the root to its part, or {@code null} to read everything
 * @param watchesParts whether each part has its own watch (see
 * {@link #subtreesOnDemand()})
 * @param maxDataBytes the size above which a node is kept without its data
 * @param childrenWithData the number of each node's last children, by name, whose data is
 * kept
 */
public record MirrorOptions(boolean data, boolean ownSessionOnly, @Nullable UnaryOperator<String> partOf,
		boolean watchesParts, int maxDataBytes, int childrenWithData) {

	static final int ALL_CHILDREN = Integer.MAX_VALUE;

	/**
	 * Creates options for a mirror that reads everything up front, rather than on demand,
	 * without a limit on the size of the data.
	 * @param data whether to read the data and stat of every node
	 * @param ownSessionOnly whether to keep only the nodes of this process's session
	 */
	public MirrorOptions(boolean data, boolean ownSessionOnly) {
		this(data, ownSessionOnly, null, false, Integer.MAX_VALUE, ALL_CHILDREN);
	}

	/**
	 * Returns options for a mirror of names, czxids and data. Each created or changed
	 * node costs one read.
	 * @return the options
	 */
	public static MirrorOptions withData() {
		return new MirrorOptions(true, false);
	}

	/**
	 * Returns options like {@link #withData()} that discard large data after the read.
	 * @param maxDataBytes the size above which a node is kept without its data
	 * @return the options
	 */
	public static MirrorOptions withDataUpTo(int maxDataBytes) {
		return new MirrorOptions(true, false, null, false, maxDataBytes, ALL_CHILDREN);
	}

	/**
	 * Returns options like {@link #withData()} for folders of sequential nodes, of which
	 * only the newest matter. Earlier children keep their stat. Their data does not come
	 * back if a later child is deleted.
	 * @param count the number of each node's last children, by name, whose data is kept
	 * @return the options
	 */
	public static MirrorOptions withDataOfLastChildren(int count) {
		return new MirrorOptions(true, false, null, false, Integer.MAX_VALUE, count);
	}

	/**
	 * Returns options for a mirror of names and czxids only. Changes cost no reads.
	 * @return the options
	 */
	public static MirrorOptions namesOnly() {
		return new MirrorOptions(false, false);
	}

	/**
	 * Returns options for a mirror that keeps names, czxids and data only for the parts
	 * that have been {@linkplain Mirror#read requested}. For other parts, the mirror
	 * keeps only the names of the root's children. Those nodes have no stat or data, and
	 * their changes cost no reads.
	 * @param partOf the function that maps the name of a child of the root to its part.
	 * The child's descendants belong to the same part
	 * @return the options
	 */
	public static MirrorOptions onDemand(UnaryOperator<String> partOf) {
		return new MirrorOptions(true, false, partOf, false, Integer.MAX_VALUE, ALL_CHILDREN);
	}

	/**
	 * Returns options for an {@linkplain #onDemand on-demand} mirror in which each child
	 * of the root, with its descendants, is one part. Only requested parts are watched,
	 * so changes within other parts cause no load on the ensemble or this process. When a
	 * child of the root is created or deleted, the mirror lists the children again.
	 * @return the options
	 */
	public static MirrorOptions subtreesOnDemand() {
		return new MirrorOptions(true, false, UnaryOperator.identity(), true, Integer.MAX_VALUE, ALL_CHILDREN);
	}

	/**
	 * Returns options for a mirror of only the ephemeral nodes of this process's session,
	 * with their data, intended for processes that only write. No other nodes are
	 * watched, so changes to the nodes of other sessions cause no load on the ensemble or
	 * this process. The snapshot does not contain the root.
	 * <p>
	 * The mirror lists the session's nodes once per
	 * {@linkplain CoordinationOptions#heartbeat() heartbeat};
	 * {@link Mirror#announceOwnNodes()} avoids these requests. A new node therefore
	 * appears a heartbeat later, rather than with the response to its creation. From then
	 * on, changes to the node are reported immediately, without their zxid.
	 * @return the options
	 */
	public static MirrorOptions ownNodes() {
		return new MirrorOptions(true, true);
	}

}
