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
 * Takes back those defaults that are right only where Roster stands behind Spring Cloud,
 * in an application that has {@code roster.discovery.enabled=false}: plain Spring Cloud
 * ZooKeeper needs its own instance suppliers and health indicator.
 */
// A configuration file may turn discovery off, so the files come first.
@Order(ConfigDataEnvironmentPostProcessor.ORDER + 1)
final class PlainEnvironmentPostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		PropertySource<?> defaults = environment.getPropertySources().get(DefaultPropertiesPropertySource.NAME);
		boolean enabled = environment.getProperty("roster.discovery.enabled", Boolean.class, true);
		if (!enabled && defaults instanceof MapPropertySource source) {
			DefaultsEnvironmentPostProcessor.OF_DISCOVERY.forEach(source.getSource()::remove);
		}
	}

}
