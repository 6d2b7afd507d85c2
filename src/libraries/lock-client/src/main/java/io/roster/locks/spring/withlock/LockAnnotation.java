package io.roster.locks.spring.withlock;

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
 * The annotation {@code @WithLock} in one application.
 *
 * @param type the type of the annotation
 * @param beans the beans that the name of a lock may use
 * @param environment the properties that the attributes may use
 */
public record LockAnnotation(Class<? extends Annotation> type, BeanFactory beans, Environment environment) {

	/** Applies an advice to all methods with the annotation. */
	public DefaultPointcutAdvisor advisor(MethodInterceptor advice) {
		return new DefaultPointcutAdvisor(new AnnotationMatchingPointcut(null, this.type, true), advice);
	}

	boolean isOn(Method method) {
		return AnnotatedElementUtils.hasAnnotation(method, this.type);
	}

	/**
	 * Reads the annotation of a method, as the class of a bean implements it.
	 * @throws IllegalStateException if the annotation cannot work
	 */
	LockedMethod read(Method declared, Class<?> beanClass) {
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
