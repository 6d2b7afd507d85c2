package io.roster.registry.instances.lane;

import java.util.Set;

import io.roster.discovery.lane.Lanes;

/**
 * Decides which services and callers count for findings and alerts. A lane with a share
 * serves real users, so it counts. A lane without a share is an experiment, which must
 * neither raise nor suppress an alert.
 *
 * @param sharedLanes the lanes that have a share of the requests
 */
public record FindingScope(Set<String> sharedLanes) {

	/** Takes a registered name, such as {@code bikes} or {@code bikes@canary}. */
	public boolean includes(String name) {
		String lane = Lanes.laneOf(name);
		return lane == null || this.sharedLanes.contains(lane);
	}

}
