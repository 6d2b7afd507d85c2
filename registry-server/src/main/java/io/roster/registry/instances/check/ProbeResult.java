package io.roster.registry.instances.check;

import io.roster.registry.instances.registration.HealthCheck.State;

/**
 * The result of one health check call.
 *
 * @param state the resulting state of the check
 * @param output a human-readable reason, which contains nothing from the instance's
 * response except the status code
 * @param timedOut whether the call timed out
 * @param connectFailed whether the host name was unknown, or no connection came about.
 * Only such a failure may be the fault of this replica
 */
record ProbeResult(State state, String output, boolean timedOut, boolean connectFailed) {

	static ProbeResult of(State state, String output) {
		return new ProbeResult(state, output, false, false);
	}

}
