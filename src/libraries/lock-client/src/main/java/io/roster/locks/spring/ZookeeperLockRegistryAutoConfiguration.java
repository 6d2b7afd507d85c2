package io.roster.locks.spring;

import org.apache.curator.framework.CuratorFramework;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.zookeeper.lock.ZookeeperLockRegistry;

/**
 * {@link AutoConfiguration Auto-configuration} for Spring Integration's
 * {@link ZookeeperLockRegistry}, if the application has its own ZooKeeper connection. The
 * locks are ephemeral znodes of that connection's session, and share their queues with
 * the leases of the lock service. This auto-configuration is applied last, so that it
 * does not replace the lock store of another library.
 */
@AutoConfiguration(afterName = "org.springframework.cloud.zookeeper.ZookeeperAutoConfiguration")
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass({ ZookeeperLockRegistry.class, CuratorFramework.class })
@ConditionalOnBean(CuratorFramework.class)
@ConditionalOnProperty(name = "roster.locks.registry", havingValue = "zookeeper", matchIfMissing = true)
@EnableConfigurationProperties(LockRegistryProperties.class)
public final class ZookeeperLockRegistryAutoConfiguration {

	private static final Logger log = LoggerFactory.getLogger(ZookeeperLockRegistryAutoConfiguration.class);

	/**
	 * Creates a registry with the configured root. The registry tracks its held locks,
	 * and publishes {@link HeldLocksInDoubt} if the connection is suspended or lost while
	 * it holds any.
	 */
	@Bean
	@ConditionalOnMissingBean(LockRegistry.class)
	ZookeeperLockRegistry rosterLockRegistry(CuratorFramework client, LockRegistryProperties properties,
			ApplicationContext context) {
		log.info("Spring Integration's LockRegistry uses ZooKeeper");
		return new HoldingZookeeperLockRegistry(client, properties.root(), new LockEventPublisher(context)::publish);
	}

	@Bean
	OtherLockStoreWarning rosterLockRegistryWarning(ConfigurableListableBeanFactory beans) {
		return new OtherLockStoreWarning(LockRegistry.class, ZookeeperLockRegistry.class, beans);
	}

}
