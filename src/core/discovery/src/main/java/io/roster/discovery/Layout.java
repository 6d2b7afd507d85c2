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
	 * Returns the options of a mirror for a directory that reads only the services that
	 * somebody asks for.
	 * @return the options. If both layouts have the same root, use those of the
	 * sequential layout
	 */
	public MirrorOptions onDemand() {
		return (this == CURATOR) ? MirrorOptions.subtreesOnDemand()
				: MirrorOptions.onDemand((node) -> NodeName.parse(node).service());
	}

}
