package io.roster.discovery.spring.registration;

import java.util.List;
import java.util.Set;

import org.apache.curator.x.discovery.details.InstanceSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;
import org.springframework.cloud.zookeeper.support.ServiceDiscoveryCustomizer;
import org.springframework.core.ResolvableType;

/**
 * Warns about the application's beans that configure Curator's service discovery, which
 * {@link CuratorDiscoveryAdapter} replaces.
 */
final class IgnoredCuratorBeans {

	private static final Logger logger = LoggerFactory.getLogger(IgnoredCuratorBeans.class);

	private static final List<ResolvableType> TYPES = List.of(ResolvableType.forClass(ServiceDiscoveryCustomizer.class),
			ResolvableType.forClassWithGenerics(InstanceSerializer.class, ZookeeperInstance.class));

	private static final Set<String> SPRING_CLOUD_BEANS = Set.of("defaultServiceDiscoveryCustomizer",
			"deprecatedInstanceSerializer");

	private IgnoredCuratorBeans() {
	}

	static void warn(ListableBeanFactory beans) {
		for (ResolvableType type : TYPES) {
			for (String name : beans.getBeanNamesForType(type, true, false)) {
				if (!SPRING_CLOUD_BEANS.contains(name)) {
					logger.warn(
							"Roster's discovery ignores the {} bean '{}'. "
									+ "If you need it, set roster.discovery.enabled=false",
							type.toClass().getSimpleName(), name);
				}
			}
		}
	}

}
