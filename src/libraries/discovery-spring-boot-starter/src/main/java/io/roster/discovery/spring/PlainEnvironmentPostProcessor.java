package io.roster.discovery.spring;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Removes Roster's discovery-specific default properties when
 * {@code roster.discovery.enabled} is {@code false}, because plain Spring Cloud ZooKeeper
 * needs its own instance suppliers and health indicator.
 */
// Runs after the configuration files are loaded, because they may disable discovery.
@Order(ConfigDataEnvironmentPostProcessor.ORDER + 1)
final class PlainEnvironmentPostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		PropertySource<?> defaults = environment.getPropertySources().get(DefaultPropertiesPropertySource.NAME);
		boolean enabled = environment.getProperty("roster.discovery.enabled", Boolean.class, true);
		if (!enabled && defaults instanceof MapPropertySource source) {
			DefaultsEnvironmentPostProcessor.DISCOVERY_DEFAULTS.forEach(source.getSource()::remove);
		}
	}

}
