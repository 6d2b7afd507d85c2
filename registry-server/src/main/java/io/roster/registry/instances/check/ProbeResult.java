package io.roster.registry.instances.check;

import io.roster.registry.instances.registration.HealthCheck.State;

/**
 * What came of one call.
 *
 * @param state the result
 * @param output the reason for people. Nothing of what the instance has answered but the
 * status
 * @param late whether the call has reached its time limit
 */
record ProbeResult(State state, String output, boolean late) {
}
