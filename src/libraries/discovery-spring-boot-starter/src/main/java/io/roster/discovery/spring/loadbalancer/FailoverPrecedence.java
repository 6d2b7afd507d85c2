package io.roster.discovery.spring.loadbalancer;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Gives an adapter of {@link Failover} precedence over the other load-balancing
 * interceptors or filters, by marking those as fallbacks. A {@code @Primary} adapter
 * would also be injected in place of the application's unrelated interceptors.
 *
 * @param contract Spring Cloud's interface for load-balancing interceptors or filters
 * @param adapter Roster's implementation
 */
record FailoverPrecedence(Class<?> contract, Class<?> adapter) implements BeanFactoryPostProcessor {

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		for (String name : beans.getBeanNamesForType(this.contract, true, false)) {
			if (beans.containsBeanDefinition(name) && beans.getType(name, false) != this.adapter) {
				beans.getBeanDefinition(name).setFallback(true);
			}
		}
	}

}
