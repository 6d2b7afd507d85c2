package io.roster.config.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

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
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.context.Lifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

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

	private final ImportedConfig config;

	Rebinder(DefaultListableBeanFactory beans, ImportedConfig config) {
		this.beans = beans;
		this.config = config;
	}

	/** Returns whether changes may be bound into a bean while it is in use. */
	boolean canRebind(String name, Class<?> type, RootBeanDefinition definition, ConfigurationPropertyName prefix) {
		Method factory = definition.getResolvedFactoryMethod();
		boolean mutable = factory != null || BindConstructorProvider.DEFAULT.getBindConstructor(type, false) == null;
		Class<?> declared = (factory != null) ? factory.getReturnType() : type;
		return mutable && definition.isSingleton() && isBoundAgain(declared, prefix) && isRefreshable(name, type)
				&& !holdsResources(type, definition);
	}

	/**
	 * Spring Boot remembers that it has found no property for a class that it cannot
	 * make.
	 */
	private boolean isBoundAgain(Class<?> type, ConfigurationPropertyName prefix) {
		return Stream.of(type.getDeclaredConstructors()).anyMatch((constructor) -> constructor.getParameterCount() == 0)
				|| StreamSupport.stream(ConfigurationPropertySources.get(this.config.environment).spliterator(), false)
					.anyMatch((source) -> source.containsDescendantOf(prefix) == ConfigurationPropertyState.PRESENT);
	}

	/** Spring Cloud's setting. */
	private boolean isRefreshable(String name, Class<?> type) {
		Set<String> never = StringUtils
			.commaDelimitedListToSet(this.config.environment.getProperty("spring.cloud.refresh.never-refreshable"));
		return !never.contains(name) && !never.contains(type.getName());
	}

	/**
	 * Whether a bean may hold threads or connections. Such a bean is left alone: its
	 * setters need not reach them, and a second start would replace them.
	 */
	private static boolean holdsResources(Class<?> type, RootBeanDefinition definition) {
		List<Class<?>> parts = new ArrayList<>(List.of(type));
		ReflectionUtils.doWithFields(type, (field) -> parts.add(field.getType()));
		return Stream.of(AutoCloseable.class, DisposableBean.class, Lifecycle.class, Executor.class, Thread.class)
			.anyMatch((resource) -> parts.stream().anyMatch(resource::isAssignableFrom))
				|| Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
					.anyMatch((method) -> method.getName().matches("close|shutdown")
							|| method.getName().equals(definition.getDestroyMethodName())
							|| AnnotatedElementUtils.isAnnotated(method, "jakarta.annotation.PreDestroy"));
	}

	/**
	 * Binds changes, and runs the bean's {@code @PostConstruct} again.
	 */
	Outcome rebind(String name, ConfigurationPropertyName prefix, List<Change> changes) {
		Object bean = BeanCopies.target(this.beans, name);
		if (bean == null) {
			return Outcome.AS_AFTER_START;
		}
		Map<String, @Nullable Object> before = Map.of();
		try {
			before = CopiedProperties.simpleOnes(bean);
			Object copy = copyIfPossible(name);
			Set<ConfigurationPropertyName> toBind = new HashSet<>();
			changes.forEach((change) -> change.names().stream().filter(prefix::isAncestorOf).forEach((property) -> {
				if (copy == null) {
					toBind.add(ChangeCheck.listOf(property));
					return;
				}
				boolean gone = change.after() == null && !this.config.environment.containsProperty(property.toString());
				Optional.ofNullable(CopiedProperties.take(bean, copy, property, prefix.getNumberOfElements(), gone))
					.ifPresent(toBind::add);
			}));
			ONLY.set(toBind);
			// The later half of initializeBean would schedule the bean's tasks twice.
			this.beans.getBeanPostProcessors().forEach((each) -> each.postProcessBeforeInitialization(bean, name));
			if (bean instanceof InitializingBean initializing) {
				initializing.afterPropertiesSet();
			}
			if (copy == null) {
				return Outcome.UNCERTAIN;
			}
			CopiedProperties.correct(bean, copy, before);
			return BeanComparison.haveSameContent(bean, copy) ? Outcome.AS_AFTER_START : Outcome.UNCERTAIN;
		}
		catch (Exception ex) {
			log.error("Bean '{}' failed when it took a change of its properties", name, ex);
			PropertyAccessorFactory.forDirectFieldAccess(bean).setPropertyValues(before);
			return Outcome.FAILED;
		}
		finally {
			ONLY.remove();
		}
	}

	private @Nullable Object copyIfPossible(String name) {
		try {
			return BeanCopies.make(this.beans, name, List.of());
		}
		catch (RuntimeException ex) {
			// The trial has failed in the same way, and has logged the reason.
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
				Rebinder.this.config.asked.add(name);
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

	/** The state of a bean after a change. */
	enum Outcome {

		/** The bean has the same content as a new bean. */
		AS_AFTER_START,

		/** The bean differs from a new bean, or cannot be compared with one. */
		UNCERTAIN,

		/** The bean has thrown an exception, and its simple values are unchanged. */
		FAILED

	}

}
