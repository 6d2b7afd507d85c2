package io.roster.locks.spring.withlock.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Finds and parses {@code @WithLock} annotations in the context of one application.
 *
 * @param type the annotation type
 * @param beans the bean factory used to resolve bean references in lock names
 * @param environment the environment used to resolve placeholders in the attributes
 */
public record LockAnnotation(Class<? extends Annotation> type, BeanFactory beans, Environment environment) {

	/**
	 * Creates an advisor that applies the given advice to all annotated methods.
	 */
	public DefaultPointcutAdvisor createAdvisor(MethodInterceptor advice) {
		return new DefaultPointcutAdvisor(new AnnotationMatchingPointcut(null, this.type, true), advice);
	}

	/**
	 * Returns whether the method, or a method that it overrides, has the annotation,
	 * directly or as a meta-annotation.
	 */
	public boolean isPresentOn(Method method) {
		return AnnotatedElementUtils.hasAnnotation(method, this.type);
	}

	/**
	 * Parses and validates the annotation on the bean class's implementation of the given
	 * method.
	 * @throws IllegalStateException if the annotation is invalid or cannot be applied to
	 * the method
	 */
	public LockedMethod parse(Method declared, Class<?> beanClass) {
		Method method = AopUtils.getMostSpecificMethod(declared, beanClass);
		try {
			return new LockedMethod(method, this.type, this.environment, this.beans);
		}
		catch (RuntimeException ex) {
			throw new IllegalStateException("@WithLock on %s cannot work: %s"
				.formatted(ClassUtils.getQualifiedMethodName(method), ex.getMessage()), ex);
		}
	}

}
