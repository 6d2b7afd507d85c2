package io.roster.registry.instances.check;

import io.roster.registry.instances.registration.HealthCheck.State;

/**
 * The result of one health check call.
 *
 * @param state the resulting state of the check
 * @param output a human-readable reason, which contains nothing from the instance's
 * response except the status code
 * @param timedOut whether the call timed out
 */
record ProbeResult(State state, String output, boolean timedOut) {
}
