package io.roster.discovery.spring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

import io.roster.discovery.Instance;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * The cached routable instances of a service, converted for the load balancer.
 *
 * @param source the list from which the instances were converted
 * @param instances the converted instances. Created with {@link List#copyOf}, so that the
 * load balancer sorts the list once rather than for each request
 * @param converted the converted instances, keyed by the identity of their source
 * instance
 * @param byEndpoint the converted instances, keyed by host and port
 */
record RoutableList(List<Instance> source, List<ServiceInstance> instances,
		IdentityHashMap<Instance, ServiceInstance> converted, Map<String, ServiceInstance> byEndpoint) {

	/**
	 * Returns the routable instances of a service from the given cache, first rebuilding
	 * the cache entry if it is missing or was built from a different source list.
	 */
	@SuppressWarnings("ReferenceEquality") // a changed list is a new one
	static List<ServiceInstance> update(Map<String, RoutableList> lists, String service, List<Instance> source) {
		RoutableList list = lists.get(service);
		if (list == null || list.source != source) {
			list = of(source, list);
			lists.put(service, list);
		}
		return list.instances;
	}

	private static RoutableList of(List<Instance> source, @Nullable RoutableList previous) {
		IdentityHashMap<Instance, ServiceInstance> converted = new IdentityHashMap<>();
		List<ServiceInstance> instances = new ArrayList<>();
		Map<String, ServiceInstance> byEndpoint = new HashMap<>();
		for (Instance instance : source) {
			if (instance.routable()) {
				ServiceInstance serviceInstance = converted.computeIfAbsent(instance, (key) -> convert(key, previous));
				instances.add(serviceInstance);
				byEndpoint.put(endpoint(serviceInstance), serviceInstance);
			}
		}
		return new RoutableList(source, List.copyOf(instances), converted, byEndpoint);
	}

	private static ServiceInstance convert(Instance instance, @Nullable RoutableList previous) {
		ServiceInstance existing = (previous != null) ? previous.converted.get(instance) : null;
		if (existing != null) {
			return existing;
		}
		return new RosterServiceInstance(instance);
	}

	/**
	 * Returns the listed instance with the same host and port, or the given instance if
	 * there is none.
	 */
	ServiceInstance find(ServiceInstance instance) {
		return this.byEndpoint.getOrDefault(endpoint(instance), instance);
	}

	private static String endpoint(ServiceInstance instance) {
		return instance.getHost() + ':' + instance.getPort();
	}

}
