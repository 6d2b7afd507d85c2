package io.roster.discovery.spring.loadbalancer;

import io.roster.discovery.Instance;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The zone that this application runs in. It is said once: either as
 * {@code spring.cloud.loadbalancer.zone}, which then stands in the metadata of the
 * application's own instance too, or as
 * {@code spring.cloud.zookeeper.discovery.metadata.zone}, which its load balancer then
 * prefers.
 */
record OwnZone(Environment environment) implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof ZookeeperDiscoveryProperties properties) {
			properties.getMetadata().computeIfAbsent(Instance.ZONE_KEY, (key) -> zone());
		}
		return bean;
	}

	@Nullable String zone() {
		String zone = this.environment.getProperty("spring.cloud.loadbalancer.zone");
		if (!StringUtils.hasText(zone)) {
			zone = this.environment.getProperty("spring.cloud.zookeeper.discovery.metadata.zone");
		}
		return StringUtils.hasText(zone) ? zone.strip() : null;
	}

}
