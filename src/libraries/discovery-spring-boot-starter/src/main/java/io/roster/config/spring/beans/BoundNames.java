package io.roster.config.spring.beans;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * The properties that Spring's binder has requested for each
 * {@code @ConfigurationProperties} class. A prefix alone does not tell, because another
 * bean may bind a part of it. A new map entry is requested when it is tried on a copy of
 * the bean.
 */
public final class BoundNames {

	private final Map<ConfigurationPropertyName, Map<Class<?>, Set<ConfigurationPropertyName>>> byPrefix = new ConcurrentHashMap<>();

	static @Nullable ConfigurationPropertyName findPrefix(Class<?> type, RootBeanDefinition definition) {
		Method factory = definition.getResolvedFactoryMethod();
		ConfigurationProperties annotation = null;
		if (factory != null) {
			annotation = AnnotatedElementUtils.findMergedAnnotation(factory, ConfigurationProperties.class);
		}
		if (annotation == null) {
			annotation = AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class);
		}
		if (annotation == null) {
			return null;
		}
		return ConfigurationPropertyName.adapt(annotation.prefix(), '.');
	}

	/** Returns the modifiable set of the properties requested for a class. */
	Set<ConfigurationPropertyName> of(ConfigurationPropertyName prefix, Class<?> type) {
		return this.byPrefix.computeIfAbsent(prefix, (_) -> new ConcurrentHashMap<>())
			.computeIfAbsent(ClassUtils.getUserClass(type), (_) -> ConcurrentHashMap.newKeySet());
	}

	/** The binder may know a bean by the return type of its {@code @Bean} method. */
	boolean binds(ConfigurationPropertyName prefix, Class<?> beanClass, ConfigurationPropertyName property) {
		return this.byPrefix.getOrDefault(prefix, Map.of())
			.entrySet()
			.stream()
			.anyMatch((bound) -> bound.getKey().isAssignableFrom(beanClass) && bound.getValue().contains(property));
	}

}
