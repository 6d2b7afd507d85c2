package io.roster.discovery.spring.loadbalancer;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.roster.discovery.spring.ReserveLookup;
import io.roster.discovery.spring.RosterDiscoveryClient;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.loadbalancer.instances.DirectoryAwareCacheManager;
import io.roster.discovery.spring.loadbalancer.instances.DirectoryInstanceListSupplier;
import io.roster.discovery.spring.loadbalancer.instances.MergingDiscoveryClient;
import io.roster.discovery.spring.loadbalancer.instances.MergingReactiveDiscoveryClient;
import io.roster.discovery.spring.loadbalancer.instances.OtherRegistries;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheProperties;
import org.springframework.cloud.loadbalancer.core.ReactorLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.LoadBalancerEnvironmentPropertyUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Defines the load balancer beans of one service. Spring Cloud creates a child context
 * with these beans when the service is first called.
 * <p>
 * This class is not annotated with {@code @Configuration}, because its beans must not be
 * in the application's context. {@link RosterLoadBalancerAutoConfiguration} registers it
 * with Spring Cloud. Its simple name must differ from the name of Spring Cloud's own
 * class, which would otherwise replace it.
 * <p>
 * Spring Cloud registers default configurations in no defined order. The beans are
 * fallbacks, so that the application's beans take precedence even if they are registered
 * later.
 */
public class RosterLoadBalancerClientConfiguration {

	private static final String REACTIVE_CLIENT = "rosterReactiveDiscoveryClient";

	/**
	 * Creates the {@link LeastRequestsLoadBalancer} for the service of this child
	 * context. Lanes are honored unless {@code roster.lanes.enabled} is {@code false}.
	 */
	@Bean
	@Fallback
	@ConditionalOnMissingBean
	ReactorLoadBalancer<ServiceInstance> rosterLoadBalancer(Environment environment, ServiceLookup lookup,
			ObjectProvider<ServiceInstanceListSupplier> instances, ServiceBalancers balancers, ReserveLookup reserves,
			ApplicationContext context) {
		return new LeastRequestsLoadBalancer(instances, balancers, LoadBalancerClientFactory.getName(environment),
				lookup, reserves, environment.getProperty("roster.lanes.enabled", Boolean.class, true), context);
	}

	/**
	 * Creates the default supplier, which combines the directory with the application's
	 * other discovery clients. Spring Cloud's alternative suppliers
	 * ({@code spring.cloud.loadbalancer.configurations}) use a discovery client instead.
	 */
	@Bean
	@Fallback
	@ConditionalOnMissingBean
	@Conditional(OnDefaultSupplier.class)
	ServiceInstanceListSupplier rosterInstanceListSupplier(Environment environment, ServiceLookup lookup,
			ObjectProvider<DiscoveryClient> clients) {
		String service = LoadBalancerClientFactory.getName(environment);
		List<DiscoveryClient> others = clients.orderedStream()
			.filter((client) -> !(client instanceof CompositeDiscoveryClient))
			.filter((client) -> !(client instanceof RosterDiscoveryClient))
			.toList();
		return new DirectoryInstanceListSupplier(service, lookup, new OtherRegistries(service, others));
	}

	/**
	 * Creates the client for Spring Cloud's alternative suppliers, which look it up in
	 * this context first. Returns {@code null} if the application's client is sufficient.
	 */
	@Bean(autowireCandidate = false)
	@Conditional(OnAlternativeSupplier.class)
	@Nullable DiscoveryClient rosterMergingDiscoveryClient(ApplicationContext context, ServiceLookup lookup) {
		ApplicationContext application = Objects.requireNonNull(context.getParent());
		DiscoveryClient client = application.getBeanProvider(DiscoveryClient.class).getIfUnique();
		if (client instanceof CompositeDiscoveryClient composite && hasOnlyRostersLoadBalancer(context)) {
			String service = LoadBalancerClientFactory.getName(context.getEnvironment());
			return MergingDiscoveryClient.of(composite, service, lookup, cacheTtl(context));
		}
		return null;
	}

