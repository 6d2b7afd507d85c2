package io.roster.discovery.spring;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfigurationImportEvent;
import org.springframework.boot.autoconfigure.AutoConfigurationImportListener;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

/**
 * Adjusts the defaults that conditions read, once the application's annotations have been
 * processed.
 * <p>
 * {@code @PropertySource} and {@code @EnableDiscoveryClient} add their properties after
 * the default properties. Spring Boot corrects this order only after it has evaluated the
 * conditions, so Roster's defaults would override these annotations.
 */
final class DefaultsImportListener implements AutoConfigurationImportListener, EnvironmentAware {

	private static final String AUTO_REGISTRATION = "spring.cloud.service-registry.auto-registration.enabled";

	private @Nullable Environment environment;

	@Override
	public void setEnvironment(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void onAutoConfigurationImportEvent(AutoConfigurationImportEvent event) {
		if (this.environment instanceof ConfigurableEnvironment configurable) {
			removeOverriddenDefaults(configurable);
			disableRegistrationWithoutDiscovery(configurable);
		}
	}

	private static void removeOverriddenDefaults(ConfigurableEnvironment environment) {
		MutablePropertySources sources = environment.getPropertySources();
		if (!(sources.get(DefaultPropertiesPropertySource.NAME) instanceof MapPropertySource defaults)) {
			return;
		}
		boolean disabled = isFalse(environment, "roster.discovery.enabled");
		int firstLaterSource = sources.precedenceOf(defaults) + 1;
		DefaultsEnvironmentPostProcessor.DISCOVERY_DEFAULTS.forEach((name, value) -> {
			boolean overridden = sources.stream()
				.skip(firstLaterSource)
				.anyMatch((source) -> source.containsProperty(name));
			if ((disabled || overridden) && value.equals(defaults.getProperty(name))) {
				defaults.getSource().remove(name);
			}
		});
	}

	// Spring Cloud ZooKeeper's auto-registration fails to start without discovery.
	private static void disableRegistrationWithoutDiscovery(ConfigurableEnvironment environment) {
		if (isFalse(environment, "spring.cloud.discovery.enabled")) {
			environment.getPropertySources()
				.addLast(new MapPropertySource("rosterWithoutDiscovery", Map.of(AUTO_REGISTRATION, "false")));
		}
	}

	private static boolean isFalse(Environment environment, String name) {
		return "false".equalsIgnoreCase(environment.getProperty(name));
	}

}
