package io.roster.coordination;

import java.util.Collection;
import java.util.Optional;

/**
 * An immutable view of a mirrored subtree at one point in time.
 */
public interface Snapshot {

	/**
	 * Returns the revision that identifies this state. Compare revisions only for
	 * equality, because a rebuilt ensemble starts again at a low zxid. Two mirrors of the
	 * same subtree assign the same revision to the same state. A transaction that affects
	 * several nodes is reported node by node, each time with the same zxid.
	 * @return the zxid of the newest change that the mirror has seen in the subtree.
	 * Events from servers older than 3.9 carry no zxid, so a unique negative placeholder
	 * may be returned until the zxid has been read
	 */
	long revision();

	/**
	 * Returns whether the subtree has been read at least once.
	 * @return {@code false} before the first read, when the snapshot is empty because
	 * nothing is known yet
	 */
	boolean loaded();

	/**
	 * Returns the node at the given path.
	 * @param path an absolute path
	 * @return the node, or empty if the snapshot does not contain it
	 */
	Optional<Node> node(String path);

	/**
	 * Returns the direct children of the given path.
	 * @param path an absolute path, such as the root's path for the first level
	 * @return the children ordered by name, or an empty collection if there are none
	 */
	Collection<Node> children(String path);

	/**
	 * Returns the number of nodes below the root.
	 * @return the number of nodes, excluding the root
	 */
	int size();

}
