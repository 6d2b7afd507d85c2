package io.roster.discovery.spring.loadbalancer;

import java.util.List;

import io.roster.discovery.spring.RosterDiscoveryAutoConfiguration;
import io.roster.discovery.spring.ServiceLookup;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.Ordered;

/**
 * {@link AutoConfiguration Auto-configuration} for the {@link CachingClientFactory}. The
 * bean replaces only Spring Cloud's default, and keeps its name.
 */
@AutoConfiguration(before = LoadBalancerAutoConfiguration.class,
		after = { RosterDiscoveryAutoConfiguration.class, AheadOfTimeLoadBalancerAutoConfiguration.class })
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnBean(ServiceLookup.class)
@Conditional(OnSpringCloudLoadBalancer.class)
public final class ClientFactoryAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	LoadBalancerClientFactory loadBalancerClientFactory(LoadBalancerClientsProperties properties,
			ObjectProvider<List<LoadBalancerClientSpecification>> configurations) {
		LoadBalancerClientFactory factory = new CachingClientFactory(properties);
		factory.setConfigurations(configurations.getIfAvailable(List::of));
		return factory;
	}

}
