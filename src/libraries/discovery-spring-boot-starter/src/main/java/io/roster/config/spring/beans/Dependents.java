package io.roster.config.spring.beans;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.stereotype.Controller;
import org.springframework.util.ReflectionUtils;

/**
 * Finds out whether anything can see the change of a bean, or whether the bean has only
 * been used to build other beans.
 */
final class Dependents {

	/** The listeners of Kafka, RabbitMQ and JMS have {@code MessageMapping}, too. */
	private static final List<String> CALLBACK_ANNOTATIONS = List.of(Scheduled.class.getName(),
			Schedules.class.getName(), EventListener.class.getName(),
			"org.springframework.messaging.handler.annotation.MessageMapping");

	private final DefaultListableBeanFactory beans;

	private Dependents(DefaultListableBeanFactory beans) {
		this.beans = beans;
	}

	/**
	 * Returns whether no bean depends on the named bean, or at least one user of the bean
	 * can see its new values.
	 */
	static boolean canSeeChange(DefaultListableBeanFactory beans, String name, Class<?> type) {
		Dependents dependents = new Dependents(beans);
		return !dependents.onlyBuildsSingletons(name) && dependents.seeBean(name, type);
	}

	/**
	 * A singleton that has no field for the injected bean has only copied its values. A
	 * singleton into which a prototype was injected keeps the old instance.
	 */
	private boolean seeBean(String name, Class<?> type) {
		String[] dependents = this.beans.getDependentBeans(name);
		for (String dependentName : dependents) {
			Object dependent = BeanCopies.unwrappedSingleton(this.beans, dependentName);
			if (dependent == null && !onlyBuildsSingletons(dependentName)) {
				return true;
			}
			if (dependent != null && this.beans.containsSingleton(name) && hasFieldFor(dependent, type)) {
				return true;
			}
		}
		return dependents.length == 0;
	}

	/**
	 * Returns whether a scoped bean is used only as the factory of singletons, which keep
	 * its old values or its old instance. They depend on the proxy of the scoped bean.
	 */
	private boolean onlyBuildsSingletons(String name) {
		if (!ScopedProxyUtils.isScopedTarget(name) || isCalledBySpring(name)) {
			return false;
		}
		String proxy = ScopedProxyUtils.getOriginalBeanName(name);
		String[] dependents = this.beans.getDependentBeans(proxy);
		return dependents.length > 0 && Stream.of(dependents).allMatch((each) -> isSingletonOf(proxy, each));
	}

	private boolean isSingletonOf(String factory, String name) {
		return this.beans.containsSingleton(name) && this.beans.containsBeanDefinition(name)
				&& factory.equals(this.beans.getBeanDefinition(name).getFactoryBeanName());
	}

	private boolean isCalledBySpring(String name) {
		Class<?> type = this.beans.getType(name, false);
		if (type == null) {
			return false;
		}
		return AnnotatedElementUtils.hasAnnotation(type, Controller.class)
				|| CALLBACK_ANNOTATIONS.stream().anyMatch((annotation) -> hasMethodWith(type, annotation));
	}

	private static boolean hasMethodWith(Class<?> type, String annotation) {
		Method[] methods = ReflectionUtils.getAllDeclaredMethods(type);
		return Stream.of(methods).anyMatch((method) -> AnnotatedElementUtils.isAnnotated(method, annotation));
	}

	private static boolean hasFieldFor(Object bean, Class<?> type) {
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(bean.getClass(), fields::add,
				(field) -> field.getType() != Object.class && field.getType().isAssignableFrom(type));
		return !fields.isEmpty();
	}

}
