package io.roster.registry.instances.replicas;

import java.util.List;
import java.util.Map;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import org.jspecify.annotations.Nullable;

/**
 * What a replica publishes about its health checks. An address has the form
 * {@code host:port}.
 *
 * @param takesPart whether the replica tries the samples of other replicas, and takes
 * over their checks. It is {@code false} until its checks start, and for 0.1.0-preview.9
 * @param sample some addresses that this replica cannot connect to
 * @param reached the addresses in the samples of other replicas that this replica
 * reaches, with the number of consecutive connections
 * @param unreachable the instances that only other replicas reach, if any
 */
public record CheckReport(Boolean takesPart, Set<String> sample, Map<String, Integer> reached,
		@Nullable Unreachable unreachable) {

	/**
	 * The report of a replica that has nothing to report.
	 */
	public static final CheckReport EMPTY = new CheckReport(true, Set.of(), Map.of(), null);

	static final CheckReport STARTING = new CheckReport(false, Set.of(), Map.of(), null);

	public CheckReport(@Nullable Boolean takesPart, @Nullable Set<String> sample,
			@Nullable Map<String, Integer> reached, @Nullable Unreachable unreachable) {
		this.takesPart = Boolean.TRUE.equals(takesPart);
		this.sample = (sample != null) ? Set.copyOf(sample) : Set.of();
		this.reached = (reached != null) ? Map.copyOf(reached) : Map.of();
		this.unreachable = unreachable;
	}

	boolean hasSteppedAside() {
		return this.takesPart && this.unreachable != null;
	}

	boolean canTakeOver() {
		return this.takesPart && this.unreachable == null;
	}

	/** Without these fields, 0.1.0-preview.9 ignores the offers of this replica. */
	@JsonAnyGetter
	Map<String, List<String>> fieldsOfOlderReplicas() {
		return Map.of("questions", List.of(), "answering", List.of(), "lost", List.of(), "silent", List.of());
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
