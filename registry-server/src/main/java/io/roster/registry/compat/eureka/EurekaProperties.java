package io.roster.registry.compat.eureka;

import java.net.URI;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for the time in which applications move from Eureka servers to Roster.
 *
 * @param peers the URLs of the Eureka servers that learn of all instances here, while
 * applications move from Eureka to Roster
 */
@ConfigurationProperties("roster.eureka")
record EurekaProperties(@DefaultValue List<URI> peers) {
}
