package io.roster.discovery.spring.loadbalancer;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.discovery.balance.Ejection;
import io.roster.discovery.balance.EjectionListener;

import org.springframework.cloud.client.ServiceInstance;

/**
 * The instances that an application has ejected. The end of an ejection, a second later,
 * changes nothing here.
 */
final class Ejections implements EjectionListener<ServiceInstance> {

	private final Map<String, Set<String>> instances = new ConcurrentHashMap<>();

	@Override
	public void ejected(ServiceInstance instance, Ejection ejection) {
		this.instances.computeIfAbsent(instance.getServiceId(), (service) -> ConcurrentHashMap.newKeySet())
			.add(instance.getInstanceId());
	}

	Set<String> of(String service) {
		return this.instances.getOrDefault(service, Set.of());
	}

}
