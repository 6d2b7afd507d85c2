package io.roster.config.spring;

import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * Recognizes the environment of a Spring Boot test. Imports are read before any context
 * customizer runs, so only the properties show that a test starts the application.
 */
record TestEnvironment(ConfigurableEnvironment environment) {

	/** See {@code TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME}. */
	private static final String TEST_PROPERTIES = "Inlined Test Properties";

	/**
	 * Matches the bootstrapper classes of test slices. Each test has a property that is
	 * named after its bootstrapper class.
	 */
	private static final Pattern SLICE_BOOTSTRAPPER = Pattern
		.compile("org\\.springframework\\.boot\\..*test\\.autoconfigure\\..*TestContextBootstrapper");

	/**
	 * Returns whether the environment has the {@link #TEST_PROPERTIES} source.
	 */
	boolean isTest() {
		return this.environment.getPropertySources().contains(TEST_PROPERTIES);
	}

	/**
	 * Returns whether the test has {@code @EmbeddedRoster}, which sets this property.
	 */
	boolean hasEmbeddedRoster() {
		return this.environment.getProperty("roster.test.embedded", boolean.class, false);
	}

	/**
	 * Returns whether the test is a Spring Boot test slice, such as a
	 * {@code @WebMvcTest}.
	 */
	boolean isSlice() {
		return this.environment.getPropertySources().get(TEST_PROPERTIES) instanceof EnumerablePropertySource<?> source
				&& Stream.of(source.getPropertyNames()).anyMatch(SLICE_BOOTSTRAPPER.asMatchPredicate());
	}

	/**
	 * Returns whether a property is set specifically for this run: the first source that
	 * defines it is not a configuration file for all profiles. Returns {@code false} if
	 * the property is not set.
	 */
	boolean overrides(String property) {
		ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			if (source.getConfigurationProperty(name) != null) {
				return !isFileForAllProfiles(source);
			}
		}
		return false;
	}

	private boolean isFileForAllProfiles(ConfigurationPropertySource source) {
		return source.getUnderlyingSource() instanceof OriginTrackedMapPropertySource file
				&& Stream.of(this.environment.getActiveProfiles())
					.noneMatch((profile) -> file.getName().contains("-" + profile + "."));
	}

}
