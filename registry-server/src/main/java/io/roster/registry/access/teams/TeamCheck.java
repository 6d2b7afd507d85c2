package io.roster.registry.access.teams;

import io.roster.registry.access.acl.AclProperties;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Fails the startup if teams are configured but this server has no ZooKeeper user,
 * because the ensemble would be open to everyone.
 */
@Component
class TeamCheck {

	TeamCheck(AclProperties properties, Environment environment) {
		String username = environment.getProperty("roster.zookeeper.username");
		if (!properties.teams().isEmpty() && !StringUtils.hasText(username)) {
			throw new InvalidConfigurationPropertyValueException("roster.zookeeper.username", username,
					"roster.zookeeper.teams gives teams a part of this ensemble, and without a user everybody can read "
							+ "and change everything.");
		}
	}

}
