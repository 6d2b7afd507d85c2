package io.roster.registry.instances.hosts;

import java.util.List;
import java.util.Set;

import io.roster.discovery.Instance;
import io.roster.discovery.lane.Lanes;
import io.roster.registry.instances.registration.AbsentInstance;
import io.roster.registry.shared.problem.Problem;

/**
 * What runs on a host, and which services can do without it.
 *
 * @param host the host
 * @param instances the instances of the host, ordered by service and port
 * @param absent the absent instances of the host, in the same order
 * @param servedElsewhere those services of the host that have a usable instance on
 * another host. For a lane, its normal service is checked, too
 */
record HostSurvey(Host host, List<Instance> instances, List<AbsentInstance> absent, Set<String> servedElsewhere) {

	/** Fails if no instance is registered on the host. */
	HostSurvey requireInstances() {
		if (this.instances.isEmpty()) {
			throw Problem.NO_SUCH_HOST.exception("No instance has the address '" + this.host.name() + "'.");
		}
		return this;
	}

	/**
	 * Returns the services whose usable instances all run on the host, by name. A lane is
	 * not among them if its requests can go to normal instances elsewhere.
	 */
	List<String> dependentServices() {
		return this.instances.stream()
			.filter(Instance::routable)
			.map(Instance::name)
			.distinct()
			.filter((name) -> !this.servedElsewhere.contains(name)
					&& !this.servedElsewhere.contains(Lanes.serviceOf(name)))
			.toList();
	}

}
