package io.roster.discovery.balance;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The properties of an instance that are relevant for load balancing.
 *
 * @param identity the key under which requests are counted. It must implement
 * {@code equals} and {@code hashCode}, and distinguish the instance from a later instance
 * with the same name
 * @param zone the zone of the instance (case-insensitive), or {@code null} if unknown
 * @param weight the relative share of the requests. An instance with weight 0 receives no
 * requests as long as another instance is available
 * @param suspect whether the instance may no longer exist, in which case other instances
 * are preferred
 * @param warmUp the age at which the instance receives its full share, or zero for no
 * warm-up
 * @param age the time since the instance was registered
 */
public record Candidate(Object identity, @Nullable String zone, int weight, boolean suspect, Duration warmUp,
		Duration age) {

	/**
	 * Validates the weight.
	 * @throws IllegalArgumentException if the weight is negative
	 */
	public Candidate {
		if (weight < 0) {
			throw new IllegalArgumentException("The weight of an instance is 0 or more, not " + weight);
		}
	}

	/**
	 * Creates a candidate without a warm-up period.
	 */
	public Candidate(Object identity, @Nullable String zone, int weight, boolean suspect) {
		this(identity, zone, weight, suspect, Duration.ZERO, Duration.ZERO);
	}

	/**
	 * Creates a candidate of which only the identity is known.
	 * @param identity the key under which requests are counted
	 * @return a candidate with weight 1 and no zone
	 */
	public static Candidate of(Object identity) {
		return new Candidate(identity, null, 1, false);
	}

	/**
	 * Returns whether the instance is in the given zone, ignoring case. A {@code null}
	 * zone never matches.
	 */
	boolean isInZone(@Nullable String zone) {
		return zone != null && zone.equalsIgnoreCase(this.zone);
	}

}
