package io.roster.registry.instances.registration;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * Settings of instances that are registered over HTTP.
 *
 * @param defaultTtl how long an instance stays registered without a heartbeat, if its
 * registration does not specify a time to live
 * @param minTtl the shortest time to live that a registration may request. At least 1s
 * @param maxTtl the longest time to live that a registration may request
 * @param maxNames the maximum size of the names of all instances that are registered over
 * HTTP, in ZooKeeper's list of all instances. Further registrations are rejected with
 * status 429. The list, which also has the names of all other instances, must be smaller
 * than 1 MB
 * @param maxData the maximum size of the data of all instances that are registered over
 * HTTP. Further registrations are rejected with status 429. Each ZooKeeper member keeps
 * this data in its memory
 * @param maxPercentPerPrincipal how much of roster.registrations.max-names and
 * roster.registrations.max-data one principal may use, in percent. Without configured
 * credentials there are no principals
 */
@ConfigurationProperties("roster.registrations")
public record RegistrationProperties(@DefaultValue("30s") Duration defaultTtl, @DefaultValue("1s") Duration minTtl,
		@DefaultValue("24h") Duration maxTtl, @DefaultValue("768KB") DataSize maxNames,
		@DefaultValue("32MB") DataSize maxData, @DefaultValue("75") int maxPercentPerPrincipal) {

	private static final Duration SHORTEST_TTL = Duration.ofSeconds(1);

	/**
	 * Validates that {@code 1s <= minTtl <= defaultTtl <= maxTtl}, and that the
	 * percentage per principal is from 1 to 100.
	 */
	public RegistrationProperties {
		if (minTtl.compareTo(SHORTEST_TTL) < 0 || defaultTtl.compareTo(minTtl) < 0
				|| maxTtl.compareTo(defaultTtl) < 0) {
			throw new IllegalArgumentException(
					"roster.registrations must have 1s <= min-ttl <= default-ttl <= max-ttl, but has min-ttl=" + minTtl
							+ ", default-ttl=" + defaultTtl + ", max-ttl=" + maxTtl);
		}
		Assert.isTrue(maxPercentPerPrincipal >= 1 && maxPercentPerPrincipal <= 100,
				"roster.registrations.max-percent-per-principal must be from 1 to 100, but is "
						+ maxPercentPerPrincipal);
	}

}
