package io.roster.acceptance.siege;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.acceptance.RunningApplication;

/**
 * A service as the attacker knows it.
 *
 * @param name the name of the module
 * @param process the process
 * @param keys an API key of the attacker's for each role
 * @param operations what the service describes in its OpenAPI document, and what it hides
 */
record Target(String name, RunningApplication process, Map<String, String> keys, List<Operation> operations) {

	/** The attacker's API key with a role. */
	String key(String role) {
		return Objects.requireNonNull(this.keys.get(role), role);
	}

	int port() {
		return this.process.port();
	}

}
