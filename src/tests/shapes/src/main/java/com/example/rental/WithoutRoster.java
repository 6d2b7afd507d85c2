package com.example.rental;

import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWarDeployment;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.zookeeper.config.ConfigWatcher;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperAutoServiceRegistration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans that plain Spring Cloud ZooKeeper lacks in some shapes. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingClass(LockListeners.LOCK_CLIENT)
class WithoutRoster {

	/** No bean needs the watcher, so lazy initialization would never create it. */
	@Bean
	static LazyInitializationExcludeFilter eagerConfigWatcher() {
		return LazyInitializationExcludeFilter.forBeanTypes(ConfigWatcher.class);
	}

	/** Spring Cloud waits for an embedded web server. */
	@Bean
	@ConditionalOnWarDeployment
	ApplicationListener<ApplicationReadyEvent> warRegistration(ZookeeperAutoServiceRegistration registration) {
		return (event) -> registration.start();
	}

}
