package io.roster.discovery.spring.config;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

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

	private final Environment environment;

	Rebinder(DefaultListableBeanFactory beans, ImportedConfig config) {
		this.asked = config.asked;
		this.environment = config.environment;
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
			// A bean that holds a port has a copy only now.
			Object fresh = (copy != null) ? copy : lateCopy(name);
			Map<String, @Nullable Object> before = CopiedProperties.simpleOnes(bean);
			Set<ConfigurationPropertyName> toBind = new HashSet<>();
			changes.forEach((change) -> change.names().stream().filter(prefix::isAncestorOf).forEach((property) -> {
				boolean gone = change.after() == null && !this.environment.containsProperty(property.toString());
				ConfigurationPropertyName rest = (fresh != null)
						? CopiedProperties.take(bean, fresh, property, prefix.getNumberOfElements(), gone) : prefix;
				if (rest != null) {
					toBind.add(rest);
				}
			}));
			ONLY.set(toBind);
			this.beans.initializeBean(bean, name);
			if (fresh != null) {
				CopiedProperties.correct(bean, fresh, before);
			}
		}
		catch (RuntimeException ex) {
			log.error("Bean '{}' failed when it took a change of its properties", name, ex);
		}
		finally {
			ONLY.remove();
		}
	}

	private @Nullable Object lateCopy(String name) {
		try {
			return BeanCopies.make(this.beans, name, List.of());
		}
		catch (RuntimeException ex) {
			log.warn("Bean '{}' has no copy: its change is not checked, and a deleted value stays", name, ex);
			return null;
		}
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
