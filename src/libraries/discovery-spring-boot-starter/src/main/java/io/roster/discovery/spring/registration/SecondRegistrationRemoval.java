package io.roster.discovery.spring.registration;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperAutoServiceRegistration;

/**
 * Removes Spring Cloud's auto-registration from a child context if the application has a
 * server already. The child context would register the same instance again, and
 * deregister it when it closes.
 */
final class SecondRegistrationRemoval implements BeanFactoryPostProcessor {

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		BeanFactory parent = beans.getParentBeanFactory();
		if (parent != null && parent.getBeanProvider(ApplicationRegistration.class)
			.stream()
			.anyMatch(ApplicationRegistration::hasServer)) {
			for (String name : beans.getBeanNamesForType(ZookeeperAutoServiceRegistration.class, true, false)) {
				((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
			}
		}
	}

}
