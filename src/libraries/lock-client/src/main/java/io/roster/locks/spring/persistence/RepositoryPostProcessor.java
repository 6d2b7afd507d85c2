package io.roster.locks.spring.persistence;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.repository.core.support.RepositoryFactoryBeanSupport;

/**
 * Lets Spring Data repositories report their results to {@link LoadedEntities}. Hibernate
 * has no event for a query that returns an entity which the session already contains.
 */
public final class RepositoryPostProcessor implements BeanPostProcessor {

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof RepositoryFactoryBeanSupport<?, ?, ?> repository) {
			MethodInterceptor advice = LoadedEntities::checkResultOf;
			repository.addRepositoryFactoryCustomizer((factory) -> factory
				.addRepositoryProxyPostProcessor((proxy, information) -> proxy.addAdvice(advice)));
		}
		return bean;
	}

}
