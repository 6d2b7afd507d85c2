package io.roster.registry.instances.hosts;

import java.util.List;

import io.roster.discovery.Instance;
import io.roster.registry.instances.registration.AbsentInstance;
import io.roster.registry.shared.problem.Problem;

/**
 * What runs on a host.
 *
 * @param host the host
 * @param instances the instances of the host, ordered by service and port
 * @param absent the absent instances of the host, in the same order
 */
record HostSurvey(Host host, List<Instance> instances, List<AbsentInstance> absent) {

	/** Fails if no instance is registered on the host. */
	HostSurvey requireInstances() {
		if (this.instances.isEmpty()) {
			throw Problem.NO_SUCH_HOST.exception("No instance has the address '" + this.host.name() + "'.");
		}
		return this;
	}

}
