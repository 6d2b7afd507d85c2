package io.roster.config.spring.beans;

import java.beans.PropertyDescriptor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.config.spring.values.PropertyNames;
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
import org.springframework.util.StringUtils;

/**
 * Transfers property values from a newly created copy of a bean to the bean in use.
 */
final class CopiedProperties {

	private CopiedProperties() {
	}

	/**
	 * Transfers a property from the copy to the bean, or leaves it for the caller to
	 * bind. Binding alone would leave a deleted value or an emptied number unchanged, and
	 * refill a collection while other threads read it.
	 * <p>
	 * Descends into mutable nested beans. Transfers such a value, a collection, and a
	 * property that the name points into but that is not such a bean, such as a map, an
	 * array, or an immutable or {@code null} object. Of a map, only the named entry
	 * changes. The value is written through the setter, or else by replacing the content
	 * in place, or else to the field. If the bean itself is a map or a collection, its
	 * whole content is replaced.
	 * @param index the index of the element of {@code name} that is a property of this
	 * bean
	 * @param text supplies the resolved value, or {@code null} if there is none. Is
	 * called only for a property that the bean has, so that a misspelled key stays unread
	 * @return {@code null} if the property was transferred, and otherwise the name that
	 * the caller must still bind: the full name for an ordinary value, or the name cut
	 * off after the first element that matches no readable property or field
	 */
	static @Nullable ConfigurationPropertyName transfer(Object bean, Object copy, ConfigurationPropertyName name,
			int index, Supplier<@Nullable String> text) {
		if (replaceContent(bean, copy)) {
			return null;
		}
		String property = findPropertyName(bean.getClass(), name.getElement(index, Form.UNIFORM));
		PropertyAccessor methods = PropertyAccessorFactory.forBeanPropertyAccess(bean);
		PropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(bean);
		if (property == null || !(methods.isReadableProperty(property) || fields.isReadableProperty(property))) {
			return name.chop(index + 1);
		}
		Object old = read(bean, property);
		Object newValue = read(copy, property);
		boolean isLastElement = index + 1 == name.getNumberOfElements();
		if (!isLastElement && old != null && newValue != null && isMutableBean(old.getClass())) {
			return transfer(old, newValue, name, index + 1, text);
		}
		if (isLastElement && isSetByBinding(bean, property, text.get()) && !(old instanceof Collection)) {
			return name;
		}
		if (!isLastElement && old instanceof Map<?, ?> entries && newValue instanceof Map<?, ?> fresh) {
			newValue = withEntry(entries, fresh, name.subName(index + 1));
		}
		if (methods.isWritableProperty(property)) {
			methods.setPropertyValue(property, newValue);
		}
		else if (!replaceContent(old, newValue)) {
			fields.setPropertyValue(property, newValue);
		}
		return null;
	}

	/**
	 * Spring converts an empty text to {@code null} for most types, and then calls no
	 * setter.
	 */
	private static boolean isSetByBinding(Object bean, String property, @Nullable String text) {
		if (text == null) {
			return false;
		}
		String setter = "set" + StringUtils.capitalize(property);
		return !text.isBlank() || ReflectionUtils.findMethod(bean.getClass(), setter, String.class) != null;
	}

	private static Map<?, ?> withEntry(Map<?, ?> old, Map<?, ?> copy, ConfigurationPropertyName name) {
		Set<String> spellings = IntStream.rangeClosed(1, name.getNumberOfElements())
			.mapToObj((size) -> PropertyNames.toUniformName(name.chop(size)))
			.collect(Collectors.toSet());
		List<?> matchingKeys = Stream.concat(old.keySet().stream(), copy.keySet().stream())
			.filter((key) -> spellings.contains(PropertyNames.toUniformName(key)))
			.toList();
		Map<Object, Object> merged = emptyLike(old);
		// Keep the order of the copy, which is the order after the next start.
		List<?> keys = Stream.concat(copy.keySet().stream(), old.keySet().stream()).toList();
		for (Object key : keys) {
			boolean takeFromCopy = matchingKeys.isEmpty() || matchingKeys.contains(key);
			Map<?, ?> source = takeFromCopy ? copy : old;
			if (source.containsKey(key)) {
				merged.put(key, source.get(key));
			}
		}
		return merged;
	}

