package io.roster.registry.ensemble.embedded;

import io.roster.locks.queue.FencingFloor;
import io.roster.registry.shared.ZnodeRoots;

/**
 * The lasting znodes that a server has although nobody has used it: the empty roots, the
 * empty folders of Roster's records, and the floor of the fencing tokens.
 *
 * @param roots the configured roots
 */
record ZnodesOfAStart(ZnodeRoots roots) {

	boolean contains(String path, boolean hasData) {
		if (ZnodeRoots.isBelow(path, this.roots.locks())) {
			return FencingFloor.isStoredIn(path.substring(this.roots.locks().length() + 1));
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
