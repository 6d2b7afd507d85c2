package io.roster.registry.instances.check;

import java.util.regex.Pattern;

import io.roster.registry.instances.model.HealthCheck.State;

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

	private static final Pattern STATUS_CODE = Pattern.compile(": \\d{3}$");

	static ProbeResult of(State state, String output) {
		return new ProbeResult(state, output, false, false);
	}

	/** Returns whether the given output of a call has the status code of an answer. */
	static boolean hasStatusCode(String output) {
		return STATUS_CODE.matcher(output).find();
	}

}
