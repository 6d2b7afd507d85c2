package io.roster.registry.instances.replicas;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * What a replica publishes about its health checks. An address has the form
 * {@code host:port}.
 *
 * @param takesPart whether the replica tries the samples of other replicas, and takes
 * over their checks. It is {@code false} until its checks start
 * @param sample some addresses that this replica cannot connect to
 * @param reached the addresses in the samples of other replicas that this replica
 * reaches, with the number of consecutive connections
 * @param unreachable the instances that only other replicas reach, if any
 */
public record CheckReport(boolean takesPart, Set<String> sample, Map<String, Integer> reached,
		@Nullable Unreachable unreachable) {

	/**
	 * The report of a replica that has nothing to report.
	 */
	public static final CheckReport EMPTY = new CheckReport(true, Set.of(), Map.of(), null);

	static final CheckReport STARTING = new CheckReport(false, Set.of(), Map.of(), null);

	public CheckReport {
		sample = Set.copyOf(sample);
		reached = Map.copyOf(reached);
	}

	boolean hasSteppedAside() {
		return this.unreachable != null;
	}

	boolean canTakeOver() {
		return this.takesPart && this.unreachable == null;
	}

	/**
	 * The instances that a replica cannot reach, although another replica can.
	 *
	 * @param replica the host and the port of the replica
	 * @param instances the number of instances
	 * @param example the address of one instance
	 */
	public record Unreachable(String replica, int instances, String example) {

	}

}
