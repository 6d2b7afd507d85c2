package io.roster.registry.instances.model;

import java.time.Duration;
import java.util.List;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.http.problem.InvalidRequestException;
import tools.jackson.databind.JsonNode;

/**
 * The data that a client submits to register an instance, through Roster's own API or
 * through another protocol such as Eureka's.
 *
 * @param service a valid service name
 * @param data the instance data that is visible to all consumers
 * @param ttl how long the instance stays registered without a heartbeat. If the instance
 * has checks, the checks determine its lifetime instead
 * @param fields the protocol-specific fields, which are visible only to clients of the
 * same protocol. They are stored in the record, so they use no memory in consumers
 * @param checks the health checks. A failing check takes the instance out of service
 */
public record ClientRegistration(String service, InstanceData data, Duration ttl, JsonNode fields,
		List<HealthCheck> checks) {

	private static final int MAX_CHECKS = 20;

	/**
	 * The maximum number of characters in all checks together. ZooKeeper closes the
	 * connection of a replica that writes more than 1 MB ({@code jute.maxbuffer}), and a
	 * character can take six bytes.
	 */
	private static final int MAX_CHECKS_LENGTH = 50_000;

	/**
	 * Validates the checks, and sets the status to {@code OUT_OF_SERVICE} if any check is
	 * failing.
	 * @throws InvalidRequestException if there are too many checks, or if their
	 * definitions are too long. Their results do not count towards the length
	 */
	public ClientRegistration {
		if (checks.size() > MAX_CHECKS || checks.stream().mapToInt(HealthCheck::length).sum() > MAX_CHECKS_LENGTH) {
			throw new InvalidRequestException("checks", "An instance has at most " + MAX_CHECKS
					+ " checks, and these have at most " + MAX_CHECKS_LENGTH + " characters together.");
		}
		if (checks.stream().anyMatch(HealthCheck::fails)) {
			data = data.withStatus(InstanceStatus.OUT_OF_SERVICE);
		}
	}

	/**
	 * Creates a registration without health checks.
	 * @param service a valid service name
	 * @param data the instance data that is visible to all consumers
	 * @param ttl how long the instance stays registered without a heartbeat
	 * @param fields the protocol-specific fields
	 */
	public ClientRegistration(String service, InstanceData data, Duration ttl, JsonNode fields) {
		this(service, data, ttl, fields, List.of());
	}

	/**
	 * Returns a copy with the given checks. If this registration already has checks, its
	 * status was derived from them, so the status is reset to {@code UP} before the new
	 * checks are applied.
	 * @param checks the new checks
	 * @return the copy
	 */
	public ClientRegistration withChecks(List<HealthCheck> checks) {
		InstanceData baseData = this.checks.isEmpty() ? this.data : this.data.withStatus(InstanceStatus.UP);
		return copy(baseData, this.ttl, checks);
	}

	/**
	 * Returns a copy with the given values, which is out of service if any check is
	 * failing. All copies are created here, so that a new component has to be added in
	 * only one place.
	 * @param data the instance data that is visible to all consumers
	 * @param ttl how long the instance stays registered without a heartbeat
	 * @param checks the health checks
	 * @return the copy, which shares its {@link #fields()} with this registration
	 */
	public ClientRegistration copy(InstanceData data, Duration ttl, List<HealthCheck> checks) {
		return new ClientRegistration(this.service, data, ttl, this.fields, checks);
	}

}
