package io.roster.locks.spring;

import java.util.List;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.StringUtils;

/** Registers the bean names of earlier releases as aliases, where they are free. */
final class BeanAliases implements BeanFactoryPostProcessor, PriorityOrdered {

	private static final List<String> ALIASES = List.of("lockClient", "lockClientMetrics", "lockClientStopOrder",
			"lockRegistry", "lockProvider", "leaderElections", "leaderElectionMetrics", "withLockAdvisor",
			"withLockPostProcessor", "withLockCalls", "withLockTransactionManagerPostProcessor");

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		for (String alias : ALIASES) {
			String name = "roster" + StringUtils.capitalize(alias);
			if (beans.containsBeanDefinition(name) && !beans.containsBean(alias)) {
				beans.registerAlias(name, alias);
			}
		}
	}

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

}
