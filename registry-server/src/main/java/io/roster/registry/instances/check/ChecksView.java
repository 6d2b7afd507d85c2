package io.roster.registry.instances.check;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The API representation of the replicas that cannot make their health checks.
 */
@Schema(name = "Checks", description = "The state of the health checks of all replicas.")
record ChecksView(@Schema(
		description = "One for each replica that cannot reach instances, ordered by replica") List<UnreachableInstances> unreachable) {

	/**
	 * The instances that one replica cannot reach, although another replica can.
	 */
	@Schema(name = "UnreachableInstances",
			description = "Instances that one replica cannot connect to, although another replica can.")
	record UnreachableInstances(
			@Schema(description = "The host and the port of the replica", example = "roster-3:8760") String replica,
			@Schema(description = "How many instances", example = "10") int instances,
			@Schema(description = "The address of one of them", example = "10.0.0.7:8080") String example) {

	}

}
