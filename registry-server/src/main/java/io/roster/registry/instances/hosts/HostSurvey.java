package io.roster.registry.instances.hosts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.lane.Lanes;
import io.roster.registry.shared.problem.Problem;

/**
 * What runs on a host, and which services can do without it.
 *
 * @param instances the instances of the host, ordered by service and port
 * @param servedElsewhere the services with a usable instance on another host
 */
record HostSurvey(List<Instance> instances, Set<String> servedElsewhere) {

	/**
	 * Searches all services. Fails if the directory has not been loaded yet, or if the
	 * host has no instances.
	 */
	static HostSurvey of(Host host, Directory directory) {
		ServiceCatalog catalog = directory.services();
		Problem.requireLoaded(catalog.loaded(), directory::refusal);
		List<Instance> instances = new ArrayList<>();
		Set<String> servedElsewhere = new HashSet<>();
		for (ServiceCatalog.Entry service : catalog.services()) {
			for (Instance instance : directory.instances(service.name()).instances()) {
				if (host.runs(instance)) {
					instances.add(instance);
				}
				else if (instance.routable() && !instance.suspect() && !Host.isCopy(instance)) {
					servedElsewhere.add(instance.name());
				}
			}
		}
		if (instances.isEmpty()) {
			throw Problem.NO_SUCH_HOST.exception("No instance has the address '" + host.name() + "'.");
		}
		instances.sort(Comparator.comparing(Instance::name)
			.thenComparing(Instance::port, Comparator.nullsFirst(Comparator.naturalOrder())));
		return new HostSurvey(instances, servedElsewhere);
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
