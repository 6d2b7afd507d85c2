package io.roster.registry.shared.secrets;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * What callers see of the applications that they may not configure.
 *
 * @param showValuesToViewers whether viewers and clients see all stored values, with
 * masks only for the passwords that Roster recognizes. By default they see only booleans,
 * numbers, durations, sizes, log levels and placeholders without a default
 */
@ConfigurationProperties("roster.config")
record ViewerProperties(@DefaultValue("false") boolean showValuesToViewers) {
}
