package io.roster.testing;

import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.test.context.support.TestPropertySourceUtils;
import org.springframework.util.function.SingletonSupplier;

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

	/**
	 * Adds the lazy property source directly after the test's inlined properties, which
	 * must be present, if {@code roster.test.embedded} is {@code true}. Does nothing
	 * during AOT processing, or if the source is already present.
	 */
	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		MutablePropertySources sources = environment.getPropertySources();
		// Start nothing during AOT processing: the threads of the ZooKeeper server would
		// keep the build process alive.
		if (Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)) {
			return;
		}
		boolean isEnabled = environment.getProperty(ENABLED, boolean.class, false);
		if (isEnabled && !sources.contains(LazyProperties.NAME)) {
			sources.addAfter(TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME,
					new LazyProperties(createProperties()));
		}
	}

	private static Map<String, Supplier<String>> createProperties() {
		Supplier<String> ensemble = SingletonSupplier.of(EmbeddedEnsemble::createRoot);
		return Map.of("spring.cloud.zookeeper.connect-string", ensemble,
				"spring.cloud.zookeeper.discovery.instance-host", () -> "127.0.0.1",
				// No drain is needed, because an application receives no calls after its
				// test has ended.
				"roster.discovery.drain-grace", () -> "0s", "roster.locks.client.urls",
				SingletonSupplier.of(() -> EmbeddedLockService.start(ensemble.get())),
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
