package io.roster.locks.spring;

import java.util.List;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.StringUtils;

/**
 * Re-registers Roster's beans under the unprefixed names that earlier releases used,
 * unless those names are taken. The name with the {@code roster} prefix remains as an
 * alias. Registering the earlier name as a mere alias would not be enough, because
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
