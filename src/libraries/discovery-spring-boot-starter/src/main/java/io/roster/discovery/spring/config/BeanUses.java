package io.roster.discovery.spring.config;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Learns how each bean takes properties, before it takes them for the first time. */
final class BeanUses implements InstantiationAwareBeanPostProcessor {

	private final DefaultListableBeanFactory beans;

	private final ImportedConfig config;

	private final Consumer<List<PropertyReader>> onFirst;

	private final Map<String, Known> known = new ConcurrentHashMap<>();

	/** The singletons that a change is bound into, with their prefixes. */
	private final Map<String, ConfigurationPropertyName> rebound = new ConcurrentHashMap<>();

	/** The last copy of each of these, as long as an update runs. */
	private final Map<String, Object> copies = new ConcurrentHashMap<>();

	BeanUses(DefaultListableBeanFactory beans, ImportedConfig config, Consumer<List<PropertyReader>> onFirst) {
		this.beans = beans;
		this.config = config;
		this.onFirst = onFirst;
	}

	@Override
	public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
		learn(name, type);
		return null;
	}

	/** A {@code @Bean} method may return more than it declares. */
	@Override
	public boolean postProcessAfterInstantiation(Object bean, String name) {
		learn(name, bean.getClass());
		return true;
	}

	/** Of the beans of requests and other scopes, none may have been made yet. */
	void learnOtherScopes() {
		for (String name : this.beans.getBeanDefinitionNames()) {
			BeanDefinition definition = this.beans.getMergedBeanDefinition(name);
			if (!definition.isSingleton() && !definition.isAbstract()) {
				Optional.ofNullable(this.beans.getType(name, false)).ifPresent((type) -> learn(name, type));
			}
		}
	}

	private void learn(String name, Class<?> made) {
		Class<?> type = ClassUtils.getUserClass(made);
		Known before = this.known.get(name);
		if ((before != null && (type.isAssignableFrom(before.type()) || !before.type().isAssignableFrom(type)))
				|| !this.beans.containsBeanDefinition(name)
				|| !(this.beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)) {
			return;
		}
		Injections injections = new Injections(this.beans, type, definition.getResolvedFactoryMethod());
		injections.names().forEach(this.config.asked::add);
		List<PropertyReader> uses = uses(name, type, definition, injections);
		boolean goesOn = isRefreshed(definition) && injections.hasSchedules();
		this.known.put(name, new Known(type, uses, goesOn, this.config.values.used()));
		if (!uses.isEmpty()) {
			this.onFirst.accept(uses);
			this.known.put(name, new Known(type, uses, goesOn, this.config.values.used()));
		}
	}

	private List<PropertyReader> uses(String name, Class<?> type, RootBeanDefinition definition,
			Injections injections) {
		String user = "bean '" + name.replaceFirst("^scopedTarget\\.", "") + "'";
		PropertyReader.Kind kind = definition.isSingleton() ? PropertyReader.Kind.RESTART : PropertyReader.Kind.LIVE;
		List<PropertyReader> uses = new ArrayList<>(injections.uses(user, kind).toList());
		Method factory = definition.getResolvedFactoryMethod();
		ConfigurationProperties annotation = Stream.of(factory, type)
			.filter(Objects::nonNull)
			.flatMap((place) -> Stream
				.ofNullable(AnnotatedElementUtils.findMergedAnnotation(place, ConfigurationProperties.class)))
			.findFirst()
			.orElse(null);
		ConfigurationPropertyName prefix = (annotation != null)
				? ConfigurationPropertyName.adapt(annotation.prefix(), '.') : null;
		Predicate<ConfigurationPropertyName> below = (property) -> prefix != null && prefix.isAncestorOf(property);
		if (isRefreshed(definition)) {
			uses.add(new PropertyReader(user, uses.stream().map(PropertyReader::reads).reduce(below, Predicate::or),
					definition.isLazyInit() ? PropertyReader.Kind.LIVE : PropertyReader.Kind.REFRESHED,
					(changes) -> BeanCopies.make(this.beans, name, madeAnewOrChanged(changes))));
		}
		else if (prefix != null) {
			boolean mutable = factory != null
					|| BindConstructorProvider.DEFAULT.getBindConstructor(type, false) == null;
			// The class that a method returns may decide otherwise than the declared one.
			this.rebound.remove(name);
			if (definition.isSingleton() && mutable && isRefreshable(name, type) && isBoundAgain(type, prefix)) {
				this.rebound.put(name, prefix);
				// Spring Boot has built its server, pools and clients from such a bean.
				kind = type.getName().startsWith("org.springframework.boot.") ? PropertyReader.Kind.RESTART
						: PropertyReader.Kind.LIVE;
			}
			uses.add(new PropertyReader(user, below, kind, (changes) -> {
				this.copies.remove(name);
				this.copies.put(name, BeanCopies.make(this.beans, name, List.of()));
			}));
		}
		return uses;
	}

	private static boolean isRefreshed(BeanDefinition definition) {
		return "refresh".equals(definition.getScope());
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

	/** Spring Cloud's setting, with its default. */
	private boolean isRefreshable(String name, Class<?> type) {
		Set<String> never = StringUtils.commaDelimitedListToSet(this.config.environment
			.getProperty("spring.cloud.refresh.never-refreshable", "com.zaxxer.hikari.HikariDataSource"));
		return !never.contains(name) && !never.contains(type.getName());
	}

	private List<String> madeAnewOrChanged(List<Change> changes) {
		Stream<String> refreshed = this.known.entrySet()
			.stream()
			.filter((bean) -> bean.getValue()
				.uses()
				.stream()
				.anyMatch((use) -> use.kind() == PropertyReader.Kind.REFRESHED))
			.map(Map.Entry::getKey);
		return Stream.concat(refreshed, changed(changes).stream()).toList();
	}

	private List<String> changed(List<Change> changes) {
		return this.rebound.entrySet()
			.stream()
			.filter((bean) -> changes.stream()
				.flatMap((change) -> change.names().stream())
				.anyMatch(bean.getValue()::isAncestorOf))
			.map(Map.Entry::getKey)
			.toList();
	}

	/** Lets the mutable beans take changes that have passed their trial. */
	void rebind(List<Change> changes, Rebinder rebinder) {
		changed(changes).forEach((name) -> rebinder.rebind(name, Objects.requireNonNull(this.rebound.get(name)),
				changes, this.copies.get(name)));
		this.copies.clear();
	}

	Stream<PropertyReader> all() {
		return this.known.values()
			.stream()
			.flatMap((bean) -> bean.uses().stream())
			.sorted(Comparator.comparing(PropertyReader::kind));
	}

	/** The users that need a restart to take what is in use now, by key. */
	Map<ValueAddress, String> behind() {
		Map<ValueAddress, String> now = this.config.values.used();
		Map<ValueAddress, Set<ConfigurationPropertyName>> names = new HashMap<>();
		this.config.inUse().forEach((change) -> names.put(change.key(), change.names()));
		Map<ValueAddress, String> behind = new HashMap<>();
		for (Known bean : this.known.values()) {
			bean.uses()
				.stream()
				.filter((use) -> use.kind() == PropertyReader.Kind.RESTART)
				.forEach((use) -> Stream.concat(now.keySet().stream(), bean.values().keySet().stream())
					.filter((key) -> !Objects.equals(now.get(key), bean.values().get(key)))
					.filter((key) -> use.reads(names.computeIfAbsent(key, (deleted) -> Set.of(deleted.name()))))
					.forEach((key) -> behind.put(key, use.user())));
		}
		return behind;
	}

	/** The beans with {@code @Scheduled} that a refresh destroys, and nobody calls. */
	Stream<String> scheduled() {
		return this.known.entrySet().stream().filter((bean) -> bean.getValue().isScheduled()).map(Map.Entry::getKey);
	}

	/** A bean, and the values that were in use when it was made first. */
	private record Known(Class<?> type, List<PropertyReader> uses, boolean isScheduled,
			Map<ValueAddress, String> values) {
	}

}
