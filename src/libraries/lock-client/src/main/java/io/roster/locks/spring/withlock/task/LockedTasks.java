package io.roster.locks.spring.withlock.task;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.roster.locks.Mode;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskScope;
import io.roster.locks.client.task.TaskClaims;
import io.roster.locks.spring.withlock.method.LockAnnotation;
import io.roster.locks.spring.withlock.method.LockedMethod;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.ClassUtils;

/**
 * A registry of the application's locked tasks, which are the methods annotated with both
 * {@code @Scheduled} and {@code @WithLock}. Installs the {@link DueTimeScheduler} if
 * there are any. This class is thread-safe.
 */
public final class LockedTasks implements BeanPostProcessor, SmartInitializingSingleton, ApplicationContextAware {

	private static final Logger log = LoggerFactory.getLogger(LockedTasks.class);

	private static final String JDK_PROXY = "<proxy>";

	private final LockAnnotation annotation;

	private final ConfigurableListableBeanFactory beans;

	private final SkippedOccurrences skipped = new SkippedOccurrences();

	private final Map<Class<?>, Set<Method>> methodsByClass = new ConcurrentHashMap<>();

	/**
	 * The tasks, by each string of the form {@code class.method} that Spring may use to
	 * describe them.
	 */
	private final Map<String, Method> methodsByDescription = new ConcurrentHashMap<>();

	private final Map<String, Set<String>> beanNamesByTask = new ConcurrentHashMap<>();

	private final Map<Method, Set<String>> beanNamesByMethod = new ConcurrentHashMap<>();

	private final ReportedTasks reported;

	private @Nullable ApplicationContext context;

	public LockedTasks(LockAnnotation annotation, ConfigurableListableBeanFactory beans) {
		this.annotation = annotation;
		this.beans = beans;
		this.reported = new ReportedTasks(this::taskNames, beans::resolveEmbeddedValue);
	}

	@Override
	public void setApplicationContext(ApplicationContext context) {
		this.context = context;
	}

	public SkippedOccurrences skipped() {
		return this.skipped;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		registerTasks(beanName, AopProxyUtils.ultimateTargetClass(bean));
		return bean;
	}

