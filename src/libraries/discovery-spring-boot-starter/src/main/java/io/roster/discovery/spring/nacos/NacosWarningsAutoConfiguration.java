package io.roster.discovery.spring.nacos;

import io.roster.discovery.spring.RosterDiscoveryAutoConfiguration;
import io.roster.discovery.spring.RosterDiscoveryProperties;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} for the warnings of an application in
 * which the discovery of both Roster and Nacos is enabled. The manual documents the names
 * of the warnings' loggers, so that users can turn off each warning.
 */
@AutoConfiguration(after = RosterDiscoveryAutoConfiguration.class,
		afterName = "com.alibaba.cloud.nacos.discovery.NacosDiscoveryAutoConfiguration")
@ConditionalOnClass(name = NacosWarningsAutoConfiguration.NACOS_PROPERTIES)
@ConditionalOnBean(value = RosterDiscoveryProperties.class, type = NacosWarningsAutoConfiguration.NACOS_PROPERTIES)
public final class NacosWarningsAutoConfiguration {

	static final String NACOS_PROPERTIES = "com.alibaba.cloud.nacos.NacosDiscoveryProperties";

	@Bean
	@ConditionalOnMissingBean
	EnvironmentWarning rosterNacosEnvironmentWarning(Environment environment, RosterDiscoveryProperties roster) {
		return new EnvironmentWarning(new Settings(environment), roster);
	}

	@Bean
	@ConditionalOnMissingBean
	RegistrationWarning rosterNacosRegistrationWarning(Environment environment,
			ObjectProvider<ZookeeperRegistration> registration) {
		return new RegistrationWarning(new Settings(environment), registration);
	}

	@Bean
	@ConditionalOnMissingBean
	LoadBalancerWarning rosterNacosLoadBalancerWarning(Environment environment, RosterDiscoveryProperties roster) {
		return new LoadBalancerWarning(new Settings(environment), roster);
	}

}
