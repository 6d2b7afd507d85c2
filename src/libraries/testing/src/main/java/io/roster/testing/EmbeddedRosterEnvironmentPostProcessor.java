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
 * Sets the properties of a context whose test is {@link EmbeddedRoster}. Runs before the
 * configuration files are read, because {@code spring.config.import=zookeeper:} connects
 * meanwhile. What the test itself sets wins; configuration files do not.
 */
@Order(ConfigDataEnvironmentPostProcessor.ORDER - 1)
final class EmbeddedRosterEnvironmentPostProcessor implements EnvironmentPostProcessor {

	static final String ENABLED = "roster.test.embedded";

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		MutablePropertySources sources = environment.getPropertySources();
		// The threads of a member would keep the build's process alive.
		boolean processing = Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING);
		if (!processing && environment.getProperty(ENABLED, boolean.class, false)
				&& !sources.contains(LazyProperties.NAME)) {
			sources.addAfter(TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME,
					new LazyProperties(properties()));
		}
	}

	private static Map<String, Supplier<String>> properties() {
		Supplier<String> ensemble = SingletonSupplier.of(EmbeddedEnsemble::newRoot);
		return Map.of("spring.cloud.zookeeper.connect-string", ensemble,
				"spring.cloud.zookeeper.discovery.instance-host", () -> "127.0.0.1",
				// nobody calls an application whose test has ended
				"roster.discovery.drain-grace", () -> "0s", "roster.locks.client.urls",
				SingletonSupplier.of(() -> EmbeddedLockService.start(ensemble.get())),
				// the member tells its whole configuration
				"logging.level.org.apache.zookeeper", () -> "warn");
	}

	/**
	 * Properties whose values are made when somebody asks for them: an application
	 * without discovery starts no ensemble.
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
