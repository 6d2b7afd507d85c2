package io.roster.discovery.spring.registration;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperAutoServiceRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperAutoServiceRegistrationAutoConfiguration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperServiceRegistry;

/**
 * Adapts the beans with which Spring Cloud ZooKeeper registers an application.
 * <ul>
 * <li>The beans are marked as fallbacks, so that the application can also register with
 * another registry. Spring Cloud injects a single {@link AutoServiceRegistration} and
 * would fail if there were two candidates.</li>
 * <li>The auto-registration bean of a child context is removed if the application already
 * has a server. Otherwise, the child would register the same instance again, and
 * deregister it on close.</li>
 * <li>The registration bean describes the instance from its creation on. Otherwise, it
 * would have no name, no host and an immutable, empty map of metadata until the web
 * server has started.</li>
 * </ul>
 */
final class SpringCloudRegistrationBeans implements BeanFactoryPostProcessor, BeanPostProcessor {

	private static final String REGISTRATION_BEAN = "serviceInstanceRegistration";

	private boolean usesDefaultRegistration;

	/**
	 * Marks Spring Cloud ZooKeeper's auto-registration, registry and registration beans
	 * as fallbacks. Removes the auto-registration bean if the parent context's
	 * registration already has a server.
	 */
	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		markAsFallback(beans, ZookeeperAutoServiceRegistration.class);
		markAsFallback(beans, ZookeeperServiceRegistry.class);
		markAsFallback(beans, ZookeeperRegistration.class);
		this.usesDefaultRegistration = hasDefaultRegistration(beans);
		BeanFactory parent = beans.getParentBeanFactory();
		if (parent != null && hasServer(parent)) {
			for (String name : beans.getBeanNamesForType(ZookeeperAutoServiceRegistration.class, true, false)) {
				((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
			}
		}
	}

	/**
	 * Makes Spring Cloud ZooKeeper's own registration bean build its description. A bean
	 * of the application is left unchanged, because it may already have a port.
	 */
	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		boolean isDefault = this.usesDefaultRegistration && beanName.equals(REGISTRATION_BEAN);
		if (isDefault && bean instanceof ZookeeperRegistration registration
				&& registration.getServiceInstance().getPort() == null) {
			// Spring Cloud replaces this port with that of the web server.
			registration.setPort(0);
		}
		return bean;
	}

	private static boolean hasDefaultRegistration(ConfigurableListableBeanFactory beans) {
		return beans.containsBeanDefinition(REGISTRATION_BEAN)
				&& ZookeeperAutoServiceRegistrationAutoConfiguration.class.getName()
					.equals(beans.getBeanDefinition(REGISTRATION_BEAN).getFactoryBeanName());
	}

	private static void markAsFallback(ConfigurableListableBeanFactory beans, Class<?> type) {
		for (String name : beans.getBeanNamesForType(type, true, false)) {
			if (beans.containsBeanDefinition(name)) {
				beans.getBeanDefinition(name).setFallback(true);
			}
		}
	}

	private static boolean hasServer(BeanFactory beans) {
		return beans.getBeanProvider(ApplicationRegistration.class)
			.stream()
			.anyMatch(ApplicationRegistration::hasServer);
	}

}
