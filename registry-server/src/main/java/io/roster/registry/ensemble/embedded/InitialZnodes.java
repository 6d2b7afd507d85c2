package io.roster.registry.ensemble.embedded;

import io.roster.locks.queue.FencingFloor;
import io.roster.registry.shared.ZnodeRoots;

/**
 * The persistent znodes that exist on a server that has been started but never used: the
 * empty roots, the empty parents of Roster's records, and the floor of the fencing
 * tokens.
 *
 * @param roots the configured roots
 */
record InitialZnodes(ZnodeRoots roots) {

	/**
	 * Returns whether the given znode is one that an unused server also has. Below the
	 * lock root, only the fencing token floor qualifies. Any other znode must have no
	 * data, and must be a configured root, an ancestor of one, or part of the
	 * {@code /roster} tree.
	 */
	boolean contains(String path, boolean hasData) {
		if (ZnodeRoots.isBelow(path, this.roots.locks())) {
			return FencingFloor.isFloorZnode(path.substring(this.roots.locks().length() + 1));
		}
		if (hasData) {
			return false;
		}
		return ZnodeRoots.isIn(path, ZnodeRoots.ROSTER) || isRootOrItsParent(path);
	}

	private boolean isRootOrItsParent(String path) {
		return ZnodeRoots.isIn(this.roots.instances(), path) || ZnodeRoots.isIn(this.roots.services(), path)
				|| ZnodeRoots.isIn(this.roots.locks(), path) || ZnodeRoots.isIn(this.roots.config(), path);
	}

}
