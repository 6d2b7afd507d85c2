package io.roster.locks.spring;

import io.roster.locks.client.LockClient;
import io.roster.locks.shedlock.RosterLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} for a ShedLock {@link LockProvider} backed
 * by the lock service, unless the application defines its own {@code LockProvider}. This
 * auto-configuration is applied last, so that it does not replace the lock store of
 * another library.
 */
@AutoConfiguration(after = LockClientAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(LockProvider.class)
@ConditionalOnBean(LockClient.class)
@ConditionalOnBooleanProperty(name = "roster.locks.shedlock.enabled", matchIfMissing = true)
@EnableConfigurationProperties(ShedLockProperties.class)
public final class ShedLockAutoConfiguration {

	private static final Logger log = LoggerFactory.getLogger(ShedLockAutoConfiguration.class);

	@Bean
	@ConditionalOnMissingBean(LockProvider.class)
	RosterLockProvider rosterLockProvider(LockClient client) {
		log.info("ShedLock's LockProvider uses Roster's lock service");
		return new RosterLockProvider(client);
	}

	@Bean
	ShedLockNameCheck rosterShedLockNameCheck(ConfigurableListableBeanFactory beans, Environment environment) {
		return new ShedLockNameCheck(beans, environment);
	}

	@Bean
	OtherLockStoreWarning rosterLockProviderWarning(ConfigurableListableBeanFactory beans) {
		return new OtherLockStoreWarning(LockProvider.class, RosterLockProvider.class, beans);
	}

}
