package io.roster.locks.spring;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The ShedLock {@code LockProvider} that uses the lock service.
 *
 * @param enabled whether the application gets a ShedLock LockProvider, if it defines none
 * itself
 */
@ConfigurationProperties("roster.locks.shedlock")
record ShedLockProperties(@DefaultValue("true") boolean enabled) {

}
