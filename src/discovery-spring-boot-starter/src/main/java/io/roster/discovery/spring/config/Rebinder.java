package io.roster.discovery.spring.config;

import java.beans.PropertyDescriptor;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.PropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.util.ReflectionUtils;

/**
 * Changes the properties of a living {@code @ConfigurationProperties} bean that a change
 * names, and no other. Spring Cloud would empty all beans first, under the eyes of their
 * readers.
 */
final class Rebinder implements ConfigurationPropertiesBindHandlerAdvisor {

	private static final Logger log = LoggerFactory.getLogger(Rebinder.class);

	/** All that the next binding of a thread may set. */
	private static final ThreadLocal<Set<ConfigurationPropertyName>> ONLY = new ThreadLocal<>();

	private final DefaultListableBeanFactory beans;

	private final Set<ConfigurationPropertyName> asked;

	Rebinder(DefaultListableBeanFactory beans, Set<ConfigurationPropertyName> asked) {
		this.asked = asked;
		this.beans = beans;
	}

	/**
	 * Binds changes, between the bean's callbacks for its destruction and its start.
	 * @param copy a new bean with these changes, if one can be made
	 */
	void rebind(String name, ConfigurationPropertyName prefix, List<Change> changes, @Nullable Object copy) {
		Object bean = BeanCopies.target(this.beans, name);
		if (bean == null) {
			return;
		}
		try {
			this.beans.destroyBean(bean);
			Set<ConfigurationPropertyName> toBind = new HashSet<>();
			changes.forEach((change) -> change.names().stream().filter(prefix::isAncestorOf).forEach((property) -> {
				ConfigurationPropertyName rest = (copy != null)
						? take(bean, copy, property, prefix.getNumberOfElements(), change.after() == null) : prefix;
				if (rest != null) {
					toBind.add(rest);
				}
			}));
			ONLY.set(toBind);
			this.beans.initializeBean(bean, name);
		}
		catch (RuntimeException ex) {
			log.error("Bean '{}' failed when it took a change of its properties", name, ex);
		}
		finally {
			ONLY.remove();
		}
	}

	/**
	 * Takes from the copy what a binding does badly. It leaves a deleted value as it is,
	 * and fills a collection anew while others read it.
	 * @return what is left to bind
	 */
	private static @Nullable ConfigurationPropertyName take(Object bean, Object copy, ConfigurationPropertyName name,
			int index, boolean deleted) {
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
		if (methods.isWritableProperty(property)) {
			methods.setPropertyValue(property, now);
		}
		else if (!replaceContent(old, now)) {
			fields.setPropertyValue(property, now);
		}
		return null;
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

	@Override
	public BindHandler apply(BindHandler handler) {
		Set<ConfigurationPropertyName> names = ONLY.get();
		ONLY.remove();
		return new AbstractBindHandler(handler) {

			@Override
			public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target,
					BindContext context) {
				Rebinder.this.asked.add(name);
				boolean binds = names == null || names.stream()
					.anyMatch((each) -> each.equals(name) || each.isAncestorOf(name) || name.isAncestorOf(each));
				return binds ? super.onStart(name, target, context) : null;
			}

			/** The copy was validated. Here, the skipped names would count as unknown. */
			@Override
			public void onFinish(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
					@Nullable Object result) throws Exception {
				if (names == null) {
					super.onFinish(name, target, context, result);
				}
			}

		};
	}

}
