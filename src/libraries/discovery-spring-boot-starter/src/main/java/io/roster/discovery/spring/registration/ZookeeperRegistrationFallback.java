package io.roster.discovery.spring.registration;

import java.util.List;
import java.util.stream.Stream;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperAutoServiceRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperServiceRegistry;

/**
 * Lets an application register at Roster and at another registry at the same time. Spring
 * Cloud asks for its one {@link AutoServiceRegistration}, and would fail to start with
 * two. The other registry's beans answer to that, and both register.
 */
final class ZookeeperRegistrationFallback implements BeanFactoryPostProcessor {

	private static final List<Class<?>> TYPES = List.of(ZookeeperAutoServiceRegistration.class,
			ZookeeperServiceRegistry.class, ZookeeperRegistration.class);

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		TYPES.stream()
			.flatMap((type) -> Stream.of(beans.getBeanNamesForType(type, true, false)))
			.filter(beans::containsBeanDefinition)
			.map(beans::getBeanDefinition)
			.forEach((bean) -> ((AbstractBeanDefinition) bean).setFallback(true));
	}

}
