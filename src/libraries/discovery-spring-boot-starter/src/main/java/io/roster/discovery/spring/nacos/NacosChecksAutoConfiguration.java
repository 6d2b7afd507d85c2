package io.roster.discovery.spring.nacos;

import io.roster.coordination.Coordination;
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
 * {@link AutoConfiguration Auto-configuration} for the checks of an application in which
 * the discovery of both Roster and Nacos is enabled.
 */
@AutoConfiguration(after = RosterDiscoveryAutoConfiguration.class,
		afterName = "com.alibaba.cloud.nacos.discovery.NacosDiscoveryAutoConfiguration")
@ConditionalOnClass(name = NacosChecksAutoConfiguration.NACOS_PROPERTIES)
@ConditionalOnBean(value = RosterDiscoveryProperties.class, type = NacosChecksAutoConfiguration.NACOS_PROPERTIES)
public final class NacosChecksAutoConfiguration {

	static final String NACOS_PROPERTIES = "com.alibaba.cloud.nacos.NacosDiscoveryProperties";

	@Bean
	@ConditionalOnMissingBean
	EnvironmentCheck rosterNacosEnvironmentCheck(Environment environment, RosterDiscoveryProperties roster,
			Coordination coordination) {
		return new EnvironmentCheck(new Settings(environment), roster, coordination);
	}

	@Bean
	@ConditionalOnMissingBean
	RegistrationCheck rosterNacosRegistrationCheck(Environment environment,
			ObjectProvider<ZookeeperRegistration> registration) {
		return new RegistrationCheck(new Settings(environment), registration);
	}

	@Bean
	@ConditionalOnMissingBean
	LoadBalancerWarning rosterNacosLoadBalancerWarning(Environment environment, RosterDiscoveryProperties roster) {
		return new LoadBalancerWarning(new Settings(environment), roster);
	}

}
