package io.roster.discovery;

import io.roster.coordination.MirrorOptions;

/**
 * The layout of the znodes of instances.
 */
public enum Layout {

	/**
	 * Roster's own layout: {@code /servers/<service><ten-digit sequence>}.
	 */
	SEQUENTIAL,

	/**
	 * The layout of Curator and Spring Cloud ZooKeeper: {@code /services/<service>/<id>}.
	 */
	CURATOR;

	/**
	 * Returns the mirror options for a directory that reads each service only when it is
	 * first requested. Curator's layout is loaded by subtree, whereas the sequential
	 * layout groups znodes by the service in their names.
	 * @return the options for this layout. If both layouts share a root, use the options
	 * of the sequential layout
	 */
	public MirrorOptions onDemand() {
		if (this == CURATOR) {
			return MirrorOptions.subtreesOnDemand();
		}
		return MirrorOptions.onDemand((node) -> NodeName.parse(node).service());
	}

}
