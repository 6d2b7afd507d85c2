package io.roster.registry.instances.registration;

import java.time.Duration;

import io.roster.discovery.Instance;

/**
 * An instance that has just been registered or renewed.
 *
 * @param instance the instance
 * @param ttl how long the instance stays registered after a heartbeat
 * @param expiresIn the guaranteed remaining lifetime, based on the time at which the last
 * write was sent; never negative
 */
public record InstanceWithTtl(Instance instance, Duration ttl, Duration expiresIn) {
}
