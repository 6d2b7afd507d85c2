package io.roster.config.spring.beans;

import java.beans.PropertyDescriptor;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.trial.LogLevels;
import io.roster.config.spring.trial.Reasons;
import io.roster.config.spring.values.PropertyReader;
import io.roster.config.spring.values.ValueAddress;
import io.roster.discovery.report.ReportOnConfig.Kind;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ClassUtils;

/**
 * Bean post-processor that records how each bean reads properties, before the bean first
 * reads them. The resulting {@link PropertyReader readers} are used to check changed
 * values, and to report whether a value is in effect.
 */
public final class BeanUses implements InstantiationAwareBeanPostProcessor {

	private final DefaultListableBeanFactory beans;

	private final ConfigState config;

	private final RebindableBeans rebindable;

	private final BoundNames boundNames;

	/**
	 * Callback that receives the readers of a newly inspected bean. It may change the
	 * values in use.
	 */
	private final Consumer<List<PropertyReader>> onNewReaders;

	private final Map<String, InspectedBean> inspectedBeans = new ConcurrentHashMap<>();

	/** The most specific known class of each inspected bean. */
	private final Map<String, Class<?>> types = new ConcurrentHashMap<>();

	private final OldCopies oldCopies;

	private final PropertyLookups lookups = new PropertyLookups();

	private final GatewayRefreshes gateway;

	/**
	 * The properties that were looked up while the bean definitions were loaded.
	 */
	private volatile Set<ConfigurationPropertyName> conditionNames = Set.of();

	/**
	 * The values that were in use when the bean definitions were loaded.
	 */
	private volatile Map<ValueAddress, String> conditionValues = Map.of();

	private volatile Set<ConfigurationPropertyName> loggingNames = Set.of();

	public BeanUses(DefaultListableBeanFactory beans, ConfigState config, RebindableBeans rebindable,
			BoundNames boundNames, Consumer<List<PropertyReader>> onNewReaders) {
		this.beans = beans;
		this.config = config;
		this.rebindable = rebindable;
		this.boundNames = boundNames;
		this.onNewReaders = onNewReaders;
		this.gateway = new GatewayRefreshes(beans);
		this.oldCopies = new OldCopies(beans, this.types);
	}

	public GatewayRefreshes gateway() {
		return this.gateway;
	}

	public PropertyLookups lookups() {
		return this.lookups;
	}

