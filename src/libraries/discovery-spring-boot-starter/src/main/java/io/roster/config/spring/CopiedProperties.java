package io.roster.config.spring;

import java.beans.PropertyDescriptor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.PropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.CollectionFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Brings properties from the copy of a bean to the bean in use. */
final class CopiedProperties {

	private CopiedProperties() {
	}

	/**
	 * Takes from the copy what a binding does badly. It leaves a deleted value as it is,
	 * and fills a collection anew while others read it.
	 * @return what is left to bind
	 */
	static @Nullable ConfigurationPropertyName take(Object bean, Object copy, ConfigurationPropertyName name, int index,
			boolean deleted) {
		if (replaceContent(bean, copy)) {
			return null;
		}
		String property = property(bean.getClass(), name.getElement(index, Form.UNIFORM));
		PropertyAccessor methods = PropertyAccessorFactory.forBeanPropertyAccess(bean);
		PropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(bean);
		if (property == null || !(methods.isReadableProperty(property) || fields.isReadableProperty(property))) {
			return name.chop(index + 1);
		}
		Object old = read(bean, property);
		Object now = read(copy, property);
		boolean last = index + 1 == name.getNumberOfElements();
		if (!last && old != null && now != null && isMutableBean(old)) {
			return take(old, now, name, index + 1, deleted);
		}
		if (last && !deleted && !(old instanceof Collection)) {
			return name;
		}
		if (!last && old instanceof Map<?, ?> entries && now instanceof Map<?, ?> fresh) {
			now = withEntry(entries, fresh, name.subName(index + 1));
		}
		if (methods.isWritableProperty(property)) {
			methods.setPropertyValue(property, now);
		}
		else if (!replaceContent(old, now)) {
			fields.setPropertyValue(property, now);
		}
		return null;
	}

	/** The old entries, but the copy's for the one that a name begins with. */
	private static Map<?, ?> withEntry(Map<?, ?> old, Map<?, ?> copy, ConfigurationPropertyName name) {
		Set<String> spellings = IntStream.rangeClosed(1, name.getNumberOfElements())
			.mapToObj((size) -> uniform(name.chop(size)))
			.collect(Collectors.toSet());
		List<?> named = Stream.concat(old.keySet().stream(), copy.keySet().stream())
			.filter((key) -> spellings.contains(uniform(key)))
			.toList();
		Map<Object, Object> merged = emptyLike(old);
		// In the copy's order, which is that of the next start.
		Stream.concat(copy.keySet().stream(), old.keySet().stream())
			.forEach((key) -> merged.compute(key,
					(same, before) -> ((named.isEmpty() || named.contains(key)) ? copy : old).get(key)));
		return merged;
	}

	/** A clone keeps a comparator or a locale, too. */
	@SuppressWarnings("unchecked")
	private static Map<Object, Object> emptyLike(Map<?, ?> map) {
		Method clone = ClassUtils.getMethodIfAvailable(map.getClass(), "clone");
		if (clone != null && ReflectionUtils.invokeMethod(clone, map) instanceof Map<?, ?> cloned) {
			cloned.clear();
			return (Map<Object, Object>) cloned;
		}
		return ClassUtils.hasConstructor(map.getClass()) ? CollectionFactory.createMap(map.getClass(), map.size())
				: CollectionFactory.createApproximateMap(map, map.size());
	}

	/** Returns the letters and digits of a name, which all its spellings share. */
	static String uniform(Object name) {
		return name.toString().toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
	}

	/** The fields with a text, a number or the like that have a setter, by name. */
	static Map<String, @Nullable Object> simpleOnes(Object bean) {
		Map<String, @Nullable Object> values = new HashMap<>();
		PropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(bean);
		Stream.of(BeanUtils.getPropertyDescriptors(bean.getClass()))
			.filter((property) -> property.getWriteMethod() != null
					&& !property.getWriteMethod().getDeclaringClass().getModule().isNamed()
					&& BeanUtils.isSimpleValueType(property.getPropertyType()))
			.map(PropertyDescriptor::getName)
			.filter(fields::isReadableProperty)
			.forEach((name) -> values.put(name, fields.getPropertyValue(name)));
		return values;
	}

	/**
	 * What has changed gets the copy's value, as after a start. A setter that converts,
	 * or a {@code @PostConstruct} that appends, has done its work twice.
	 */
	static void correct(Object bean, Object copy, Map<String, @Nullable Object> before) {
		Map<String, @Nullable Object> fresh = simpleOnes(copy);
		simpleOnes(bean).forEach((name, now) -> {
			if (!Objects.equals(now, before.get(name)) && !Objects.equals(now, fresh.get(name))) {
				PropertyAccessorFactory.forDirectFieldAccess(bean).setPropertyValue(name, fresh.get(name));
			}
		});
	}

	private static boolean isMutableBean(Object value) {
		return !(value instanceof Map || value instanceof Collection || value.getClass().isArray()
				|| BeanUtils.isSimpleValueType(value.getClass()))
				&& BindConstructorProvider.DEFAULT.getBindConstructor(value.getClass(), true) == null;
	}

	private static @Nullable String property(Class<?> type, String uniform) {
		List<String> names = new ArrayList<>(
				Stream.of(BeanUtils.getPropertyDescriptors(type)).map(PropertyDescriptor::getName).toList());
		ReflectionUtils.doWithFields(type, (field) -> names.add(field.getName()),
				(field) -> !Modifier.isStatic(field.getModifiers()));
		return names.stream()
			.filter((name) -> name.replace("_", "").equalsIgnoreCase(uniform))
			.findFirst()
			.orElse(null);
	}

	private static @Nullable Object read(Object bean, String property) {
		PropertyAccessor methods = PropertyAccessorFactory.forBeanPropertyAccess(bean);
		return (methods.isReadableProperty(property) ? methods : PropertyAccessorFactory.forDirectFieldAccess(bean))
			.getPropertyValue(property);
	}

	@SuppressWarnings("unchecked")
	private static boolean replaceContent(@Nullable Object old, @Nullable Object now) {
		if (old instanceof Map<?, ?> map && now instanceof Map<?, ?> entries) {
			((Map<Object, Object>) map).putAll(entries);
			map.keySet().retainAll(entries.keySet());
			List<?> order = new ArrayList<>(entries.keySet());
			if (map instanceof LinkedHashMap && !order.equals(new ArrayList<>(map.keySet()))) {
				order.forEach((key) -> ((Map<Object, Object>) map).put(key, map.remove(key)));
			}
			return true;
		}
		if (old instanceof Collection<?> collection && now instanceof Collection<?> elements) {
			List<?> all = new ArrayList<>(elements);
			collection.clear();
			((Collection<Object>) collection).addAll(all);
			return true;
		}
		return false;
	}

}
