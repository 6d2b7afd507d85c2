package io.roster.config.spring;

import java.util.List;
import java.util.stream.Collectors;

import io.roster.config.spring.ConfigImportLoader.PendingImport;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.cloud.bootstrap.BootstrapApplicationListener;
import org.springframework.cloud.zookeeper.config.ZookeeperConfigProperties;
import org.springframework.cloud.zookeeper.config.ZookeeperPropertySourceLocator;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * Keeps the bootstrap context of a test away from ZooKeeper, if the test skips the
 * import. Spring Cloud's locator would otherwise read the same znodes.
 * <p>
 * Spring Cloud adds the initializers of a bootstrap context to the application, which so
 * learns that it must skip the import, too.
 */
final class BootstrapOfTest
		implements BeanFactoryPostProcessor, ApplicationContextInitializer<ConfigurableApplicationContext> {

	private static final String LOCATOR_BEAN = "zookeeperPropertySourceLocator";

	private static final String CLIENT_BEAN = "curatorFramework";

	private final DefaultListableBeanFactory beans;

	private BootstrapOfTest(DefaultListableBeanFactory beans) {
		this.beans = beans;
	}

	/**
	 * Returns the environment that the application will have. A bootstrap context does
	 * not read the application's files, in which tests switch ZooKeeper off.
	 * @return the environment of the bootstrap context, if these files cannot be read yet
	 */
	static ConfigurableEnvironment previewApplication(ConfigurableEnvironment bootstrap) {
		var sources = bootstrap.getPropertySources()
			.stream()
			.filter((source) -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
			.filter((source) -> !source.getName().equals(BootstrapApplicationListener.BOOTSTRAP_PROPERTY_SOURCE_NAME))
			.filter((source) -> !(source instanceof PendingImport))
			.collect(Collectors.partitioningBy(OriginTrackedMapPropertySource.class::isInstance));
		List<PropertySource<?>> ofTest = sources.getOrDefault(false, List.of());
		List<PropertySource<?>> bootstrapFiles = sources.getOrDefault(true, List.of());
		ConfigurableEnvironment preview = new AbstractEnvironment() {
		};
		preview.setActiveProfiles(bootstrap.getActiveProfiles());
		ofTest.forEach(preview.getPropertySources()::addLast);
		try {
			ConfigDataEnvironmentPostProcessor.applyTo(preview);
		}
		catch (RuntimeException ex) {
			LogFactory.getLog(BootstrapOfTest.class).debug("The application's files cannot be read yet", ex);
			return bootstrap;
		}
		bootstrapFiles.forEach(preview.getPropertySources()::addLast);
		ConfigurationPropertySources.attach(preview);
		return preview;
	}

	/**
	 * Registers an instance with a bootstrap context that has not been refreshed yet.
	 */
	static void skipImport(ConfigurableApplicationContext bootstrap) {
		BootstrapOfTest instance = new BootstrapOfTest((DefaultListableBeanFactory) bootstrap.getBeanFactory());
		bootstrap.addBeanFactoryPostProcessor(instance);
		bootstrap.getBeanFactory().registerSingleton("rosterBootstrapOfTest", instance);
	}

	/**
	 * Returns whether the bootstrap context of an application has skipped the import.
	 */
	static boolean hasSkippedImport(SpringApplication application) {
		return application.getInitializers().stream().anyMatch(BootstrapOfTest.class::isInstance);
	}

	/**
	 * Both beans stay, because another bean may need them.
	 */
	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (beans.containsBeanDefinition(LOCATOR_BEAN)) {
			this.beans.removeBeanDefinition(LOCATOR_BEAN);
			this.beans.registerBeanDefinition(LOCATOR_BEAN, new RootBeanDefinition(EmptyLocator.class));
		}
		if (beans.containsBeanDefinition(CLIENT_BEAN)) {
			beans.getBeanDefinition(CLIENT_BEAN).setLazyInit(true);
		}
	}

	/**
	 * A client in the parent context would switch the application's discovery on again.
	 */
	@Override
	public void initialize(ConfigurableApplicationContext application) {
		boolean isUnused = this.beans.containsBeanDefinition(CLIENT_BEAN) && !this.beans.containsSingleton(CLIENT_BEAN);
		if (isUnused && !ZnodeConfigResource.isZooKeeperEnabled(Binder.get(application.getEnvironment()))) {
			this.beans.removeBeanDefinition(CLIENT_BEAN);
		}
	}

	static final class EmptyLocator extends ZookeeperPropertySourceLocator {

		EmptyLocator(ZookeeperConfigProperties properties) {
			super(null, properties);
		}

		@Override
		public List<String> getContexts() {
			return List.of();
		}

		@Override
		public PropertySource<?> locate(Environment environment) {
			return new CompositePropertySource("zookeeper");
		}

	}

}
