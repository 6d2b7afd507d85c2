package io.roster.discovery.spring.loadbalancer;

import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.balance.EjectionListener;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.spring.EmptyLanes;
import io.roster.discovery.spring.ReserveLookup;
import io.roster.discovery.spring.RosterDiscoveryAutoConfiguration;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.calls.CallReportConfiguration;
import io.roster.discovery.spring.calls.CalledServices;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.zookeeper.discovery.dependency.ConditionalOnDependenciesPassed;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependencies;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpRequest;

/**
 * {@link AutoConfiguration Auto-configuration} that makes Spring Cloud LoadBalancer send
 * each request to a healthy instance that is not busy. A service that has its own load
 * balancer configuration keeps it.
 * <p>
 * Roster's failover replaces Spring Cloud's retries, even with
 * {@code spring.cloud.loadbalancer.retry.enabled=true}. Spring Cloud would also retry
 * {@code POST} requests and requests that timed out. To use its retries, set
 * {@code roster.discovery.failover.enabled=false}.
 */
@AutoConfiguration(after = RosterDiscoveryAutoConfiguration.class,
		beforeName = { "org.springframework.cloud.client.loadbalancer.LoadBalancerAutoConfiguration",
				"org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerClientAutoConfiguration" },
		afterName = { "org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration",
				"org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration" })
@ConditionalOnBean({ ServiceLookup.class, ReactiveLoadBalancer.Factory.class })
@Import({ FailoverImportSelector.class, CallReportConfiguration.class, OwnZone.class })
@LoadBalancerClients(defaultConfiguration = RosterLoadBalancerClientConfiguration.class)
public final class RosterLoadBalancerAutoConfiguration {

	/**
	 * Creates the registry of the load balancers for the application's zone. Ejections
	 * are logged and passed to the listeners. Failed requests count against an instance
	 * unless {@code roster.discovery.outlier-detection.enabled} is {@code false}.
	 */
	@Bean
	ServiceBalancers rosterServiceBalancers(ReserveLookup lookup, Environment environment, OwnZone own,
			ObjectProvider<EjectionListener<ServiceInstance>> listeners, CalledServices called, Directory directory) {
		ServiceBalancers balancers = new ServiceBalancers(called, lookup::unwrap, own.zone(),
				new EjectionLog(listeners),
				Binder.get(environment).bind("roster.discovery.outlier-detection.enabled", Boolean.class).orElse(true));
		EmptyLanes.subscribe(directory, balancers::discard);
		return balancers;
	}

	/**
	 * Creates the tracker of requests in flight. Uses a no-op observation registry unless
	 * the application has a unique one.
	 */
	@Bean
	InFlightRequests rosterInFlightRequests(ServiceBalancers balancers,
			ObjectProvider<ObservationRegistry> observations, ObjectProvider<GatewayAttempts> gateway) {
		return new InFlightRequests(balancers, observations.getIfUnique(() -> ObservationRegistry.NOOP),
				gateway.getIfAvailable());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(HttpRequest.class)
	@ConditionalOnDependenciesPassed
	@ConditionalOnProperty(name = "spring.cloud.zookeeper.dependency.resttemplate.enabled", matchIfMissing = true)
	@ConditionalOnProperty(name = "spring.cloud.zookeeper.loadbalancer.enabled", havingValue = "false")
	static class DependencyConfiguration {

		@Bean
		DependencyHeaders rosterDependencyHeaders(ObjectProvider<ZookeeperDependencies> dependencies) {
			return new DependencyHeaders(dependencies.getIfAvailable(ZookeeperDependencies::new));
		}

	}

}
