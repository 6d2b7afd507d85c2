package io.roster.registry.instances.edits;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.lane.Lanes;
import io.roster.registry.instances.calls.Calls;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;

import org.springframework.stereotype.Component;

/**
 * Finds the services that cannot do without certain instances. An instance that most
 * callers have ejected replaces only another ejected one.
 */
@Component
@RequiredArgsConstructor(access = AccessLevel.PACKAGE)
public class LastInstances {

	private final Directory directory;

	private final Calls calls;

	/**
	 * Returns the services that lose their last usable instance. A lane is not among them
	 * if its requests can go to normal instances.
	 * @param leaving the instances that are to get no more requests
	 * @param mayReplace tests whether one of the other instances counts
	 * @return the names of the services, in the order of the instances
	 */
	public List<String> servicesOf(List<Instance> leaving, Predicate<Instance> mayReplace) {
		Predicate<Instance> isSick = this.calls.findSickInstances();
		Set<String> leavingPaths = leaving.stream().map(Instance::path).collect(Collectors.toSet());
		Predicate<Instance> isReplaced = (instance) -> upInstancesFor(instance.name())
			.filter((other) -> !leavingPaths.contains(other.path()) && mayReplace.test(other))
			.anyMatch((other) -> !isSick.test(other) || isSick.test(instance));
		return leaving.stream()
			.filter(Instance::routable)
			.filter(isReplaced.negate())
			.map(Instance::name)
			.distinct()
			.toList();
	}

	private Stream<Instance> upInstancesFor(String name) {
		return Stream.of(name, Lanes.serviceOf(name))
			.distinct()
			.flatMap((service) -> this.directory.instances(service).instances().stream())
			.filter((instance) -> instance.routable() && !instance.suspect());
	}

}
