package io.roster.discovery.spring;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

import io.roster.discovery.Instance;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * A list for the load balancer, and by identity the instances that it was made of. The
 * list is one of {@link List#copyOf}, so that the load balancer sorts it once and not for
 * each request.
 */
record RoutableList(List<Instance> source, List<ServiceInstance> instances,
		IdentityHashMap<Instance, ServiceInstance> converted, Map<String, ServiceInstance> byEndpoint) {

	/** The instances of a service, which are made anew only if their source is new. */
	@SuppressWarnings("ReferenceEquality") // a changed list is a new one
	static List<ServiceInstance> update(Map<String, RoutableList> lists, String service, List<Instance> source) {
		RoutableList list = lists.get(service);
		if (list == null || list.source != source) {
			list = of(source, list);
			lists.put(service, list);
		}
		return list.instances;
	}

	private static RoutableList of(List<Instance> source, @Nullable RoutableList before) {
		IdentityHashMap<Instance, ServiceInstance> converted = new IdentityHashMap<>();
		List<ServiceInstance> instances = List.copyOf(source.stream()
			.filter(Instance::routable)
			.map((each) -> converted.computeIfAbsent(each, (instance) -> convert(instance, before)))
			.toList());
		Map<String, ServiceInstance> byEndpoint = new HashMap<>();
		instances.forEach((each) -> byEndpoint.put(endpoint(each), each));
		return new RoutableList(source, instances, converted, byEndpoint);
	}

	private static ServiceInstance convert(Instance instance, @Nullable RoutableList before) {
		ServiceInstance known = (before != null) ? before.converted.get(instance) : null;
		return (known != null) ? known : new RosterServiceInstance(instance);
	}

	/** The listed instance with the same host and port, or else the given one. */
	ServiceInstance find(ServiceInstance instance) {
		return this.byEndpoint.getOrDefault(endpoint(instance), instance);
	}

	private static String endpoint(ServiceInstance instance) {
		return instance.getHost() + ':' + instance.getPort();
	}

}
