package io.roster.locks.spring;

import java.util.Optional;

import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;

/** The lock store of another library. By its name, it would come after Roster's. */
@AutoConfiguration
class VendorAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	LockProvider vendorProvider() {
		return (configuration) -> Optional.empty();
	}

	@Bean
	@ConditionalOnMissingBean(LockRegistry.class)
	DefaultLockRegistry vendorRegistry() {
		return new DefaultLockRegistry();
	}

}
