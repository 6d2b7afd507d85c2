package io.roster.locks.spring;

import org.apache.curator.framework.CuratorFramework;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.zookeeper.lock.ZookeeperLockRegistry;

/**
 * {@link AutoConfiguration Auto-configuration} for Spring Integration's
 * {@link ZookeeperLockRegistry}, if the application has a ZooKeeper connection of its
 * own. The locks are ephemeral znodes of this session, in the same queues as the leases
 * of the lock service.
 */
@AutoConfiguration(afterName = "org.springframework.cloud.zookeeper.ZookeeperAutoConfiguration")
@ConditionalOnClass({ ZookeeperLockRegistry.class, CuratorFramework.class })
@ConditionalOnBean(CuratorFramework.class)
@ConditionalOnProperty(name = "roster.locks.registry", havingValue = "zookeeper", matchIfMissing = true)
@EnableConfigurationProperties(LockRegistryProperties.class)
public final class ZookeeperLockRegistryAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(LockRegistry.class)
	ZookeeperLockRegistry lockRegistry(CuratorFramework client, LockRegistryProperties properties,
			ApplicationContext context) {
		HoldingZookeeperLockRegistry registry = new HoldingZookeeperLockRegistry(client, properties.root(),
				new LockEvents(context)::publish);
		registry.setCacheCapacity(properties.zookeeper().cacheCapacity());
		return registry;
	}

}
