package io.roster.locks.spring;

import io.roster.locks.client.LockClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * {@link AutoConfiguration Auto-configuration} for a Spring Integration
 * {@link LockRegistry} backed by the lock service. This auto-configuration is applied
 * last, so that it does not replace the lock store of another library.
 */
@AutoConfiguration(after = { LockClientAutoConfiguration.class, ZookeeperLockRegistryAutoConfiguration.class })
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(DistributedLock.class)
@ConditionalOnBean(LockClient.class)
@ConditionalOnProperty(name = "roster.locks.registry", havingValue = "http", matchIfMissing = true)
public final class LockRegistryAutoConfiguration {

	private static final Logger log = LoggerFactory.getLogger(LockRegistryAutoConfiguration.class);

	@Bean
	@ConditionalOnMissingBean(LockRegistry.class)
	RosterLockRegistry rosterLockRegistry(LockClient client) {
		log.info("Spring Integration's LockRegistry uses Roster's lock service");
		return new RosterLockRegistry(client);
	}

	@Bean
	@ConditionalOnMissingBean(name = "rosterLockRegistryWarning")
	OtherLockStoreWarning rosterLockRegistryWarning(ConfigurableListableBeanFactory beans) {
		return new OtherLockStoreWarning(LockRegistry.class, RosterLockRegistry.class, beans);
	}

}
