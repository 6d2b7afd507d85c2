package io.roster.locks.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * Finds the annotated methods of an application's beans, without creating a bean.
 */
final class BeanMethods {

	static final String SCHEDULER_LOCK = "net.javacrumbs.shedlock.spring.annotation.SchedulerLock";

	private BeanMethods() {
	}

	static List<Method> annotatedWith(String annotation, ListableBeanFactory beans) {
		List<Method> methods = new ArrayList<>();
		for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
			Class<?> type = beans.getType(name, false);
			if (type != null) {
				methods.addAll(annotatedWith(annotation, ClassUtils.getUserClass(type)));
			}
		}
		return methods;
	}

	private static List<Method> annotatedWith(String annotation, Class<?> type) {
		try {
			MethodIntrospector.MetadataLookup<Method> lookup = (method) -> annotationOf(method, annotation).isPresent()
					? method : null;
			return List.copyOf(MethodIntrospector.selectMethods(type, lookup).keySet());
		}
		catch (IllegalStateException _) {
			// A method refers to a class that is missing.
			return List.of();
		}
	}

	static MergedAnnotation<?> annotationOf(Method method, String annotation) {
		return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).get(annotation);
	}

}
