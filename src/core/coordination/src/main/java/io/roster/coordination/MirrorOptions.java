package io.roster.coordination;

import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

/**
 * What a mirror keeps.
 *
 * @param data whether the data and the stat of every node are read. A mirror with data
 * publishes a created node when its data is there; one without publishes it at its event,
 * without a read.
 * @param ownSessionOnly whether only the nodes of this process's own session are kept
 * @param partOf for a mirror {@linkplain #onDemand on demand}, the part to which a node
 * directly below the root belongs, by its name; {@code null} for a mirror that reads
 * everything
 * @param watchesParts whether each part has a watch of its own, see
 * {@link #subtreesOnDemand()}
 * @param maxDataBytes the size above which a node is kept without its data
 */
public record MirrorOptions(boolean data, boolean ownSessionOnly, @Nullable UnaryOperator<String> partOf,
		boolean watchesParts, int maxDataBytes) {

	/**
	 * A mirror that reads everything.
	 * @param data whether the data and the stat of every node are read
	 * @param ownSessionOnly whether only the nodes of this process's own session are kept
	 */
	public MirrorOptions(boolean data, boolean ownSessionOnly) {
		this(data, ownSessionOnly, null, false);
	}

	/** Creates options without a limit for the size of the data. */
	public MirrorOptions(boolean data, boolean ownSessionOnly, @Nullable UnaryOperator<String> partOf,
			boolean watchesParts) {
		this(data, ownSessionOnly, partOf, watchesParts, Integer.MAX_VALUE);
	}

	/**
	 * Names, czxids and data: one read for each created or changed node.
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
		return new MirrorOptions(true, false, null, false, maxDataBytes);
	}

	/**
	 * Names and czxids only: no read for any change.
	 * @return the options
	 */
	public static MirrorOptions namesOnly() {
		return new MirrorOptions(false, false);
	}

	/**
	 * Names, czxids and data of the parts that somebody {@linkplain Mirror#read asks
	 * for}. Of the others the mirror has the names directly below the root: their nodes
	 * have no stat and no data, and a change of them costs no read.
	 * @param partOf the part to which a node directly below the root belongs, by its
	 * name. What stands below the node belongs to the same part
	 * @return the options
	 */
	public static MirrorOptions onDemand(UnaryOperator<String> partOf) {
		return new MirrorOptions(true, false, partOf, false);
	}

	/**
	 * The same where each node directly below the root is a part, with all that stands
	 * below it. Changes below the other nodes cost neither the ensemble nor this process
	 * anything, as nothing is watched there. When a node directly below the root comes or
	 * goes, the mirror lists their names.
	 * @return the options
	 */
	public static MirrorOptions subtreesOnDemand() {
		return new MirrorOptions(true, false, UnaryOperator.identity(), true);
	}

	/**
	 * The ephemeral nodes of this process's own session, and nobody else's: for those who
	 * only write. Other sessions' changes cost neither the ensemble nor this process
	 * anything, as nothing is watched but the own nodes. The mirror asks for their names
	 * once a {@link CoordinationOptions#heartbeat() heartbeat}: a created node is there a
	 * heartbeat later, and not at the answer to its creation. From then on, what others
	 * do to the node is told at once, without the zxid. The root is not among the nodes.
	 * {@link Mirror#announceOwnNodes()} saves these requests.
	 * @return the options
	 */
	public static MirrorOptions ownNodes() {
		return new MirrorOptions(true, true);
	}

}
