package io.roster.config.spring.beans;

import java.beans.PropertyDescriptor;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.config.spring.beans.DirectCopies.Member;
import io.roster.config.spring.values.Placeholders;
import io.roster.discovery.report.ReportOnConfig.Kind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds a singleton that has {@linkplain DirectCopies directly copied} a value from an
 * injected bean while it was built. Reports nothing in case of doubt.
 */
final class OldCopies {

	private static final Logger log = LoggerFactory.getLogger(OldCopies.class);

	private final DefaultListableBeanFactory beans;

	/** The classes of the beans, by name. */
	private final Map<String, Class<?>> types;

	private final Map<String, List<List<Member>>> copiesBySingleton = new ConcurrentHashMap<>();

	OldCopies(DefaultListableBeanFactory beans, Map<String, Class<?>> types) {
		this.beans = beans;
		this.types = types;
	}

	/**
	 * Returns the verdict on the first singleton with an old copy, if there is one.
	 * @param source the name of the bean that has the new value
	 * @param names the properties through which the value can be read
	 * @param isOutdated tests whether a bean is a singleton that was created with another
	 * value
	 */
	Optional<Verdict> find(String source, Set<ConfigurationPropertyName> names, Predicate<String> isOutdated) {
		// A @Bean method may use a field of its class.
		return dependentsOf(source).flatMap((user) -> Stream.concat(Stream.of(user), dependentsOf(user)))
			.filter(isOutdated)
			.distinct()
			.sorted()
			.filter((singleton) -> hasCopy(singleton, source, names))
			.findFirst()
			.map((singleton) -> new Verdict(Kind.RESTART, "bean '" + singleton + "' has copied it at the start"));
	}

	private boolean hasCopy(String singleton, String source, Set<ConfigurationPropertyName> names) {
		try {
			for (List<Member> path : this.copiesBySingleton.computeIfAbsent(singleton, this::findCopies)) {
				for (int i = 0; i < path.size(); i++) {
					List<Member> rest = path.subList(i, path.size());
					if (isValue(source, rest, names) && ownersOf(rest.getFirst(), singleton).equals(List.of(source))) {
						return !mayBeRenewed(singleton);
					}
				}
			}
		}
		catch (RuntimeException | LinkageError ex) {
			// Reflection fails for a class that refers to a missing class.
			log.debug("Bean '{}' could not be examined", singleton, ex);
		}
		return false;
	}

	private List<List<Member>> findCopies(String singleton) {
		List<List<Member>> copies = new ArrayList<>();
		for (Executable builder : BeanMethods.builders(typeOf(singleton), definitionOf(singleton))) {
			try {
				copies.addAll(DirectCopies.in(builder));
			}
			catch (IOException ex) {
				log.debug("The code of {} cannot be read", builder, ex);
			}
		}
		return copies;
	}

	private boolean isValue(String source, List<Member> path, Set<ConfigurationPropertyName> names) {
		Class<?> type = typeOf(source);
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(type, fields::add, (field) -> path.getFirst().reads(field.getName()));
		if (fields.stream().anyMatch((field) -> hasPlaceholder(field, names))) {
			return true;
		}
		ConfigurationPropertyName prefix = BoundNames.findPrefix(type, definitionOf(source));
		return prefix != null && names.stream()
			.filter(prefix::isAncestorOf)
			.anyMatch((name) -> isValue(type, path, name.subName(prefix.getNumberOfElements())));
	}

	private static boolean hasPlaceholder(Field field, Set<ConfigurationPropertyName> names) {
		Value value = AnnotatedElementUtils.getMergedAnnotation(field, Value.class);
		return value != null && !Collections.disjoint(Placeholders.namesIn(value.value()), names);
	}

	/**
	 * A reference to an object that {@link CopiedProperties} changes in place is no copy.
	 */
	private static boolean isValue(Class<?> type, List<Member> path, ConfigurationPropertyName name) {
		String property = CopiedProperties.findPropertyName(type, name.getElement(0, Form.UNIFORM));
		Field field = (property != null) ? ReflectionUtils.findField(type, property) : null;
		if (field == null || !path.getFirst().reads(field.getName())) {
			return false;
		}
		Class<?> nested = field.getType();
		if (Collection.class.isAssignableFrom(nested) || Map.class.isAssignableFrom(nested)) {
			PropertyDescriptor accessors = BeanUtils.getPropertyDescriptor(type, field.getName());
			return path.size() == 1 && accessors != null && accessors.getWriteMethod() != null;
		}
		if (name.getNumberOfElements() == 1) {
			return true;
		}
		if (path.size() == 1) {
			return !CopiedProperties.isMutableBean(nested);
		}
		return isValue(nested, path.subList(1, path.size()), name.subName(1));
	}

	/** Returns the beans from which the singleton may have read the member. */
	private List<String> ownersOf(Member member, String singleton) {
		Class<?> owner = ClassUtils.resolveClassName(ClassUtils.convertResourcePathToClassName(member.owner()),
				this.beans.getBeanClassLoader());
		return withFactory(singleton)
			.flatMap((name) -> Stream.concat(Stream.of(name), Stream.of(this.beans.getDependenciesForBean(name))))
			.map(this::withoutProxy)
			.distinct()
			.filter((name) -> this.types.containsKey(name) && owner.isAssignableFrom(typeOf(name)))
			.toList();
	}

	private boolean mayBeRenewed(String singleton) {
		return Stream.concat(withFactory(singleton), dependentsOf(singleton))
			.map(this.types::get)
			.anyMatch((type) -> type != null && BeanMethods.listensToChanges(type));
	}

	private Stream<String> withFactory(String name) {
		return Stream.concat(Stream.of(name),
				Stream.ofNullable(definitionOf(name).getFactoryBeanName()).map(this::withoutProxy));
	}

	/** Most users of a scoped bean depend on its proxy. */
	private Stream<String> dependentsOf(String name) {
		String injected = ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
		return Stream.of(name, injected).distinct().map(this.beans::getDependentBeans).flatMap(Stream::of);
	}

	private String withoutProxy(String name) {
		String target = ScopedProxyUtils.getTargetBeanName(name);
		return this.types.containsKey(target) ? target : name;
	}

	private Class<?> typeOf(String name) {
		return Objects.requireNonNull(this.types.get(name));
	}

	private RootBeanDefinition definitionOf(String name) {
		return (RootBeanDefinition) this.beans.getMergedBeanDefinition(name);
	}

}
