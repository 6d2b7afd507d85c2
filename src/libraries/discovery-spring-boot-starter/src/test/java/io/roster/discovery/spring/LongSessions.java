package io.roster.discovery.spring;

import java.util.Map;

import io.roster.ensemble.Clients;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Replaces the starter's default session timeout in all applications of the tests. Unlike
 * a value in {@code application.properties}, a default property lets a test set its own
 * timeout in any way.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class LongSessions implements EnvironmentPostProcessor {

	private static final String SESSION_TIMEOUT = "spring.cloud.zookeeper.session-timeout";

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (!environment.containsProperty(SESSION_TIMEOUT)) {
			DefaultPropertiesPropertySource.addOrMerge(Map.of(SESSION_TIMEOUT, Clients.SESSION.toSeconds() + "s"),
					environment.getPropertySources());
		}
	}

}
