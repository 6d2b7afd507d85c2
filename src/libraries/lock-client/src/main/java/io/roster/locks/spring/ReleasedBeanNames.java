package io.roster.locks.spring;

import java.util.List;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.StringUtils;

/**
 * Gives Roster's beans the names of earlier releases, where these are free. The name with
 * the prefix stays as an alias. An alias alone would not do for a released name, because
 * {@code @MockitoBean} replaces a bean by the name of its definition.
 */
final class ReleasedBeanNames implements ImportBeanDefinitionRegistrar {

	private static final List<String> NAMES = List.of("lockClient", "lockClientMetrics", "lockClientStopOrder",
			"lockRegistry", "lockProvider", "leaderElections", "leaderElectionMetrics", "withLockAdvisor",
			"withLockPostProcessor", "withLockCalls", "withLockTransactionManagerPostProcessor");

	@Override
	public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
		for (String released : NAMES) {
			String prefixed = "roster" + StringUtils.capitalize(released);
			if (registry.containsBeanDefinition(prefixed) && !registry.isBeanNameInUse(released)) {
				BeanDefinition definition = registry.getBeanDefinition(prefixed);
				registry.removeBeanDefinition(prefixed);
				registry.registerBeanDefinition(released, definition);
				registry.registerAlias(released, prefixed);
			}
		}
	}

}
