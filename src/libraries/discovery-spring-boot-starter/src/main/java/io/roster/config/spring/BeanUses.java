package io.roster.config.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.config.spring.UsageReport.Verdict;
import io.roster.discovery.report.ReportOnConfig.Kind;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Learns how each bean takes properties, before it takes them for the first time. */
final class BeanUses implements InstantiationAwareBeanPostProcessor {

	private final DefaultListableBeanFactory beans;

	private final ImportedConfig config;

	private final Rebinder rebinder;

	private final Consumer<List<PropertyReader>> onFirst;

	private final Map<String, Known> known = new ConcurrentHashMap<>();

	/** The singletons that a change is bound into, with their prefixes. */
	private final Map<String, ConfigurationPropertyName> rebound = new ConcurrentHashMap<>();

	/** By bean, the values that it has failed to take. */
	private final Map<String, Set<ValueAddress>> missed = new ConcurrentHashMap<>();

	/** The beans that may differ from a new bean, with the values changed since then. */
	private final Map<String, Set<ValueAddress>> uncertain = new ConcurrentHashMap<>();

	final PropertyLookups lookups = new PropertyLookups();

	private volatile Set<ConfigurationPropertyName> conditionNames = Set.of();

	private volatile Map<ValueAddress, String> conditionValues = Map.of();

