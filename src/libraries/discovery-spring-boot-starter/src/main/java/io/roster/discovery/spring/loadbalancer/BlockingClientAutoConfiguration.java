package io.roster.discovery.spring.loadbalancer;

import io.roster.discovery.spring.RosterDiscoveryAutoConfiguration;
import io.roster.discovery.spring.ServiceLookup;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.Ordered;
import org.springframework.web.client.RestClient;

/**
 * {@link AutoConfiguration Auto-configuration} for the {@link DirectUriClient}. The bean
 * replaces only Spring Cloud's default, and keeps its name.
 */
@AutoConfiguration(before = BlockingLoadBalancerClientAutoConfiguration.class,
		after = { RosterDiscoveryAutoConfiguration.class, LoadBalancerAutoConfiguration.class })
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass({ LoadBalancerClientFactory.class, RestClient.class })
@ConditionalOnBean({ ServiceLookup.class, LoadBalancerClientFactory.class })
@Conditional(OnSpringCloudLoadBalancer.class)
public final class BlockingClientAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	LoadBalancerClient blockingLoadBalancerClient(LoadBalancerClientFactory loadBalancerClientFactory) {
		return new DirectUriClient(loadBalancerClientFactory);
	}

}
