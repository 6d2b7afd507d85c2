package io.roster.discovery.spring.loadbalancer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Caches the {@link LoadBalancerLifecycle} beans of each service, which Spring Cloud's
 * clients and gateways look up for every call. The beans are cached only if all are
 * singletons, and only until one is added or removed, or the service's context closes.
 * <p>
 * This class is public and not final, so that applications can advise the bean.
 */
public class CachingClientFactory extends LoadBalancerClientFactory {

	private final Map<String, Lifecycles> lifecyclesByService = new ConcurrentHashMap<>();

	protected CachingClientFactory(LoadBalancerClientsProperties properties) {
		super(properties);
	}

	@Override
	@SuppressWarnings("unchecked") // the cache holds only beans of this type
	public <T> Map<String, T> getInstances(String service, Class<T> type) {
		if (type != LoadBalancerLifecycle.class) {
			return super.getInstances(service, type);
		}
		Lifecycles cached = this.lifecyclesByService.get(service);
		if (cached != null && cached.areCurrent()) {
			return new LinkedHashMap<>((Map<String, T>) cached.beans());
		}
		ConfigurableApplicationContext context = getContext(service);
		// The names are read first, so that a concurrent change invalidates the entry.
		List<BeanNames> names = BeanNames.includingAncestors(context);
		Map<String, T> beans = super.getInstances(service, type);
		String[] expected = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, type);
		// Spring leaves out a bean that calls the service while it is being created.
		if (beans.size() == expected.length && Arrays.stream(expected).allMatch(context::isSingleton)) {
			this.lifecyclesByService.put(service, new Lifecycles(context, names, new LinkedHashMap<>(beans)));
		}
		return beans;
	}

	private record Lifecycles(ConfigurableApplicationContext context, List<BeanNames> names, Map<String, ?> beans) {

		boolean areCurrent() {
			if (!this.context.isActive()) {
				return false;
			}
			for (BeanNames ofOneContext : this.names) {
				if (!ofOneContext.areCurrent()) {
					return false;
				}
			}
			return true;
		}

	}

	@SuppressWarnings("ArrayRecordComponent") // the identity of the array matters
	private record BeanNames(ApplicationContext context, String[] names) {

		static List<BeanNames> includingAncestors(ApplicationContext child) {
			List<BeanNames> all = new ArrayList<>();
			for (ApplicationContext context = child; context != null; context = context.getParent()) {
				all.add(new BeanNames(context, context.getBeanNamesForType(LoadBalancerLifecycle.class)));
			}
			return all;
		}

		/**
		 * Spring returns the same array until a bean is registered or destroyed. Equal
		 * names would not reveal a replaced bean.
		 */
		@SuppressWarnings("ReferenceEquality")
		boolean areCurrent() {
			return this.context.getBeanNamesForType(LoadBalancerLifecycle.class) == this.names;
		}

	}

}
