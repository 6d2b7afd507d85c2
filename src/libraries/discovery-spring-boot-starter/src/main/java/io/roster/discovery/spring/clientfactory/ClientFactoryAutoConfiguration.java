package io.roster.discovery.spring.clientfactory;

import io.roster.discovery.spring.RosterDiscoveryAutoConfiguration;
import io.roster.discovery.spring.ServiceLookup;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;

/**
 * {@link AutoConfiguration Auto-configuration} for the {@link CachingClientFactory}. The
 * bean has Spring Cloud's name, and backs off if there is another factory.
 */
@AutoConfiguration(before = LoadBalancerAutoConfiguration.class, after = RosterDiscoveryAutoConfiguration.class,
		afterName = "io.roster.discovery.spring.loadbalancer.AheadOfTimeLoadBalancerAutoConfiguration")
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnBean(ServiceLookup.class)
@ConditionalOnBooleanProperty(name = "spring.cloud.loadbalancer.enabled", matchIfMissing = true)
public final class ClientFactoryAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	LoadBalancerClientFactory loadBalancerClientFactory(LoadBalancerClientsProperties properties,
			ObjectProvider<LoadBalancerClientSpecification> configurations) {
		LoadBalancerClientFactory factory = new CachingClientFactory(properties);
		factory.setConfigurations(configurations.orderedStream().toList());
		return factory;
	}

}
