package io.roster.config.spring;

import java.util.Collection;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Makes a bean once more from its definition, to see whether it works with other values.
 * A copy is bound, validated and initialized. It gets no proxy, schedule or listener, no
 * real bean finds it, and it is destroyed at once.
 */
final class BeanCopies {

	private BeanCopies() {
	}

	/**
	 * Makes a copy.
	 * @param others the beans of which it gets copies, if it needs them
	 * @throws RuntimeException whatever the bean fails with
	 */
	static Object make(DefaultListableBeanFactory beans, String name, Collection<String> others) {
		DefaultListableBeanFactory copies = new DefaultListableBeanFactory(beans);
		copies.addBeanPostProcessor(new BeanPostProcessor() {

			@Override
			@SuppressWarnings("ReferenceEquality")
			public Object postProcessBeforeInitialization(Object copy, String beanName) {
				if (target(beans, beanName) == copy) {
					throw new IllegalStateException("The definition of " + beanName + " returns the bean in use");
				}
				return copy;
			}

			/** With {@code null}, Spring skips all later post-processors. */
			@Override
			public @Nullable Object postProcessAfterInitialization(Object copy, String beanName) {
				return null;
			}

		});
		copies.copyConfigurationFrom(beans);
		copies.addEmbeddedValueResolver(beans::resolveEmbeddedValue);
		Stream.concat(Stream.of(name), others.stream()).distinct().forEach((each) -> {
			RootBeanDefinition definition = ((RootBeanDefinition) beans.getMergedBeanDefinition(each))
				.cloneBeanDefinition();
			definition.setScope(BeanDefinition.SCOPE_SINGLETON);
			copies.registerBeanDefinition(each, definition);
			if (ScopedProxyUtils.isScopedTarget(each)) {
				// The copy takes the place of the proxy.
				String proxy = ScopedProxyUtils.getOriginalBeanName(each);
				definition.setAutowireCandidate(beans.getBeanDefinition(proxy).isAutowireCandidate());
				definition.setPrimary(beans.getBeanDefinition(proxy).isPrimary());
				copies.registerAlias(each, proxy);
			}
		});
		try {
			return copies.getBean(copies.isFactoryBean(name) ? BeanFactory.FACTORY_BEAN_PREFIX + name : name);
		}
		finally {
			copies.destroySingletons();
		}
	}

	/** A singleton without its proxies; {@code null} if it is not made yet. */
	static @Nullable Object target(DefaultListableBeanFactory beans, String name) {
		Object bean = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
		while (bean != null && AopProxyUtils.getSingletonTarget(bean) != null) {
			bean = AopProxyUtils.getSingletonTarget(bean);
		}
		return bean;
	}

}
