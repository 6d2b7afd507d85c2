package io.roster.registry.instances.registration;

import java.time.Duration;
import java.util.List;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.http.problem.InvalidRequestException;
import tools.jackson.databind.JsonNode;

/**
 * What a client of another protocol, or of an instance with checks, says about its
 * instance.
 *
 * @param service a valid name
 * @param data what every consumer sees
 * @param ttl how long the instance stays without a heartbeat; with checks, these tell how
 * long it stays
 * @param fields what only clients of the same protocol see: kept in the record, and in no
 * consumer's memory
 * @param checks the checks of the instance. One that fails takes it out of service
 */
public record ClientRegistration(String service, InstanceData data, Duration ttl, JsonNode fields,
		List<HealthCheck> checks) {

	private static final int MOST_CHECKS = 20;

	/**
	 * Of all checks together. ZooKeeper closes the connection of a replica that writes
	 * more than 1 MB ({@code jute.maxbuffer}), and a character can take six bytes.
	 */
	private static final int LONGEST_CHECKS = 50_000;

	/**
	 * Takes an instance out of service whose check fails.
	 * @throws InvalidRequestException if there are too many checks, or if they are too
	 * long. Their results do not count
	 */
	public ClientRegistration {
		if (checks.size() > MOST_CHECKS || checks.stream().mapToInt(HealthCheck::length).sum() > LONGEST_CHECKS) {
			throw new InvalidRequestException("checks", "An instance has at most " + MOST_CHECKS
					+ " checks, and these have at most " + LONGEST_CHECKS + " characters together.");
		}
		if (checks.stream().anyMatch(HealthCheck::fails)) {
			data = data.withStatus(InstanceStatus.OUT_OF_SERVICE);
		}
	}

	/**
	 * An instance without checks.
	 * @param service a valid name
	 * @param data what every consumer sees
	 * @param ttl how long the instance stays without a heartbeat
	 * @param fields what only clients of the same protocol see
	 */
	public ClientRegistration(String service, InstanceData data, Duration ttl, JsonNode fields) {
		this(service, data, ttl, fields, List.of());
	}

	/**
	 * The same with other checks. Where checks are replaced, the status was theirs.
	 * @param checks the checks
	 * @return the registration
	 */
	ClientRegistration withChecks(List<HealthCheck> checks) {
		InstanceData own = this.checks.isEmpty() ? this.data : this.data.withStatus(InstanceStatus.UP);
		return copy(own, this.ttl, checks);
	}

	/**
	 * Returns a copy with the given values. Every copy is created here, so that a new
	 * component is passed on in one place.
	 * @param data what every consumer sees
	 * @param ttl how long the instance stays without a heartbeat
	 * @param checks the checks of the instance
	 * @return the copy, which shares its {@link #fields()} with this registration
	 */
	public ClientRegistration copy(InstanceData data, Duration ttl, List<HealthCheck> checks) {
		return new ClientRegistration(this.service, data, ttl, this.fields, checks);
	}

}
