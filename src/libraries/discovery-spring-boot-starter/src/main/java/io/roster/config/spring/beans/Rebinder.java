package io.roster.config.spring.beans;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.values.PropertyChange;
import io.roster.config.spring.values.PropertyNames;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.context.Lifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Rebinds only the changed properties of a {@code @ConfigurationProperties} bean that is
 * in use. Spring Cloud's rebinder would first reset all beans, while other threads are
 * reading them.
 */
public final class Rebinder implements ConfigurationPropertiesBindHandlerAdvisor {

	private static final Logger log = LoggerFactory.getLogger(Rebinder.class);

	/**
	 * The properties to which the current thread's next binding is restricted.
	 */
	private static final ThreadLocal<Set<ConfigurationPropertyName>> NAMES_TO_BIND = new ThreadLocal<>();

	private final DefaultListableBeanFactory beans;

	private final ConfigState config;

	private final BoundNames boundNames;

	public Rebinder(DefaultListableBeanFactory beans, ConfigState config, BoundNames boundNames) {
		this.beans = beans;
		this.config = config;
		this.boundNames = boundNames;
	}

	/**
	 * Returns whether changes may be bound into a bean while it is in use. The bean must
	 * be a singleton without constructor binding that Spring Boot would bind again, that
	 * is not listed as never refreshable, and that holds no resources.
	 */
	boolean canRebind(String name, Class<?> type, RootBeanDefinition definition, ConfigurationPropertyName prefix) {
		Method factory = definition.getResolvedFactoryMethod();
		boolean mutable = factory != null || BindConstructorProvider.DEFAULT.getBindConstructor(type, false) == null;
		Class<?> declared = (factory != null) ? factory.getReturnType() : type;
		return mutable && definition.isSingleton() && isBoundAgain(declared, prefix) && isRefreshable(name, type)
				&& !holdsResources(type, definition);
	}