	@Bean(autowireCandidate = false)
	@Conditional(OnAlternativeSupplier.class)
	@Nullable ReactiveDiscoveryClient rosterMergingReactiveDiscoveryClient(ApplicationContext context, ServiceLookup lookup) {
		ApplicationContext application = Objects.requireNonNull(context.getParent());
		if (!application.containsBean(REACTIVE_CLIENT) || !hasOnlyRostersLoadBalancer(context)) {
			return null;
		}
		ReactiveDiscoveryClient client = application.getBeanProvider(ReactiveDiscoveryClient.class).getIfUnique();
		if (client instanceof ReactiveCompositeDiscoveryClient composite) {
			ReactiveDiscoveryClient roster = application.getBean(REACTIVE_CLIENT, ReactiveDiscoveryClient.class);
			String service = LoadBalancerClientFactory.getName(context.getEnvironment());
			return MergingReactiveDiscoveryClient.of(composite, roster, service, lookup, cacheTtl(context));
		}
		return null;
	}

	/**
	 * The supplier with health checks keeps each list for its own interval, and fetches
	 * the next one in the background. A Caffeine spec replaces the TTL by its own rules.
	 */
	private static Duration cacheTtl(ApplicationContext context) {
		if (LoadBalancerEnvironmentPropertyUtils.equalToForClientOrDefault(context.getEnvironment(), "configurations",
				"health-check")) {
			return Duration.ZERO;
		}
		LoadBalancerCacheProperties cache = context.getBeanProvider(LoadBalancerCacheProperties.class)
			.getIfUnique(LoadBalancerCacheProperties::new);
		return cache.getCaffeine().getSpec().isEmpty() ? cache.getTtl() : Duration.ZERO;
	}

	/**
	 * Another load balancer, such as Nacos's, may accept only one registry's instances.
	 */
	private static boolean hasOnlyRostersLoadBalancer(ApplicationContext context) {
		String[] names = context.getBeanNamesForType(ReactorLoadBalancer.class, true, false);
		return List.of(names).equals(List.of("rosterLoadBalancer"));
	}

	/**
	 * Decorates the application's load balancer cache with a
	 * {@link DirectoryAwareCacheManager}, or returns {@code null} if there is no such
	 * cache. A condition would not find Spring Cloud's cache manager, because it is not
	 * an autowire candidate.
	 */
	@Bean(autowireCandidate = false)
	@Fallback
	@Nullable LoadBalancerCacheManager rosterLoadBalancerCacheManager(ApplicationContext context, ServiceLookup lookup) {
		ApplicationContext application = Objects.requireNonNull(context.getParent());
		LoadBalancerCacheManager shared = application.getBeanProvider(LoadBalancerCacheManager.class).getIfUnique();
		if (shared == null) {
			return null;
		}
		return new DirectoryAwareCacheManager(shared, lookup);
	}

	/**
	 * Matches if the load balancer's {@code configurations} property is missing or
	 * {@code default}.
	 */
	static class OnDefaultSupplier implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return LoadBalancerEnvironmentPropertyUtils.equalToOrMissingForClientOrDefault(context.getEnvironment(),
					"configurations", "default");
		}

	}

	/**
	 * Matches if the {@code configurations} property selects another of Spring Cloud's
	 * suppliers.
	 */
	static class OnAlternativeSupplier implements Condition {

		private static final List<String> CONFIGURATIONS = List.of("zone-preference", "weighted", "subset",
				"health-check", "request-based-sticky-session", "same-instance-preference", "api-version");

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return CONFIGURATIONS.stream()
				.anyMatch((value) -> LoadBalancerEnvironmentPropertyUtils
					.equalToForClientOrDefault(context.getEnvironment(), "configurations", value));
		}

	}

}