	/**
	 * Inspects the bean's declared type, and returns {@code null} so that Spring creates
	 * the bean as usual.
	 */
	@Override
	public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
		inspect(name, type);
		return null;
	}

	/**
	 * Inspects the bean's actual class, because a {@code @Bean} method may return a
	 * subtype of its declared type. Returns {@code true}, so that Spring populates the
	 * bean as usual.
	 */
	@Override
	public boolean postProcessAfterInstantiation(Object bean, String name) {
		inspect(name, bean.getClass());
		return true;
	}

	/**
	 * Records the properties that have been looked up so far, and the values in use.
	 * Called before the first bean is created, so these properties have determined which
	 * beans exist.
	 */
	public void recordConditionLookups() {
		this.conditionNames = this.lookups.names();
		this.conditionValues = this.config.values().used();
		this.loggingNames = LoggingFile.propertyNames(this.config.environment(), this.beans.getBeanClassLoader());
	}

	/**
	 * Returns whether the logging's configuration has read the property at the start. Log
	 * levels do not count, because they are applied again after each change.
	 */
	public boolean isReadByLogging(ConfigurationPropertyName name) {
		return this.loggingNames.contains(name) && !LogLevels.PREFIX.isAncestorOf(name);
	}

	/**
	 * Inspects the beans whose definition matches the filter, including beans that have
	 * not been created yet. Skips abstract definitions and beans of unknown type. For a
	 * {@code FactoryBean}, inspects the factory and not its product.
	 */
	public void inspectAll(Predicate<BeanDefinition> filter) {
		for (String name : this.beans.getBeanDefinitionNames()) {
			BeanDefinition definition = this.beans.getMergedBeanDefinition(name);
			if (filter.test(definition) && !definition.isAbstract()) {
				// Spring binds properties to a FactoryBean itself, and not to its
				// product, such as a scoped proxy.
				String bound = this.beans.isFactoryBean(name) ? BeanFactory.FACTORY_BEAN_PREFIX + name : name;
				Class<?> type = this.beans.getType(bound, false);
				if (type != null) {
					inspect(name, type);
				}
			}
		}
	}

	/**
	 * Inspects all non-lazy beans before they are created, so that {@link #onNewReaders}
	 * checks the values against them and may change the values in use. Singletons without
	 * a factory method go first. Then discards the entries of the beans that do not exist
	 * yet, so that each is inspected again on creation.
	 */
	public void checkEagerBeans() {
		inspectAll((bean) -> bean.isSingleton() && !bean.isLazyInit() && bean.getFactoryMethodName() == null);
		inspectAll((bean) -> !bean.isLazyInit());
		this.inspectedBeans.keySet().removeIf((name) -> !this.beans.containsSingleton(name));
	}

	/**
	 * A bean's verdict is reported only for the names in
	 * {@link ConfigState#requestedNames}, so the names in its placeholders are added
	 * there.
	 */
	private void inspect(String name, Class<?> beanClass) {
		Class<?> type = ClassUtils.getUserClass(beanClass);
		InspectedBean before = this.inspectedBeans.get(name);
		if (before != null && !isStrictSubtype(type, before.type())) {
			return;
		}
		if (!this.beans.containsBeanDefinition(name)
				|| !(this.beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)) {
			return;
		}
		Injections injections = new Injections(this.beans, type, definition.getResolvedFactoryMethod());
		injections.referencedNames().forEach(this.config.requestedNames()::add);
		List<PropertyReader> readers = createReaders(name, type, definition, injections);
		boolean needsRescheduling = isRefreshScoped(definition) && injections.hasSchedules();
		Predicate<ConfigurationPropertyName> uses = usedPropertyFilter(name, type, definition, injections);
		this.types.put(name, type);
		this.inspectedBeans.put(name,
				new InspectedBean(type, readers, uses, needsRescheduling, this.config.values().used()));
		if (!readers.isEmpty()) {
			this.onNewReaders.accept(readers);

			// The callback may have changed the values in use.
			this.inspectedBeans.put(name,
					new InspectedBean(type, readers, uses, needsRescheduling, this.config.values().used()));
		}
	}

	private Predicate<ConfigurationPropertyName> usedPropertyFilter(String name, Class<?> type,
			RootBeanDefinition definition, Injections injections) {
		ConfigurationPropertyName prefix = BoundNames.findPrefix(type, definition);
		if (prefix == null || name.equals(GatewayRoutes.WEBMVC_BEAN)) {
			return (_) -> true;
		}
		Set<ConfigurationPropertyName> injected = injections.referencedNames().collect(Collectors.toSet());
		return (property) -> injected.contains(property) || this.boundNames.binds(prefix, type, property);
	}

	private static boolean isStrictSubtype(Class<?> type, Class<?> supertype) {
		return !type.isAssignableFrom(supertype) && supertype.isAssignableFrom(type);
	}

	private List<PropertyReader> createReaders(String name, Class<?> type, RootBeanDefinition definition,
			Injections injections) {
		String description = "bean '" + name.replaceFirst("^scopedTarget\\.", "") + "'";
		PropertyReader.Kind kind = definition.isSingleton() ? PropertyReader.Kind.RESTART : PropertyReader.Kind.LIVE;
		List<PropertyReader> readers = new ArrayList<>(injections.createReaders(description, kind).toList());
		ConfigurationPropertyName prefix = BoundNames.findPrefix(type, definition);
		Predicate<ConfigurationPropertyName> isBound = boundPropertyFilter(name, prefix);
		if (isRefreshScoped(definition)) {
			Predicate<ConfigurationPropertyName> isRead = isBound;
			for (PropertyReader reader : readers) {
				isRead = isRead.or(reader.reads());
			}
			kind = definition.isLazyInit() ? PropertyReader.Kind.LIVE : PropertyReader.Kind.REFRESHED;
			readers.add(new PropertyReader(description, isRead, kind,
					(_) -> BeanCopies.create(this.beans, name, changeableBeans())));
		}
		else if (prefix != null) {
			if (this.rebindable.register(name, type, definition, prefix)) {
				kind = isApplicationClass(type.getName()) ? PropertyReader.Kind.LIVE : PropertyReader.Kind.LIBRARY;
			}
			else {
				if (!isDefinedByApplication(type, definition)) {
					kind = PropertyReader.Kind.LIBRARY;
				}
				for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(type)) {
					ConfigurationPropertyName bound = prefix
						.append(ConfigurationPropertyName.adapt(property.getName(), '.'));
					this.config.requestedNames().add(bound);
					this.boundNames.of(prefix, type).add(bound);
				}
			}
			readers.add(new PropertyReader(description, isBound, kind,
					(_) -> GatewayRoutes.check(BeanCopies.create(this.beans, name, List.of()), this.beans)));
		}
		return readers;
	}

	private Predicate<ConfigurationPropertyName> boundPropertyFilter(String name,
			@Nullable ConfigurationPropertyName prefix) {
		if (name.equals(GatewayRoutes.WEBMVC_BEAN)) {
			return this::isGatewayRouteProperty;
		}
		return (property) -> prefix != null && prefix.isAncestorOf(property);
	}

	private boolean isDefinedByApplication(Class<?> type, RootBeanDefinition definition) {
		Method factory = definition.getResolvedFactoryMethod();
		Class<?> definingClass = (factory != null) ? factory.getDeclaringClass() : type;
		return isApplicationClass(definingClass.getName());
	}

	private boolean isGatewayRouteProperty(ConfigurationPropertyName property) {
		return GatewayRoutes.areBuiltFrom(property, this.beans);
	}

	private boolean isApplicationClass(String name) {
		return AutoConfigurationPackages.has(this.beans) && AutoConfigurationPackages.get(this.beans)
			.stream()
			.anyMatch((packageName) -> name.startsWith(packageName + "."));
	}

	private static boolean isRefreshScoped(BeanDefinition definition) {
		return "refresh".equals(definition.getScope());
	}

	/**
	 * The result does not depend on the values being tried, so that a trial and its
	 * control run, which repeats it without them, differ only in these values.
	 */
	private List<String> changeableBeans() {
		List<String> names = new ArrayList<>();
		this.inspectedBeans.forEach((name, bean) -> {
			ConfigurationPropertyName prefix = this.rebindable.prefixOf(name);
			boolean recreatedOnChange = bean.readers()
				.stream()
				.anyMatch((reader) -> reader.kind() == PropertyReader.Kind.REFRESHED);
			if (recreatedOnChange || (prefix != null && this.config.hasValuesBelow(prefix))) {
				names.add(name);
			}
		});
		return names;
	}

	/**
	 * Returns the readers of all inspected beans, sorted by kind.
	 */
	public Stream<PropertyReader> allReaders() {
		return this.inspectedBeans.values()
			.stream()
			.flatMap((bean) -> bean.readers().stream())
			.sorted(Comparator.comparing(PropertyReader::kind));
	}

	/**
	 * Returns the keys of the values that were in use when each inspected bean was
	 * created, and of those that a rebound bean may have retained, including values that
	 * have since been deleted.
	 */
	public Stream<ValueAddress> heldValues() {
		Stream<ValueAddress> initialKeys = this.inspectedBeans.values()
			.stream()
			.map(InspectedBean::values)
			.distinct()
			.flatMap((values) -> values.keySet().stream());
		return Stream.concat(Stream.concat(initialKeys, this.rebindable.uncertainValues()),
				this.gateway.valuesNotInUse());
	}

	/**
	 * Returns the least favorable verdict on a value among the beans and conditions that
	 * read it. A condition that read a different value at startup contributes an unknown
	 * verdict, except for gateway routes.
	 * @param names the properties through which the value can be read
	 * @return the verdict, or empty if no bean reads these properties and no condition
	 * contributes a verdict
	 */
	public Optional<Verdict> verdict(ValueAddress key, Set<ConfigurationPropertyName> names) {
		List<Verdict> verdicts = new ArrayList<>();
		this.gateway.verdict(key).ifPresent(verdicts::add);
		this.inspectedBeans.forEach((name, bean) -> {
			for (PropertyReader reader : bean.readers()) {
				if (names.stream().filter(reader.reads()).anyMatch(bean.uses())) {
					verdicts.add(verdict(key, names, name, bean, reader));
				}
			}
		});
		boolean readByCondition = names.stream()
			.anyMatch((name) -> this.conditionNames.contains(name) && !isGatewayRouteProperty(name));
		boolean changed = !Objects.equals(this.config.values().used().get(key), this.conditionValues.get(key));
		if (changed && readByCondition) {
			verdicts.add(new Verdict(Kind.UNKNOWN, "a condition has read another value at the start"));
		}
		if (changed && names.stream().anyMatch(this::isReadByLogging)) {
			verdicts.add(new Verdict(Kind.UNKNOWN, "the logging has read another value at the start"));
		}
		return verdicts.stream().min(Comparator.comparing(Verdict::kind));
	}

	private Verdict verdict(ValueAddress key, Set<ConfigurationPropertyName> names, String name, InspectedBean bean,
			PropertyReader reader) {
		boolean changed = hasChangedSince(bean, key);
		if (this.rebindable.hasFailedToRebind(name, key)) {
			return new Verdict(Kind.RESTART, reader.description() + " failed to take it" + Reasons.SEE_LOG);
		}
		if (changed && reader.kind() == PropertyReader.Kind.RESTART) {
			return new Verdict(Kind.RESTART, reader.description() + " is known to read it only at the start");
		}
		if (this.config.inconclusive().contains(reader)) {
			return new Verdict(Kind.UNKNOWN, "it could not be checked with " + reader.description() + Reasons.SEE_LOG);
		}
		if (reader.kind() == PropertyReader.Kind.LIVE && this.rebindable.mayDifferFromNewBean(name)) {
			return new Verdict(Kind.UNKNOWN, reader.description() + " may have other values than after a restart");
		}
		if (this.rebindable.contains(name) && isGatewayRouteProperty(key.name())) {
			return Verdict.USED;
		}
		if (changed && reader.kind() == PropertyReader.Kind.LIBRARY) {
			return new Verdict(Kind.UNKNOWN,
					"it may act at once or need a restart: " + reader.description() + " belongs to a library");
		}
		if (reader.kind() == PropertyReader.Kind.RESTART || reader.kind() == PropertyReader.Kind.LIBRARY) {
			return Verdict.USED;
		}
		return this.oldCopies.find(name, names, (other) -> isOutdatedSingleton(other, key)).orElse(Verdict.USED);
	}

	private boolean hasChangedSince(InspectedBean bean, ValueAddress key) {
		return !Objects.equals(this.config.values().used().get(key), bean.values().get(key));
	}

	/** A rebindable bean is initialized again after its own changes. */
	private boolean isOutdatedSingleton(String name, ValueAddress key) {
		InspectedBean bean = this.inspectedBeans.get(name);
		return bean != null && hasChangedSince(bean, key) && this.beans.containsSingleton(name)
				&& !this.rebindable.contains(name);
	}

	/**
	 * Returns the names of the refresh-scoped beans that have {@code @Scheduled} methods.
	 * A refresh destroys these beans, and there may be no caller to trigger their
	 * re-creation.
	 */
	public Stream<String> scheduledBeanNames() {
		return this.inspectedBeans.entrySet()
			.stream()
			.filter((bean) -> bean.getValue().isScheduled())
			.map(Map.Entry::getKey);
	}

	/**
	 * The result of inspecting a bean.
	 *
	 * @param type the most specific known class of the bean
	 * @param readers the ways in which the bean reads properties
	 * @param uses tests whether the bean really uses a property that its readers check
	 * @param isScheduled whether the bean is refresh-scoped and has scheduled methods
	 * @param values the values that were in use when the bean was first created
	 */
	private record InspectedBean(Class<?> type, List<PropertyReader> readers, Predicate<ConfigurationPropertyName> uses,
			boolean isScheduled, Map<ValueAddress, String> values) {
	}

}
