package io.roster.config.spring.beans;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.cloud.endpoint.event.RefreshEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the methods of a bean that Spring calls to build it, or after a change.
 */
final class BeanMethods {

	private static final List<Class<?>> CHANGE_EVENTS = List.of(EnvironmentChangeEvent.class, RefreshEvent.class,
			RefreshScopeRefreshedEvent.class);

	private BeanMethods() {
	}

	/** Returns the factory method or the constructor, and the initializing methods. */
	static List<Executable> builders(Class<?> type, RootBeanDefinition definition) {
		List<Executable> builders = new ArrayList<>();
		Method factory = definition.getResolvedFactoryMethod();
		if (factory != null) {
			builders.add(factory);
		}
		else {
			Constructor<?>[] constructors = type.getDeclaredConstructors();
			Stream.of(constructors)
				.filter((each) -> constructors.length == 1 || each.isAnnotationPresent(Autowired.class))
				.forEach(builders::add);
		}
		methods(type).filter((method) -> isInitializer(type, method)).forEach(builders::add);
		return builders;
	}

	private static boolean isInitializer(Class<?> type, Method method) {
		return method.isAnnotationPresent(Autowired.class)
				|| AnnotatedElementUtils.isAnnotated(method, "jakarta.annotation.PostConstruct")
				|| (InitializingBean.class.isAssignableFrom(type) && method.getName().equals("afterPropertiesSet"));
	}

	static boolean listensToChanges(Class<?> type) {
		List<Class<?>> events = new ArrayList<>();
		if (ApplicationListener.class.isAssignableFrom(type)) {
			events.add(ResolvableType.forClass(ApplicationListener.class, type).getGeneric().toClass());
		}
		for (Method method : methods(type).toList()) {
			EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
			if (listener != null) {
				events.addAll(List.of(listener.classes()));
				events.addAll(List.of(method.getParameterTypes()));
			}
		}
		return events.stream().anyMatch((event) -> CHANGE_EVENTS.stream().anyMatch(event::isAssignableFrom));
	}

	private static Stream<Method> methods(Class<?> type) {
		return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS));
	}

}
