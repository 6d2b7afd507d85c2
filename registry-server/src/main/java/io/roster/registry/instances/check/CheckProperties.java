package io.roster.registry.instances.check;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the health checks that registry-server performs.
 *
 * @param allowLoopback whether registry-server also checks instances at loopback
 * addresses, such as 127.0.0.1, if credentials are configured. Everybody who can register
 * an instance can then make registry-server call any port of its own machine
 */
@ConfigurationProperties("roster.checks")
record CheckProperties(@DefaultValue("false") boolean allowLoopback) {
}