	/**
	 * Registers the bean's locked tasks after initialization as well, because an object
	 * created by a {@code FactoryBean} receives only this callback.
	 */
	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		return postProcessBeforeInitialization(bean, beanName);
	}

	/**
	 * Registers the locked tasks of beans that have not been created yet. If the
	 * application has any locked task, registers a {@link SchedulingConfigurer} that
	 * installs the {@link DueTimeScheduler}.
	 */
	@Override
	public void afterSingletonsInstantiated() {
		for (String beanName : this.beans.getBeanNamesForType(Object.class, true, false)) {
			if (!this.beans.containsSingleton(beanName)) {
				registerTasksOfUncreatedBean(beanName);
			}
		}
		if (!this.methodsByDescription.isEmpty()) {
			// This configurer must run last, because other configurers may set a
			// scheduler. They already have the lowest precedence by default, but Spring
			// lists a manually registered singleton after all defined beans.
			SchedulingConfigurer configurer = this::wrapScheduler;
			this.beans.registerSingleton("rosterWithLockDueTimes", configurer);
			if (this.context instanceof ConfigurableApplicationContext configurable) {
				ApplicationListener<ContextClosedEvent> listener = new ApplicationListener<>() {
					@Override
					public void onApplicationEvent(ContextClosedEvent event) {
						// The events of child contexts arrive here too.
						if (event.getApplicationContext().equals(configurable)) {
							LockedTasks.this.reported.stop();
						}
					}
				};
				configurable.addApplicationListener(listener);
			}
		}
	}

	private void wrapScheduler(ScheduledTaskRegistrar registrar) {
		TaskScheduler scheduler = registrar.getScheduler();
		if (scheduler != null) {
			registrar.setTaskScheduler(new DueTimeScheduler(scheduler, this));
		}
	}

	private void registerTasksOfUncreatedBean(String beanName) {
		try {
			Class<?> type = this.beans.getType(beanName, false);
			if (type != null) {
				registerTasks(beanName, type);
			}
		}
		catch (RuntimeException | LinkageError ex) {
			log.debug("Bean {} cannot be searched for locked tasks before it is created", beanName, ex);
		}
	}

	private void registerTasks(String beanName, Class<?> beanClass) {
		Class<?> type = ClassUtils.getUserClass(beanClass);
		for (Method method : this.methodsByClass.computeIfAbsent(type, this::findTasks)) {
			this.beanNamesByTask.computeIfAbsent(getTaskKey(method), (_) -> ConcurrentHashMap.newKeySet())
				.add(withoutScopePrefix(beanName));
			this.beanNamesByMethod.computeIfAbsent(method, (_) -> ConcurrentHashMap.newKeySet()).add(beanName);
			this.methodsByDescription.put(ClassUtils.getQualifiedMethodName(method), method);
			this.methodsByDescription.put(ClassUtils.getQualifiedMethodName(method, type), method);
			for (Class<?> implemented : ClassUtils.getAllInterfacesForClass(type)) {
				Method declared = ClassUtils.getMethodIfAvailable(implemented, method.getName(),
						method.getParameterTypes());
				if (declared != null) {
					this.methodsByDescription.put(ClassUtils.getQualifiedMethodName(declared), method);
					this.methodsByDescription.put(JDK_PROXY + "." + method.getName(), method);
				}
			}
		}
	}

	private Set<Method> findTasks(Class<?> type) {
		if (!AnnotationUtils.isCandidateClass(type, this.annotation.type())) {
			return Set.of();
		}
		MethodIntrospector.MetadataLookup<Method> lookup = (method) -> isTask(method) ? method : null;
		return Set.copyOf(MethodIntrospector.selectMethods(type, lookup).keySet());
	}

	private boolean isTask(Method method) {
		return this.annotation.isPresentOn(method) && LockedMethod.isScheduled(method);
	}

	boolean contains(Runnable task) {
		return findMethod(task) != null;
	}

	/**
	 * Returns the locked task that a runnable calls, if any. Spring's runnables expose
	 * their method only through {@code toString()}, which the Actuator also shows. For a
	 * reactive method, that text names the class of the proxy, so a CGLIB suffix is
	 * ignored and the class of a JDK proxy is matched as {@link #JDK_PROXY}.
	 */
	private @Nullable Method findMethod(Runnable task) {
		String description = task.toString()
			.replaceAll("\\$\\$SpringCGLIB\\$\\$\\d+", "")
			.replaceFirst("^.*\\.\\$Proxy\\d+", JDK_PROXY);
		return this.methodsByDescription.get(description);
	}

	/**
	 * Wraps the runnable of a locked task that is being scheduled, and reports the task
	 * from now on.
	 * @throws IllegalStateException if the application has no name
	 */
	LockedTask schedule(Runnable work, Schedule schedule, Supplier<@Nullable DueTime> dueTimes,
			TaskScheduler scheduler) {
		LockedTask task = new LockedTask(work, schedule, dueTimes, scheduler);
		LockClient client = this.beans.getBeanProvider(LockClient.class).getIfUnique();
		// A mock has no scope.
		if (client != null && client.taskScope() != null) {
			client.taskScope().requireApplication(work.toString());
			Method method = Objects.requireNonNull(findMethod(work));
			this.reported.add(client, this.annotation.parse(method, method.getDeclaringClass()), task);
		}
		return task;
	}

	private List<String> taskNames(Method method) {
		return this.beanNamesByMethod.getOrDefault(method, Set.of())
			.stream()
			.map((beanName) -> taskName(method, beanName))
			.distinct()
			.toList();
	}

	/** Refuses a locked task whose claim would end before its period does. */
	void requireClaimableRate(Runnable task, Duration rate) {
		Method method = findMethod(task);
		boolean isClaimed = method != null && attributesOf(method).getEnum("mode") == Mode.EXCLUSIVE;
		if (isClaimed && rate.compareTo(TaskClaims.RETENTION) > 0) {
			throw new IllegalStateException(("@WithLock on %s cannot work: its fixedRate is above 24 h, so several "
					+ "instances would run it in one period. Use a cron, or a fixedDelay if each instance should run it")
				.formatted(task));
		}
	}

	/** Returns the locks for a call of a scheduled method that is no occurrence. */
	public TaskLocks locksOf(LockClient client, LockedMethod method, String beanName, List<String> names) {
		return new TaskLocks(client, taskName(method.method(), beanName), names, method.keepAtLeast(), true);
	}

	/**
	 * Binds an occurrence to the first scheduled method that it calls.
	 * @return the binding, or {@code null} for any other method that the task goes on to
	 * call
	 */
	public @Nullable BoundOccurrence bind(Occurrence occurrence, LockClient client, LockedMethod method,
			String beanName, List<String> names) {
		BoundOccurrence bound = occurrence.bind(BoundOccurrence.class, () -> {
			TaskLocks locks = new TaskLocks(client, taskName(method.method(), beanName), names, method.keepAtLeast(),
					occurrence.request() == null);
			Duration rate = (occurrence.due() != null) ? occurrence.due().rate() : Duration.ZERO;
			List<String> ownNames = names.stream().map(client.taskScope()::lockName).toList();
			String claimName = claimName(client.taskScope(), method.method(), beanName, ownNames, rate);
			return new BoundOccurrence(occurrence, client, method, locks, claimName, this.reported, this.skipped);
		});
		return bound.method().equals(method) ? bound : null;
	}

	/**
	 * Returns the name of the lock that stores the claims of a task, which decide which
	 * instance runs each scheduled occurrence. The name consists of the simple class
	 * name, the method name, and a hash of the lock names and the rate. Instances of all
	 * releases must compute the same name, so the bean name replaces the class name, and
	 * enters the hash, only if several beans have the same {@linkplain #getTaskKey task
	 * key}.
	 */
	private String claimName(TaskScope scope, Method method, String beanName, List<String> locks, Duration rate) {
		String hashInput = locks + " " + rate;
		if (isInSeveralBeans(method)) {
			hashInput += " " + withoutScopePrefix(beanName);
		}
		return scope.claimName(taskName(method, beanName), hashInput.hashCode());
	}

	private String taskName(Method method, String beanName) {
		String owner = method.getDeclaringClass().getSimpleName();
		if (isInSeveralBeans(method)) {
			owner = withoutScopePrefix(beanName).replaceAll("[^\\w.$-]", "_");
		}
		return "%.80s.%.80s".formatted(owner, method.getName());
	}

	private boolean isInSeveralBeans(Method method) {
		return this.beanNamesByTask.getOrDefault(getTaskKey(method), Set.of()).size() > 1;
	}

	/** The key serves to detect beans whose claim names would collide. */
	private String getTaskKey(Method method) {
		return method.getDeclaringClass().getSimpleName() + "." + method.getName()
				+ List.of(attributesOf(method).getStringArray("value"));
	}

	private AnnotationAttributes attributesOf(Method method) {
		return Objects.requireNonNull(
				AnnotatedElementUtils.findMergedAnnotationAttributes(method, this.annotation.type(), false, false));
	}

	private static String withoutScopePrefix(String beanName) {
		if (ScopedProxyUtils.isScopedTarget(beanName)) {
			return ScopedProxyUtils.getOriginalBeanName(beanName);
		}
		return beanName;
	}

}
