package io.roster.config.spring.beans;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.stereotype.Controller;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds out whether anything can see the change of a bean, or whether the bean has only
 * been used to build other beans. An instance answers one such question.
 */
final class Dependents {

	/** The listeners of Kafka, RabbitMQ and JMS have {@code MessageMapping}, too. */
	private static final List<String> CALLBACK_ANNOTATIONS = List.of(Scheduled.class.getName(),
			Schedules.class.getName(), EventListener.class.getName(),
			"org.springframework.messaging.handler.annotation.MessageMapping");

	private final DefaultListableBeanFactory beans;

	/** The singletons and scoped proxies through which the new values can be read. */
	private final Set<Object> current = Collections.newSetFromMap(new IdentityHashMap<>());

	private final Set<String> visited = new HashSet<>();

	private Dependents(DefaultListableBeanFactory beans) {
		this.beans = beans;
	}

	/**
	 * Returns whether no bean depends on the named bean, or at least one user of the bean
	 * can see its new values.
	 */
	static boolean canSeeChange(DefaultListableBeanFactory beans, String name, Class<?> type) {
		Dependents dependents = new Dependents(beans);
		if (ScopedProxyUtils.isScopedTarget(name)) {
			return dependents.seeScopedBean(name);
		}
		return dependents.seeBean(name, type);
	}

	/**
	 * A singleton that has no field for the injected bean has only copied its values. A
	 * singleton into which a prototype was injected keeps the old instance.
	 */
	private boolean seeBean(String name, Class<?> type) {
		Object bean = BeanCopies.unwrappedSingleton(this.beans, name);
		if (bean != null) {
			this.current.add(bean);
		}
		String[] dependents = this.beans.getDependentBeans(name);
		for (String dependentName : dependents) {
			Object dependent = BeanCopies.unwrappedSingleton(this.beans, dependentName);
			boolean keepsBean = dependent == null || (bean != null && hasFieldFor(dependent, type));
			if (keepsBean && passesChangeOn(dependentName)) {
				return true;
			}
		}
		return dependents.length == 0;
	}

	/**
	 * Other beans depend on the proxy of a scoped bean. Only the proxy leads to the new
	 * instance: a lambda from a {@code @Bean} method keeps the old one.
	 */
	private boolean seeScopedBean(String target) {
		String proxy = ScopedProxyUtils.getOriginalBeanName(target);
		if (!this.beans.containsSingleton(proxy) || isCalledBySpring(target)) {
			return true;
		}
		this.current.add(this.beans.getBean(proxy));
		return isSeenThrough(proxy);
	}

	private boolean isSeenThrough(String name) {
		String[] dependents = this.beans.getDependentBeans(name);
		for (String dependentName : dependents) {
			Object dependent = BeanCopies.unwrappedSingleton(this.beans, dependentName);
			boolean keepsBean = dependent == null || References.lead(dependent, this.current);
			if (keepsBean && passesChangeOn(dependentName)) {
				return true;
			}
		}
		return dependents.length == 0;
	}

	/**
	 * A scoped bean or a configuration class may itself have been used only at the start.
	 */
	private boolean passesChangeOn(String name) {
		if (!this.visited.add(name)) {
			return false;
		}
		if (ScopedProxyUtils.isScopedTarget(name)) {
			return seeScopedBean(name);
		}
		return !onlyBuildsBeans(name) || isSeenThrough(name);
	}

	private boolean onlyBuildsBeans(String name) {
		Object bean = BeanCopies.unwrappedSingleton(this.beans, name);
		if (bean == null) {
			return false;
		}
		Class<?> type = ClassUtils.getUserClass(bean);
		boolean isPlainClass = type.getSuperclass() == Object.class && type.getInterfaces().length == 0;
		return isPlainClass && hasMethodWith(type, Bean.class.getName()) && !isCalledBySpring(name);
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
