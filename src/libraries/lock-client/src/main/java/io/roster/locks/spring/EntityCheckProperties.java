package io.roster.locks.spring;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the check of Hibernate entities in {@link WithLock}
 * methods.
 *
 * @param enabled whether a locked method compares the entities that Hibernate has loaded
 * before the lock with the database, and updates them
 */
@ConfigurationProperties(EntityCheckProperties.PREFIX)
record EntityCheckProperties(@DefaultValue("true") boolean enabled) {

	static final String PREFIX = "roster.locks.entity-check";

}
