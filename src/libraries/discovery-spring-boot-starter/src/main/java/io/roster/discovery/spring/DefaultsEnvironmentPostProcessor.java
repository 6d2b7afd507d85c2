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
 * Sets other defaults for some properties of Spring Cloud and Spring Boot. These defaults
 * have the lowest priority: a value from the application always wins.
 */
public final class DefaultsEnvironmentPostProcessor implements EnvironmentPostProcessor, Ordered {

	private static final Map<String, Object> DEFAULTS = Map.of(
			// 60 s would keep a dead instance in the lists for a minute
			"spring.cloud.zookeeper.session-timeout", "10s",
			// a longer one than the session's makes Curator warn at each start
			"spring.cloud.zookeeper.connection-timeout", "${spring.cloud.zookeeper.session-timeout}",
			// roster.discovery.startup-wait waits for the ensemble instead
			"spring.cloud.zookeeper.block-until-connected-wait", "0",
			// the auto-registration fails to start without discovery
			"spring.cloud.service-registry.auto-registration.enabled", "${spring.cloud.discovery.enabled:true}");

	/** Where Roster stands behind Spring Cloud's discovery. */
	static final Map<String, Object> OF_DISCOVERY = Map.of(
			// its suppliers would compete with those that read the directory
			"spring.cloud.zookeeper.loadbalancer.enabled", "false",
			// it blocks and says DOWN in an outage that the application survives; the
			// indicator "roster" says how old the lists are
			"management.health.zookeeper.enabled", "false");

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		Map<String, Object> defaults = new HashMap<>(DEFAULTS);
		defaults.putAll(OF_DISCOVERY);
		PropertySource<?> own = environment.getPropertySources().get(DefaultPropertiesPropertySource.NAME);
		if (own != null) {
			defaults.keySet().removeIf(own::containsProperty);
		}
		DefaultPropertiesPropertySource.addOrMerge(defaults, environment.getPropertySources());
	}

	/**
	 * Before the configuration files, because {@code spring.config.import=zookeeper:}
	 * connects while they are read.
	 */
	@Override
	public int getOrder() {
		return ConfigDataEnvironmentPostProcessor.ORDER - 1;
	}

}
