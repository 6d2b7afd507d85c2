package io.roster.locks.spring;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for Spring Integration's {@code LockRegistry}.
 *
 * @param registry how the LockRegistry takes locks: http for the lock service, zookeeper
 * for the application's own ZooKeeper connection. By default zookeeper if the application
 * has such a connection and spring-integration-zookeeper, otherwise http
 * @param root the znode that contains the locks. The lock service and applications that
 * take locks over their own ZooKeeper connection must use the same root
 */
@ConfigurationProperties("roster.locks")
record LockRegistryProperties(@Nullable Kind registry, @DefaultValue("/locks") String root) {

	enum Kind {

		HTTP, ZOOKEEPER

	}

}
