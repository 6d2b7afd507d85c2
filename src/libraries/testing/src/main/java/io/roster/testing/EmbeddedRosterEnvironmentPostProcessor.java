package io.roster.testing;

import java.util.Map;
import java.util.function.Supplier;

import org.apache.curator.ensemble.EnsembleProvider;
import org.apache.curator.ensemble.fixed.FixedEnsembleProvider;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.test.context.support.TestPropertySourceUtils;

/**
 * Adds the properties of the embedded servers to the environment of an
 * {@link EmbeddedRoster} test. These properties override configuration files, but not the
 * properties that the test itself sets.
 * <p>
 * This post-processor runs before the configuration files are loaded, because
 * {@code spring.config.import=zookeeper:} connects to ZooKeeper during that step.
 */
@Order(ConfigDataEnvironmentPostProcessor.ORDER - 1)
final class EmbeddedRosterEnvironmentPostProcessor implements EnvironmentPostProcessor {

	static final String ENABLED = "roster.test.embedded";

	private static final String TEST_PROPERTIES = TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME;

	private static final String APPLICATION_NAME = "spring.application.name";

	private final ConfigurableBootstrapContext bootstrap;

	EmbeddedRosterEnvironmentPostProcessor(ConfigurableBootstrapContext bootstrap) {
		this.bootstrap = bootstrap;
	}

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		MutablePropertySources sources = environment.getPropertySources();
		if (!environment.getProperty(ENABLED, boolean.class, false) || sources.contains(ReplacedSettings.NAME)) {
			return;
		}
		ReplacedSettings settings = new ReplacedSettings(environment);
		sources.addAfter(TEST_PROPERTIES, settings);
		application.addInitializers((context) -> {
			// The defaults of Spring Cloud's bootstrap context would hide the real name.
			if (!sources.contains("bootstrap")) {
				addDefaultName(context.getEnvironment());
			}
		});
		// Start nothing during AOT processing: the threads of the ZooKeeper server would
		// keep the build process alive.
		if (Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)) {
			return;
		}
		EmbeddedServers servers = new EmbeddedServers();
		sources.addAfter(TEST_PROPERTIES, new LazyProperties(createProperties(servers)));
		application.addInitializers(servers::stopWith);
		if (!settings.testImportsFromOwnAddress()) {
			// A provider takes precedence over an address in spring.config.import.
			this.bootstrap.registerIfAbsent(EnsembleProvider.class,
					(_) -> new FixedEnsembleProvider(environment.getRequiredProperty(ReplacedSettings.CONNECT_STRING),
							false));
		}
	}

	/**
	 * A configuration file in the test's resources hides the application's own. The
	 * default is the name that Spring Cloud assumes when it imports the configuration.
	 */
	private static void addDefaultName(ConfigurableEnvironment environment) {
		if (!environment.containsProperty(APPLICATION_NAME)) {
			DefaultPropertiesPropertySource.addOrMerge(Map.of(APPLICATION_NAME, "application"),
					environment.getPropertySources());
		}
	}

	private static Map<String, Supplier<String>> createProperties(EmbeddedServers servers) {
		return Map.of(ReplacedSettings.CONNECT_STRING, servers::connectString,
				"spring.cloud.zookeeper.discovery.instance-host", () -> "127.0.0.1",
				// The embedded server replaces the chroot of the application's
				// environment.
				"roster.discovery.single-environment", () -> "true",
				// No drain is needed, because an application receives no calls after its
				// test has ended.
				"roster.discovery.drain-grace", () -> "0s", ReplacedSettings.LOCK_URLS, servers::lockServiceUrl,
				// The ZooKeeper server would otherwise log its entire configuration.
				"logging.level.org.apache.zookeeper", () -> "warn");
	}

	/**
	 * A property source that computes its values on demand, so that an application
	 * without discovery does not start an ensemble.
	 */
	private static final class LazyProperties extends EnumerablePropertySource<Map<String, Supplier<String>>> {

		private static final String NAME = "embeddedRoster";

		LazyProperties(Map<String, Supplier<String>> source) {
			super(NAME, source);
		}

		@Override
		public String[] getPropertyNames() {
			return this.source.keySet().toArray(String[]::new);
		}

		@Override
		public @Nullable Object getProperty(String name) {
			Supplier<String> value = this.source.get(name);
			return (value != null) ? value.get() : null;
		}

	}

}
