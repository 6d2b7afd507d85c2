package io.roster.registry.instances.check;

import io.roster.registry.instances.registration.HealthCheck.State;

/**
 * The result of one health check call.
 *
 * @param state the resulting state of the check
 * @param output a human-readable reason, which contains nothing from the instance's
 * response except the status code
 * @param timedOut whether the call timed out
 * @param unanswered whether the call failed without an answer of the instance, so that
 * the cause may be this replica or its network
 */
record ProbeResult(State state, String output, boolean timedOut, boolean unanswered) {

	/**
	 * Returns a result that every replica would get.
	 */
	static ProbeResult of(State state, String output) {
		return new ProbeResult(state, output, false, false);
	}

	static ProbeResult ofFailedCall(String output) {
		return new ProbeResult(State.CRITICAL, output, false, true);
	}

	static ProbeResult ofTimeout(String output) {
		return new ProbeResult(State.CRITICAL, output, true, true);
	}

}
