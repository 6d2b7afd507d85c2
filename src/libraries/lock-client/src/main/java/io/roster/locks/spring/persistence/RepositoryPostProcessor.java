package io.roster.locks.spring.persistence;

import java.util.function.Consumer;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.repository.core.support.RepositoryFactoryBeanSupport;

/**
 * Lets Spring Data repositories report their results to {@link LoadedEntities}. Hibernate
 * has no event for a query that returns an entity which the session already contains.
 */
public final class RepositoryPostProcessor implements BeanPostProcessor {

	private final Consumer<Runnable> whenNeeded;

	/**
	 * Creates the post-processor.
	 * @param whenNeeded runs an action once the application has a locked method
	 */
	public RepositoryPostProcessor(Consumer<Runnable> whenNeeded) {
		this.whenNeeded = whenNeeded;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof RepositoryFactoryBeanSupport<?, ?, ?> repository) {
			repository.addRepositoryFactoryCustomizer((factory) -> factory
				.addRepositoryProxyPostProcessor((proxy, information) -> adviseWhenNeeded(proxy)));
		}
		return bean;
	}

	private void adviseWhenNeeded(ProxyFactory proxy) {
		// Spring Data appends the interceptors that run the query, and they do not
		// proceed.
		int position = proxy.getAdvisorCount();
		MethodInterceptor advice = LoadedEntities::checkResultOf;
		this.whenNeeded.accept(() -> proxy.addAdvice(position, advice));
	}

}