	BeanUses(DefaultListableBeanFactory beans, ImportedConfig config, Rebinder rebinder,
			Consumer<List<PropertyReader>> onFirst) {
		this.beans = beans;
		this.config = config;
		this.rebinder = rebinder;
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

	/** What was looked up before the first bean has decided which beans there are. */
	void learnConditions() {
		this.conditionNames = this.lookups.names();
		this.conditionValues = this.config.values.used();
	}

	/** Learns of beans that may not have been made yet. */
	void learnAll(Predicate<BeanDefinition> which) {
		for (String name : this.beans.getBeanDefinitionNames()) {
			BeanDefinition definition = this.beans.getMergedBeanDefinition(name);
			if (which.test(definition) && !definition.isAbstract()) {
				// Spring binds a factory, and not its product, such as a scoped proxy.
				String bound = this.beans.isFactoryBean(name) ? BeanFactory.FACTORY_BEAN_PREFIX + name : name;
				Optional.ofNullable(this.beans.getType(bound, false)).ifPresent((type) -> learn(name, type));
			}
		}
	}

	/** Checks the beans of the start before they are made. Each is learned again then. */
	void checkAhead() {
		learnAll((bean) -> bean.isSingleton() && !bean.isLazyInit() && bean.getFactoryMethodName() == null);
		learnAll((bean) -> !bean.isLazyInit());
		this.known.keySet().removeIf((name) -> !this.beans.containsSingleton(name));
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
		ConfigurationPropertyName prefix = prefix(type, definition);
		Predicate<ConfigurationPropertyName> below = name.equals(GatewayRoutes.WEBMVC_BEAN) ? this::isRoute
				: (property) -> prefix != null && prefix.isAncestorOf(property);
		if (isRefreshed(definition)) {
			uses.add(new PropertyReader(user, uses.stream().map(PropertyReader::reads).reduce(below, Predicate::or),
					definition.isLazyInit() ? PropertyReader.Kind.LIVE : PropertyReader.Kind.REFRESHED,
					(changes) -> BeanCopies.make(this.beans, name, changeableBeans())));
		}
		else if (prefix != null) {
			if (this.rebinder.canRebind(name, type, definition, prefix)) {
				this.rebound.put(name, prefix);
				kind = isOfApplication(type) ? PropertyReader.Kind.LIVE : PropertyReader.Kind.LIBRARY;
			}
			else {
				// The class that a method returns may differ from the declared one.
				this.rebound.remove(name);
				kind = isDefinedByApplication(type, definition) ? kind : PropertyReader.Kind.LIBRARY;
				Stream.of(BeanUtils.getPropertyDescriptors(type))
					.forEach((property) -> this.config.asked
						.add(ConfigurationPropertyName.adapt(prefix + "." + property.getName(), '.')));
			}
			uses.add(new PropertyReader(user, below, kind,
					(changes) -> GatewayRoutes.check(BeanCopies.make(this.beans, name, List.of()), this.beans)));
		}
		return uses;
	}

	private static @Nullable ConfigurationPropertyName prefix(Class<?> type, RootBeanDefinition definition) {
		return Stream.of(definition.getResolvedFactoryMethod(), type)
			.filter(Objects::nonNull)
			.map((place) -> AnnotatedElementUtils.findMergedAnnotation(place, ConfigurationProperties.class))
			.filter(Objects::nonNull)
			.findFirst()
			.map((annotation) -> ConfigurationPropertyName.adapt(annotation.prefix(), '.'))
			.orElse(null);
	}

	private boolean isDefinedByApplication(Class<?> type, RootBeanDefinition definition) {
		Method factory = definition.getResolvedFactoryMethod();
		return isOfApplication((factory != null) ? factory.getDeclaringClass() : type);
	}

	private boolean isRoute(ConfigurationPropertyName property) {
		return GatewayRoutes.areBuiltFrom(property, this.beans);
	}

	private boolean isOfApplication(Class<?> type) {
		return AutoConfigurationPackages.has(this.beans) && AutoConfigurationPackages.get(this.beans)
			.stream()
			.anyMatch((own) -> type.getName().startsWith(own + "."));
	}

	private static boolean isRefreshed(BeanDefinition definition) {
		return "refresh".equals(definition.getScope());
	}

	/**
	 * Returns the beans that are copied when a copy needs them. The result does not
	 * depend on the tried values, so that a trial and its control differ only in these
	 * values.
	 */
	private List<String> changeableBeans() {
		List<String> names = new ArrayList<>();
		this.known.forEach((name, bean) -> {
			ConfigurationPropertyName prefix = this.rebound.get(name);
			if (bean.uses().stream().anyMatch((use) -> use.kind() == PropertyReader.Kind.REFRESHED)
					|| (prefix != null && this.config.hasValuesBelow(prefix))) {
				names.add(name);
			}
		});
		return names;
	}

	private static List<ValueAddress> below(ConfigurationPropertyName prefix, List<Change> changes) {
		return changes.stream()
			.filter((change) -> change.names().stream().anyMatch(prefix::isAncestorOf))
			.map(Change::key)
			.toList();
	}

	/** Lets the mutable beans take changes that have passed their check. */
	void rebind(List<Change> changes) {
		this.rebound.forEach((name, prefix) -> {
			List<ValueAddress> keys = below(prefix, changes);
			if (keys.isEmpty()) {
				return;
			}
			Set<ValueAddress> open = this.missed.computeIfAbsent(name, (first) -> ConcurrentHashMap.newKeySet());
			open.addAll(keys);
			Rebinder.Outcome outcome = this.rebinder.rebind(name, prefix, changes);
			if (outcome != Rebinder.Outcome.FAILED) {
				keys.forEach(open::remove);
			}
			if (outcome == Rebinder.Outcome.AS_AFTER_START) {
				this.uncertain.remove(name);
			}
			else {
				this.uncertain.computeIfAbsent(name, (first) -> ConcurrentHashMap.newKeySet()).addAll(keys);
			}
		});
	}

	/** Returns whether a bean has failed to take a change. */
	boolean hasMissed(Change change) {
		return this.missed.values().stream().anyMatch((keys) -> keys.contains(change.key()));
	}

	Stream<PropertyReader> all() {
		return this.known.values()
			.stream()
			.flatMap((bean) -> bean.uses().stream())
			.sorted(Comparator.comparing(PropertyReader::kind));
	}

	/** The values that beans were made with or may have kept, also deleted ones. */
	Stream<ValueAddress> heldValues() {
		Stream<ValueAddress> first = this.known.values()
			.stream()
			.map(Known::values)
			.distinct()
			.flatMap((values) -> values.keySet().stream());
		return Stream.concat(first, this.uncertain.values().stream().flatMap(Set::stream));
	}

	/** The worst that a bean does with a value; empty if no bean reads these names. */
	Optional<Verdict> verdict(ValueAddress key, Set<ConfigurationPropertyName> names) {
		List<Verdict> verdicts = new ArrayList<>();
		this.known.forEach((name, bean) -> bean.uses()
			.stream()
			.filter((use) -> use.reads(names))
			.forEach((use) -> verdicts.add(verdict(key, name, bean, use))));
		if (names.stream().anyMatch((name) -> this.conditionNames.contains(name) && !isRoute(name))
				&& !Objects.equals(this.config.values.used().get(key), this.conditionValues.get(key))) {
			verdicts.add(new Verdict(Kind.UNKNOWN, "a condition has read another value at the start"));
		}
		return verdicts.stream().min(Comparator.comparing(Verdict::kind));
	}

	private Verdict verdict(ValueAddress key, String name, Known bean, PropertyReader use) {
		boolean changed = !Objects.equals(this.config.values.used().get(key), bean.values().get(key));
		if (this.missed.getOrDefault(name, Set.of()).contains(key)) {
			return new Verdict(Kind.RESTART, use.user() + " failed to take it" + Reasons.SEE_LOG);
		}
		if (changed && use.kind() == PropertyReader.Kind.RESTART) {
			return new Verdict(Kind.RESTART, use.user() + " is known to read it only at the start");
		}
		if (this.config.inconclusive.contains(use)) {
			return new Verdict(Kind.UNKNOWN, "it could not be checked with " + use.user() + Reasons.SEE_LOG);
		}
		if (use.kind() == PropertyReader.Kind.LIVE && this.uncertain.containsKey(name)) {
			return new Verdict(Kind.UNKNOWN, use.user() + " may have other values than after a restart");
		}
		if (!changed || (this.rebound.containsKey(name) && isRoute(key.name()))) {
			return Verdict.USED;
		}
		if (use.kind() == PropertyReader.Kind.LIBRARY) {
			return new Verdict(Kind.UNKNOWN,
					"it may act at once or need a restart: " + use.user() + " belongs to a library");
		}
		return isReadAgain(name, bean.type()) ? Verdict.USED
				: new Verdict(Kind.UNKNOWN, "other beans were built from " + use.user() + " at the start");
	}

	/**
	 * A singleton that got a bean, and has no field for it, has only copied its values. A
	 * singleton that got a prototype keeps the old one.
	 */
	private boolean isReadAgain(String name, Class<?> type) {
		String[] dependents = this.beans.getDependentBeans(name);
		return dependents.length == 0 || Stream.of(dependents).anyMatch((each) -> {
			Object dependent = BeanCopies.target(this.beans, each);
			List<Field> fields = new ArrayList<>();
			if (dependent != null && this.beans.containsSingleton(name)) {
				ReflectionUtils.doWithFields(dependent.getClass(), fields::add,
						(field) -> field.getType() != Object.class && field.getType().isAssignableFrom(type));
			}
			return dependent == null || !fields.isEmpty();
		});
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
