package io.roster.discovery.spring;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryAutoConfiguration;
import org.springframework.cloud.zookeeper.discovery.ZookeeperServiceWatch;

/**
 * Removes Spring Cloud ZooKeeper's {@link ZookeeperServiceWatch} bean, which cannot be
 * disabled through a condition. The bean would keep a second copy of the tree in a
 * Curator cache, with a watch on each znode. {@link DirectoryHeartbeat} publishes the
 * heartbeat events instead.
 */
final class ServiceWatchRemoval implements BeanDefinitionRegistryPostProcessor {

	private static final String BEAN = "zookeeperServiceWatch";

	/**
	 * Removes the bean definition only if {@link ZookeeperDiscoveryAutoConfiguration}
	 * declares it. An application's own bean of the same name is kept.
	 */
	@Override
	public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
		if (!registry.containsBeanDefinition(BEAN)) {
			return;
		}
		String factoryBeanName = registry.getBeanDefinition(BEAN).getFactoryBeanName();
		if (ZookeeperDiscoveryAutoConfiguration.class.getName().equals(factoryBeanName)) {
			registry.removeBeanDefinition(BEAN);
		}
	}

}