	/**
	 * Spring Boot caches the fact that it has found no property for a class that it
	 * cannot instantiate.
	 */
	private boolean isBoundAgain(Class<?> type, ConfigurationPropertyName prefix) {
		boolean hasDefaultConstructor = Stream.of(type.getDeclaredConstructors())
			.anyMatch((constructor) -> constructor.getParameterCount() == 0);
		if (hasDefaultConstructor) {
			return true;
		}
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.config.environment())) {
			if (source.containsDescendantOf(prefix) == ConfigurationPropertyState.PRESENT) {
				return true;
			}
		}
		return false;
	}

	private boolean isRefreshable(String name, Class<?> type) {
		Set<String> excluded = StringUtils
			.commaDelimitedListToSet(this.config.environment().getProperty("spring.cloud.refresh.never-refreshable"));
		return !excluded.contains(name) && !excluded.contains(type.getName());
	}

	/**
	 * A bean with threads or connections is not rebound: its setters might not affect
	 * these resources, and a second initialization would replace them.
	 */
	private static boolean holdsResources(Class<?> type, RootBeanDefinition definition) {
		List<Class<?>> parts = new ArrayList<>(List.of(type));
		ReflectionUtils.doWithFields(type, (field) -> parts.add(field.getType()));
		if (parts.stream().anyMatch(Rebinder::isResourceType)) {
			return true;
		}
		return Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
			.anyMatch((method) -> isDestroyMethod(method, definition));
	}

	private static boolean isResourceType(Class<?> type) {
		return Stream.of(AutoCloseable.class, DisposableBean.class, Lifecycle.class, Executor.class, Thread.class)
			.anyMatch((resource) -> resource.isAssignableFrom(type));
	}

	private static boolean isDestroyMethod(Method method, RootBeanDefinition definition) {
		return method.getName().matches("close|shutdown") || method.getName().equals(definition.getDestroyMethodName())
				|| AnnotatedElementUtils.isAnnotated(method, "jakarta.annotation.PreDestroy");
	}

	/**
	 * Applies the changes to the named singleton, by binding them or by transferring them
	 * from a newly created copy. Runs all before-initialization post-processors,
	 * including the bean's {@code @PostConstruct} methods, and {@code afterPropertiesSet}
	 * again. Each simple value, such as a string or a number, that the rebinding has
	 * changed is then set to the copy's value. On failure, logs the exception and
	 * restores the bean's simple values.
	 * @return how the bean now compares with the copy: {@code SAME_AS_NEW_BEAN} also if
	 * the singleton does not exist yet, {@code UNCERTAIN} also if no copy can be created,
	 * and {@code FAILED} after an exception
	 */
	RebindResult rebind(String name, ConfigurationPropertyName prefix, List<PropertyChange> changes) {
		Object bean = BeanCopies.unwrappedSingleton(this.beans, name);
		if (bean == null) {
			return RebindResult.SAME_AS_NEW_BEAN;
		}
		Map<String, @Nullable Object> before = Map.of();
		try {
			before = CopiedProperties.simpleValues(bean);
			Object copy = copyIfPossible(name);
			Set<ConfigurationPropertyName> toBind = transferFromCopy(bean, copy, prefix, changes);
			NAMES_TO_BIND.set(toBind);
			// Run only the first half of initializeBean. The second half would schedule
			// the bean's tasks again.
			this.beans.getBeanPostProcessors()
				.forEach((processor) -> processor.postProcessBeforeInitialization(bean, name));
			if (bean instanceof InitializingBean initializing) {
				initializing.afterPropertiesSet();
			}
			if (copy == null) {
				return RebindResult.UNCERTAIN;
			}
			CopiedProperties.alignWithCopy(bean, copy, before);
			return BeanComparison.haveSameContent(bean, copy) ? RebindResult.SAME_AS_NEW_BEAN : RebindResult.UNCERTAIN;
		}
		catch (Exception ex) {
			log.error("Bean '{}' failed when it took a change of its properties", name, ex);
			PropertyAccessorFactory.forDirectFieldAccess(bean).setPropertyValues(before);
			return RebindResult.FAILED;
		}
		finally {
			NAMES_TO_BIND.remove();
		}
	}

	/**
	 * Transfers what binding handles badly, such as deleted values and collections.
	 * Returns the properties that must still be bound.
	 */
	private Set<ConfigurationPropertyName> transferFromCopy(Object bean, @Nullable Object copy,
			ConfigurationPropertyName prefix, List<PropertyChange> changes) {
		Binder binder = Binder.get(this.config.environment());
		Set<ConfigurationPropertyName> toBind = new HashSet<>();
		for (PropertyChange change : changes) {
			for (ConfigurationPropertyName property : change.names()) {
				if (!prefix.isAncestorOf(property)) {
					continue;
				}
				if (copy == null) {
					toBind.add(PropertyNames.enclosingList(property));
					continue;
				}
				Supplier<@Nullable String> text = () -> binder.bind(property, Bindable.of(String.class))
					.orElse(change.after());
				ConfigurationPropertyName remaining = CopiedProperties.transfer(bean, copy, property,
						prefix.getNumberOfElements(), text);
				if (remaining != null) {
					toBind.add(remaining);
				}
			}
		}
		return toBind;
	}

	private @Nullable Object copyIfPossible(String name) {
		try {
			return BeanCopies.create(this.beans, name, List.of());
		}
		catch (RuntimeException _) {
			// The trial has failed in the same way, and has logged the reason.
			return null;
		}
	}

	/**
	 * Returns a handler that adds each property name that the binder asks for to
	 * {@link ConfigState#requestedNames} and {@link BoundNames}, to track their use.
	 * During a rebinding, the handler also skips the final validation and all properties
	 * that are unrelated to the changes. Clears {@link #NAMES_TO_BIND}, so that only one
	 * binding is restricted.
	 */
	@Override
	public BindHandler apply(BindHandler handler) {
		Set<ConfigurationPropertyName> names = NAMES_TO_BIND.get();
		NAMES_TO_BIND.remove();
		return new AbstractBindHandler(handler) {

			private @Nullable Set<ConfigurationPropertyName> requestedForBean;

			@Override
			public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target,
					BindContext context) {
				if (this.requestedForBean == null) {
					// The first request is for the bean itself.
					this.requestedForBean = Rebinder.this.boundNames.of(name, target.getType().toClass());
				}
				this.requestedForBean.add(name);
				Rebinder.this.config.requestedNames().add(name);
				boolean binds = names == null || names.stream()
					.anyMatch((each) -> each.equals(name) || each.isAncestorOf(name) || name.isAncestorOf(each));
				if (!binds) {
					return null;
				}
				return super.onStart(name, target, context);
			}

			// Skips the final validation during a rebinding, where the skipped properties
			// would count as unknown. The copy has already been validated.
			@Override
			public void onFinish(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
					@Nullable Object result) throws Exception {
				if (names == null) {
					super.onFinish(name, target, context, result);
				}
			}

		};
	}

	/** The state of a bean after a change. */
	enum RebindResult {

		/** The bean has the same content as a new bean. */
		SAME_AS_NEW_BEAN,

		/** The bean differs from a new bean, or cannot be compared with one. */
		UNCERTAIN,

		/** The bean has thrown an exception, and its simple values are unchanged. */
		FAILED

	}

}
