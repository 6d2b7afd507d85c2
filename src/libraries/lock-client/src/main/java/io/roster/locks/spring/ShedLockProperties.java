package io.roster.locks.spring;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the ShedLock {@code LockProvider}.
 *
 * @param enabled whether to create a ShedLock LockProvider if the application does not
 * define one
 */
@ConfigurationProperties("roster.locks.shedlock")
record ShedLockProperties(@DefaultValue("true") boolean enabled) {

}
