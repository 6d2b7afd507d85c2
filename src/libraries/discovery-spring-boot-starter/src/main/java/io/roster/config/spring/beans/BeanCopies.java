package io.roster.config.spring.beans;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Creates a temporary copy of a bean from its definition, to test whether the bean works
 * with other property values.
 * <p>
 * A copy is bound, validated and initialized, and then destroyed immediately. It is not
 * proxied, scheduled or registered as a listener, and it is invisible to the
 * application's beans.
 */
final class BeanCopies {

	private BeanCopies() {
	}

	/**
	 * Creates a copy of the named bean in a temporary child bean factory. For a
	 * {@code FactoryBean}, copies the factory and not its product.
	 * @param others the names of further beans that are also copied if the copy depends
	 * on them
	 * @return the copy, whose destruction callbacks have already run
	 * @throws RuntimeException if the copy cannot be created, or the bean definition
	 * returns the instance in use
	 */
	static Object create(DefaultListableBeanFactory beans, String name, Collection<String> others) {
		DefaultListableBeanFactory copies = new DefaultListableBeanFactory(beans);
		copies.addBeanPostProcessor(new BeanPostProcessor() {

			@Override
			@SuppressWarnings("ReferenceEquality")
			public Object postProcessBeforeInitialization(Object copy, String beanName) {
				if (unwrappedSingleton(beans, beanName) == copy) {
					throw new IllegalStateException("The definition of " + beanName + " returns the bean in use");
				}
				return copy;
			}

			// Returns null, so that Spring skips all later post-processors.
			@Override
			public @Nullable Object postProcessAfterInitialization(Object copy, String beanName) {
				return null;
			}

		});
		copies.copyConfigurationFrom(beans);
		copies.addEmbeddedValueResolver(beans::resolveEmbeddedValue);
		Set<String> namesToCopy = new LinkedHashSet<>();
		namesToCopy.add(name);
		namesToCopy.addAll(others);
		for (String beanName : namesToCopy) {
			copyDefinition(beanName, beans, copies);
		}
		try {
			String lookupName = copies.isFactoryBean(name) ? BeanFactory.FACTORY_BEAN_PREFIX + name : name;
			return copies.getBean(lookupName);
		}
		finally {
			copies.destroySingletons();
		}
	}

	private static void copyDefinition(String name, DefaultListableBeanFactory beans,
			DefaultListableBeanFactory copies) {
		RootBeanDefinition definition = ((RootBeanDefinition) beans.getMergedBeanDefinition(name))
			.cloneBeanDefinition();
		definition.setScope(BeanDefinition.SCOPE_SINGLETON);
		copies.registerBeanDefinition(name, definition);
		if (ScopedProxyUtils.isScopedTarget(name)) {
			// The copy replaces the scoped proxy.
			String proxy = ScopedProxyUtils.getOriginalBeanName(name);
			definition.setAutowireCandidate(beans.getBeanDefinition(proxy).isAutowireCandidate());
			definition.setPrimary(beans.getBeanDefinition(proxy).isPrimary());
			copies.registerAlias(name, proxy);
		}
	}

	/**
	 * Returns the named singleton without its proxies, or {@code null} if it has not been
	 * created yet.
	 */
	static @Nullable Object unwrappedSingleton(DefaultListableBeanFactory beans, String name) {
		if (!beans.containsSingleton(name)) {
			return null;
		}
		Object bean = beans.getSingleton(name);
		while (bean != null && AopProxyUtils.getSingletonTarget(bean) != null) {
			bean = AopProxyUtils.getSingletonTarget(bean);
		}
		return bean;
	}

}
