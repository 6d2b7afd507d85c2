package io.roster.registry.compat.eureka;

import java.net.URI;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for migrating applications from Eureka servers to Roster.
 *
 * @param peers the URLs of the Eureka servers to which all instances are replicated while
 * applications move from Eureka to Roster
 */
@ConfigurationProperties("roster.eureka")
record EurekaProperties(@DefaultValue List<URI> peers) {
}
