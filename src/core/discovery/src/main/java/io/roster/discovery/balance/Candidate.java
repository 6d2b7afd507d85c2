package io.roster.discovery.balance;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * What the balancer must know about an instance.
 *
 * @param identity what its requests are counted under, with {@code equals} and
 * {@code hashCode}: it must tell an instance from a later one of the same name
 * @param zone where it runs, upper and lower case being alike; {@code null} if it does
 * not say
 * @param weight how large a share of the requests it wants, compared with the others: 0
 * for none, as long as there is another
 * @param suspect whether it may be gone already, so that other instances come first
 * @param warmUp the age at which the instance gets its full share; zero for at once
 * @param age for how long the instance has been registered
 */
public record Candidate(Object identity, @Nullable String zone, int weight, boolean suspect, Duration warmUp,
		Duration age) {

	public Candidate {
		if (weight < 0) {
			throw new IllegalArgumentException("The weight of an instance is 0 or more, not " + weight);
		}
	}

	/** An instance without a warm-up. */
	public Candidate(Object identity, @Nullable String zone, int weight, boolean suspect) {
		this(identity, zone, weight, suspect, Duration.ZERO, Duration.ZERO);
	}

	/**
	 * An instance of which nothing is known but itself.
	 * @param identity what its requests are counted under
	 * @return one of weight 1, without a zone
	 */
	public static Candidate of(Object identity) {
		return new Candidate(identity, null, 1, false);
	}

	boolean isIn(@Nullable String zone) {
		return zone != null && zone.equalsIgnoreCase(this.zone);
	}

}
