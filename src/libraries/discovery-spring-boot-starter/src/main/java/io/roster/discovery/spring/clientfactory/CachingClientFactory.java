package io.roster.discovery.spring.clientfactory;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;

/**
 * A factory that caches the singletons of each service's context. Spring Cloud's clients
 * ask for the load balancer and the lifecycle beans at every call. A type that has a bean
 * of another scope is looked up each time.
 */
public class CachingClientFactory extends LoadBalancerClientFactory {

	private final Map<Lookup, Boolean> onlySingletons = new ConcurrentHashMap<>();

	private final Map<Lookup, Object> uniqueBeans = new ConcurrentHashMap<>();

	private final Map<Lookup, Map<String, ?>> allBeans = new ConcurrentHashMap<>();

	/**
	 * Creates a factory without contexts.
	 * @param properties the settings of all services, which are not cached
	 */
	public CachingClientFactory(LoadBalancerClientsProperties properties) {
		super(properties);
	}

	/**
	 * Returns the service's bean of the given type, and caches it if all beans of that
	 * type are singletons. A {@code null} result is not cached.
	 */
	@Override
	public <T> @Nullable T getInstance(String service, Class<T> type) {
		Lookup lookup = new Lookup(service, type);
		Object cached = this.uniqueBeans.get(lookup);
		if (cached != null) {
			return type.cast(cached);
		}
		T bean = super.getInstance(service, type);
		if (bean != null && isCacheable(lookup)) {
			this.uniqueBeans.put(lookup, bean);
		}
		return bean;
	}

	/**
	 * Returns a new map of the service's beans of the given type. The beans are cached
	 * only if all are singletons, and none is missing because it is still being created.
	 */
	@Override
	@SuppressWarnings("unchecked") // the key contains the type
	public <T> @Nullable Map<String, T> getInstances(String service, Class<T> type) {
		Lookup lookup = new Lookup(service, type);
		Map<String, T> cached = (Map<String, T>) this.allBeans.get(lookup);
		if (cached != null) {
			return new LinkedHashMap<>(cached);
		}
		Map<String, T> beans = super.getInstances(service, type);
		// Spring leaves out a bean that calls the service while it is being created.
		if (beans != null && isCacheable(lookup) && beans.size() == beanNames(lookup).length) {
			this.allBeans.put(lookup, new LinkedHashMap<>(beans));
		}
		return beans;
	}

	/**
	 * Returns whether all beans that match the lookup are singletons. The result is
	 * cached.
	 */
	private boolean isCacheable(Lookup lookup) {
		// No computeIfAbsent: the check may create beans that use this factory.
		Boolean cacheable = this.onlySingletons.get(lookup);
		if (cacheable == null) {
			ApplicationContext context = getContext(lookup.service());
			cacheable = Arrays.stream(beanNames(lookup)).allMatch(context::isSingleton);
			this.onlySingletons.put(lookup, cacheable);
		}
		return cacheable;
	}

	/**
	 * Returns the names of the matching beans in the service's context and its ancestors.
	 */
	private String[] beanNames(Lookup lookup) {
		return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(getContext(lookup.service()), lookup.type());
	}

	/**
	 * Closes the contexts of the services, and clears the caches.
	 */
	@Override
	public void destroy() {
		super.destroy();
		this.onlySingletons.clear();
		this.uniqueBeans.clear();
		this.allBeans.clear();
	}

	private record Lookup(String service, Class<?> type) {
	}

}
