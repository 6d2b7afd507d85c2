package io.roster.config.spring.beans;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.cloud.endpoint.event.RefreshEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The methods of a bean that Spring calls at the start, or after a change.
 *
 * @param type the class of the bean
 * @param definition the definition of the bean
 * @param isApplicationClass tests the name of a class
 */
record BeanMethods(Class<?> type, RootBeanDefinition definition, Predicate<String> isApplicationClass) {

	private static final List<String> INITIALIZING_ANNOTATIONS = List.of("jakarta.annotation.PostConstruct",
			"jakarta.annotation.Resource", "jakarta.inject.Inject",
			"org.springframework.beans.factory.annotation.Autowired");

	/** Matches the simple name of an interface, and the name of one of its methods. */
	private static final Pattern INITIALIZING_CALLBACKS = Pattern
		.compile("\\w*(Configurer|(?<!Request)Customizer)\\..*|\\w*Aware\\.set.*"
				+ "|(InitializingBean|SmartInitializingSingleton)\\..*|FactoryBean\\.getObject|Lifecycle\\.start");

	private static final Pattern RUNNERS = Pattern.compile("(Application|CommandLine)Runner\\.run");

	private static final Set<Class<?>> START_EVENTS = Set.of(ContextRefreshedEvent.class, ApplicationStartedEvent.class,
			ApplicationReadyEvent.class);

	private static final Set<Class<?>> CHANGE_EVENTS = Set.of(EnvironmentChangeEvent.class, RefreshEvent.class,
			RefreshScopeRefreshedEvent.class);

	/** Returns the factory method, or else the constructors, and the initializers. */
	List<Executable> builders() {
		List<Executable> builders = new ArrayList<>(initializers());
		Method factory = this.definition.getResolvedFactoryMethod();
		if (factory != null) {
			builders.add(factory);
		}
		else {
			builders.addAll(List.of(this.type.getDeclaredConstructors()));
		}
		return builders;
	}

	/** Returns the methods that set up the bean, or something else, once it exists. */
	List<Method> initializers() {
		return find((method) -> INITIALIZING_ANNOTATIONS.stream().anyMatch(MergedAnnotations.from(method)::isPresent)
				|| ObjectUtils.containsElement(this.definition.getInitMethodNames(), method.getName())
				|| isCallback(method, INITIALIZING_CALLBACKS));
	}

	/** Returns the runners, and the listeners of the start. */
	List<Method> firstTasks() {
		return find((method) -> isCallback(method, RUNNERS) || listensTo(method, START_EVENTS));
	}

	List<Method> changeListeners() {
		return find((method) -> listensTo(method, CHANGE_EVENTS));
	}

	/** Returns whether the bean is an object of the class, or has a field for one. */
	boolean holds(Class<?> held) {
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(this.type, fields::add,
				(field) -> field.getType() != Object.class && field.getType().isAssignableFrom(held));
		return held.isAssignableFrom(this.type) || !fields.isEmpty();
	}

	private List<Method> find(Predicate<Method> filter) {
		return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(this.type, ReflectionUtils.USER_DECLARED_METHODS))
			.filter(filter)
			.toList();
	}

	private boolean isCallback(Method method, Pattern callbacks) {
		for (Class<?> implemented : ClassUtils.getAllInterfacesForClassAsSet(this.type)) {
			for (Method declared : implemented.getMethods()) {
				Class<?> owner = declared.getDeclaringClass();
				if (declared.getName().equals(method.getName()) && !this.isApplicationClass.test(owner.getName())
						&& callbacks.matcher(owner.getSimpleName() + "." + declared.getName()).matches()) {
					return true;
				}
			}
		}
		return false;
	}

	private static boolean listensTo(Method method, Set<Class<?>> events) {
		EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		if (listener != null && Stream.of(listener.classes()).anyMatch(events::contains)) {
			return true;
		}
		boolean isListener = listener != null || method.getName().equals("onApplicationEvent");
		return isListener && Stream.of(method.getParameterTypes()).anyMatch(events::contains);
	}

}
