package io.roster.config.spring.startup;

import io.roster.config.spring.values.ImportedValues;
import org.apache.curator.framework.CuratorFramework;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.HierarchicalBeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * Explains the failure of an application that has Spring Cloud's bootstrap context, and
 * an import that this context does not see. The bootstrap context then creates a client
 * of its own. That client either lacks the address, or competes with the import's client.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class BootstrapFailureAnalyzer implements FailureAnalyzer {

	private static final String DESCRIPTION = "This application has Spring Cloud's bootstrap context "
			+ "(spring-cloud-starter-bootstrap or spring.cloud.bootstrap.enabled), but spring.config.import=zookeeper: "
			+ "is not in bootstrap.yml. The bootstrap context therefore has a second ZooKeeper client.";

	private static final String ACTION = "Move spring.config.import, spring.application.name and the settings of "
			+ "ZooKeeper to bootstrap.yml (or bootstrap.properties). Or switch the bootstrap context off: remove "
			+ "spring-cloud-starter-bootstrap, and move the content of bootstrap.yml to application.yml.";

	/** The class is not public. */
	private static final String LOCATOR_FAILURE = "ZookeeperPropertySourceNotFoundException";

	private final @Nullable BeanFactory beans;

	private final @Nullable Environment environment;

	BootstrapFailureAnalyzer(@Nullable BeanFactory beans, @Nullable Environment environment) {
		this.beans = beans;
		this.environment = environment;
	}

	@Override
	public @Nullable FailureAnalysis analyze(Throwable failure) {
		if (!hasImport() || !hasBootstrapClient()) {
			return null;
		}
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (isAmbiguousClient(cause) || cause.getClass().getSimpleName().equals(LOCATOR_FAILURE)) {
				return new FailureAnalysis(DESCRIPTION, ACTION, cause);
			}
		}
		return null;
	}

	private boolean hasImport() {
		return this.environment instanceof ConfigurableEnvironment configurable
				&& configurable.getPropertySources().stream().anyMatch(ImportedValues::isImport);
	}

	/**
	 * Reads definitions, because the failure has already closed the bootstrap context.
	 */
	private boolean hasBootstrapClient() {
		BeanFactory root = this.beans;
		while (root instanceof HierarchicalBeanFactory child && child.getParentBeanFactory() != null) {
			root = child.getParentBeanFactory();
		}
		return root instanceof ListableBeanFactory bootstrap && bootstrap.containsBeanDefinition("curatorFramework")
				&& bootstrap.containsBeanDefinition("zookeeperPropertySourceLocator");
	}

	private static boolean isAmbiguousClient(Throwable cause) {
		return cause instanceof NoUniqueBeanDefinitionException ambiguous
				&& CuratorFramework.class.equals(ambiguous.getBeanType());
	}

}
