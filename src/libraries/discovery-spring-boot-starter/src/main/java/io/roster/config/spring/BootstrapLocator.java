package io.roster.config.spring;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.roster.config.spring.values.ImportedValues;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.curator.framework.CuratorFramework;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.zookeeper.config.ZookeeperConfigProperties;
import org.springframework.cloud.zookeeper.config.ZookeeperPropertySource;
import org.springframework.cloud.zookeeper.config.ZookeeperPropertySourceLocator;
import org.springframework.cloud.zookeeper.config.ZookeeperPropertySources;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The locator of a bootstrap context that has an import. Spring Cloud puts the located
 * sources above all others, so the copies that its own locator reads would hide each
 * pushed value. This locator returns the application's imports instead, and reads a copy
 * only of a znode that the application does not import, or may not read.
 */
final class BootstrapLocator extends ZookeeperPropertySourceLocator {

	private static final Log log = LogFactory.getLog(BootstrapLocator.class);

	private final CuratorFramework client;

	private final ZookeeperPropertySources znodes;

	/** The znodes for Spring Cloud's watcher. The imports have their mirrors. */
	private volatile List<String> unimportedPaths = List.of();

	private BootstrapLocator(CuratorFramework client, ZookeeperConfigProperties properties) {
		super(client, properties);
		this.client = client;
		this.znodes = new ZookeeperPropertySources(properties, log);
	}

	@Override
	public List<String> getContexts() {
		return this.unimportedPaths;
	}

	@Override
	public PropertySource<?> locate(Environment environment) {
		List<String> unimported = new ArrayList<>();
		List<String> paths = this.znodes.getAutomaticContexts(List.of(environment.getActiveProfiles()));
		CompositePropertySource located = new CompositePropertySource("zookeeper");
		for (String path : paths) {
			PropertySource<?> source = ImportedValues.find((ConfigurableEnvironment) environment, path);
			if (source == null) {
				unimported.add(path);
				source = this.znodes.createPropertySource(path, true, this.client);
			}
			if (source != null) {
				located.addPropertySource(source);
				Predicate<String> unreadNames = ImportedValues.unreadNames(source);
				if (unreadNames != null) {
					located.addPropertySource(copy(path, unreadNames));
				}
			}
		}
		this.unimportedPaths = List.copyOf(unimported);
		return located;
	}

	/**
	 * A bean of the bootstrap context may have logged this client in, which gives it more
	 * rights than the application's client has.
	 */
	private PropertySource<?> copy(String path, Predicate<String> unreadNames) {
		Map<String, Object> values = new LinkedHashMap<>();
		try {
			ZookeeperPropertySource all = new ZookeeperPropertySource(path, this.client);
			for (String name : all.getPropertyNames()) {
				if (unreadNames.test(name)) {
					values.put(name, all.getProperty(name));
				}
			}
		}
		catch (RuntimeException ex) {
			log.debug("The bootstrap context cannot read " + path + " either", ex);
		}
		if (!values.isEmpty()) {
			log.warn("Only the bootstrap context (bootstrap.yml) may read " + values.keySet() + " in " + path
					+ ". The application uses these values, but they are neither pushed nor checked. "
					+ "To change that, log in with roster.zookeeper.username and roster.zookeeper.password");
		}
		return new MapPropertySource(path + " (unchecked)", values);
	}

	/**
	 * Replaces Spring Cloud's locator, but not a subclass.
	 */
	record Replacement(BeanFactory beans, CuratorFramework client) implements BeanPostProcessor {

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			if (bean.getClass() == ZookeeperPropertySourceLocator.class) {
				return new BootstrapLocator(this.client, this.beans.getBean(ZookeeperConfigProperties.class));
			}
			return bean;
		}

	}

}
