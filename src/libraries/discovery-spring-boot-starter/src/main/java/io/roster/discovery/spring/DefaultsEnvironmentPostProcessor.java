package io.roster.discovery.spring;

import java.util.HashMap;
import java.util.Map;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Overrides the defaults of some Spring Cloud and Spring Boot properties. The new
 * defaults have the lowest precedence, so a value set by the application always wins.
 *
 * @see DefaultsImportListener
 */
public final class DefaultsEnvironmentPostProcessor implements EnvironmentPostProcessor, Ordered {

	private static final Map<String, Object> DEFAULTS = Map.of(
			// The default of 60 s would keep a dead instance listed for a minute.
			"spring.cloud.zookeeper.session-timeout", "10s",
			// Curator warns on every start if this exceeds the session timeout.
			"spring.cloud.zookeeper.connection-timeout", "${spring.cloud.zookeeper.session-timeout}",
			// roster.discovery.startup-wait controls the wait for the ensemble instead.
			"spring.cloud.zookeeper.block-until-connected-wait", "0");

	/**
	 * The defaults that apply only when Roster implements Spring Cloud's discovery.
	 */
	static final Map<String, Object> DISCOVERY_DEFAULTS = Map.of(
			// These instance suppliers would compete with those that read the directory.
			"spring.cloud.zookeeper.loadbalancer.enabled", "false",
			// This indicator blocks and reports DOWN during an outage that the
			// application survives. The "roster" indicator reports the age of the lists
			// instead.
			"management.health.zookeeper.enabled", "false");

	/**
	 * Adds {@link #DEFAULTS} and {@link #DISCOVERY_DEFAULTS} to the default properties,
	 * except those for which the application has its own default. Both are added
	 * unconditionally; {@link PlainEnvironmentPostProcessor} removes the latter if
	 * discovery is disabled.
	 */
	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		Map<String, Object> defaults = new HashMap<>(DEFAULTS);
		defaults.putAll(DISCOVERY_DEFAULTS);
		PropertySource<?> applicationDefaults = environment.getPropertySources()
			.get(DefaultPropertiesPropertySource.NAME);
		if (applicationDefaults != null) {
			defaults.keySet().removeIf(applicationDefaults::containsProperty);
		}
		DefaultPropertiesPropertySource.addOrMerge(defaults, environment.getPropertySources());
	}

	/**
	 * Returns an order that precedes the loading of configuration files, because
	 * {@code spring.config.import=zookeeper:} connects while they are being read.
	 */
	@Override
	public int getOrder() {
		return ConfigDataEnvironmentPostProcessor.ORDER - 1;
	}

}
