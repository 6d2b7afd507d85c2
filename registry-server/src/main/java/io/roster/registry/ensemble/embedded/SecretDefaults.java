package io.roster.registry.ensemble.embedded;

import java.util.Map;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Makes the SSL bundle from the shared secret the default for ZooKeeper if a secret is
 * set. An explicitly configured bundle takes precedence.
 */
class SecretDefaults implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (OnSecret.isSet(environment)) {
			environment.getPropertySources()
				.addLast(new MapPropertySource("rosterTlsSecret",
						Map.of(EmbeddedConfiguration.BUNDLE, SecretBundle.NAME)));
		}
	}

}