	/** Prefers cloning, which also preserves a comparator or a locale. */
	@SuppressWarnings("unchecked")
	private static Map<Object, Object> emptyLike(Map<?, ?> map) {
		Method clone = ClassUtils.getMethodIfAvailable(map.getClass(), "clone");
		if (clone != null && ReflectionUtils.invokeMethod(clone, map) instanceof Map<?, ?> cloned) {
			cloned.clear();
			return (Map<Object, Object>) cloned;
		}
		if (ClassUtils.hasConstructor(map.getClass())) {
			return CollectionFactory.createMap(map.getClass(), map.size());
		}
		return CollectionFactory.createApproximateMap(map, map.size());
	}

	/**
	 * Returns the values of a bean's properties that have a setter, a field of the same
	 * name and a simple type, such as a string or a number, by property name. Reads the
	 * fields directly, without calling getters. Skips properties whose setter is declared
	 * in a named module, such as those inherited from a JDK class.
	 */
	static Map<String, @Nullable Object> simpleValues(Object bean) {
		Map<String, @Nullable Object> values = new HashMap<>();
		PropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(bean);
		for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(bean.getClass())) {
			Method setter = property.getWriteMethod();
			if (setter == null || setter.getDeclaringClass().getModule().isNamed()) {
				continue;
			}
			String name = property.getName();
			if (BeanUtils.isSimpleValueType(property.getPropertyType()) && fields.isReadableProperty(name)) {
				values.put(name, fields.getPropertyValue(name));
			}
		}
		return values;
	}

	/**
	 * Sets each simple field that the rebinding has changed to the copy's value, which is
	 * the value after a restart. The two can differ because a converting setter, or a
	 * {@code @PostConstruct} method that appends, has run twice on the bean.
	 * @param before the bean's simple values before the rebinding
	 */
	static void alignWithCopy(Object bean, Object copy, Map<String, @Nullable Object> before) {
		Map<String, @Nullable Object> fresh = simpleValues(copy);
		simpleValues(bean).forEach((name, newValue) -> {
			if (!Objects.equals(newValue, before.get(name)) && !Objects.equals(newValue, fresh.get(name))) {
				PropertyAccessorFactory.forDirectFieldAccess(bean).setPropertyValue(name, fresh.get(name));
			}
		});
	}

	static boolean isMutableBean(Class<?> type) {
		boolean isContainer = Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type)
				|| type.isArray();
		if (isContainer || BeanUtils.isSimpleValueType(type)) {
			return false;
		}
		return BindConstructorProvider.DEFAULT.getBindConstructor(type, true) == null;
	}

	static @Nullable String findPropertyName(Class<?> type, String uniform) {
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
		if (methods.isReadableProperty(property)) {
			return methods.getPropertyValue(property);
		}
		return PropertyAccessorFactory.forDirectFieldAccess(bean).getPropertyValue(property);
	}

	@SuppressWarnings("unchecked")
	private static boolean replaceContent(@Nullable Object old, @Nullable Object newValue) {
		if (old instanceof Map<?, ?> map && newValue instanceof Map<?, ?> entries) {
			((Map<Object, Object>) map).putAll(entries);
			map.keySet().retainAll(entries.keySet());
			List<?> order = new ArrayList<>(entries.keySet());
			if (map instanceof LinkedHashMap && !order.equals(new ArrayList<>(map.keySet()))) {
				// Reinserting an entry moves it to the end.
				for (Object key : order) {
					Object value = map.remove(key);
					((Map<Object, Object>) map).put(key, value);
				}
			}
			return true;
		}
		if (old instanceof Collection<?> collection && newValue instanceof Collection<?> elements) {
			List<?> all = new ArrayList<>(elements);
			collection.clear();
			((Collection<Object>) collection).addAll(all);
			return true;
		}
		return false;
	}

}
