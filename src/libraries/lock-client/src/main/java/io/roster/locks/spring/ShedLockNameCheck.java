package io.roster.locks.spring;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskScope;
import net.javacrumbs.shedlock.core.LockProvider;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ClassUtils;

/**
 * Checks the {@code @SchedulerLock} methods of an application that enables scheduling, if
 * Roster stores their locks. Fails the start if the application has no name, or uses the
 * name of such a lock for {@link WithLock} too. Names with expressions are not compared.
 *
 * @param beans the application's beans
 * @param environment the source of the placeholders in names
 */
record ShedLockNameCheck(ConfigurableListableBeanFactory beans,
		Environment environment) implements SmartInitializingSingleton {

	@Override
	public void afterSingletonsInstantiated() {
		if (!this.beans.containsBean(TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME)) {
			return;
		}
		LockClient client = this.beans.getBeanProvider(LockClient.class).getIfUnique();
		// A mock has no scope.
		if (client == null || client.taskScope() == null || !isStoredInRoster()) {
			return;
		}
		TaskScope scope = client.taskScope();
		Map<String, Method> tasksByName = new HashMap<>();
		for (Method task : findTasks()) {
			scope.requireApplication(ClassUtils.getQualifiedMethodName(task));
			String name = resolve(BeanMethods.annotationOf(task, BeanMethods.SCHEDULER_LOCK).getString("name"));
			if (name != null && !scope.lockName(name).equals(name)) {
				tasksByName.put(name, task);
			}
		}
		if (!tasksByName.isEmpty()) {
			requireOtherNames(tasksByName, scope);
		}
	}

	private void requireOtherNames(Map<String, Method> tasksByName, TaskScope scope) {
		for (Method method : BeanMethods.annotatedWith(WithLock.class.getName(), this.beans)) {
			for (String template : BeanMethods.annotationOf(method, WithLock.class.getName()).getStringArray("value")) {
				String name = resolve(template);
				Method task = tasksByName.get(name);
				if (name != null && task != null) {
					throw new IllegalStateException(("@SchedulerLock on %s and @WithLock on %s both use the name '%s', "
							+ "but do not exclude each other, because ShedLock's lock is '%s'. If they must, replace "
							+ "@SchedulerLock with @WithLock (see Roster's guide how-to/move-from-shedlock.md). "
							+ "Otherwise, rename one of the locks")
						.formatted(ClassUtils.getQualifiedMethodName(task), ClassUtils.getQualifiedMethodName(method),
								name, scope.lockName(name)));
				}
			}
		}
	}

	/** Returns {@code null} if the name is not known before a call. */
	private @Nullable String resolve(String template) {
		String name = this.environment.resolvePlaceholders(template);
		return (name.contains("#{") || name.contains("${")) ? null : name;
	}

	boolean hasTasks() {
		return isStoredInRoster() && !findTasks().isEmpty();
	}

	private List<Method> findTasks() {
		return BeanMethods.annotatedWith(BeanMethods.SCHEDULER_LOCK, this.beans);
	}

	/** A provider that wraps Roster's has another type, but also needs the client. */
	private boolean isStoredInRoster() {
		List<String> clients = List.of(this.beans.getBeanNamesForType(LockClient.class, true, false));
		String[] providers = this.beans.getBeanNamesForType(LockProvider.class, true, false);
		return providers.length == 1
				&& Stream.of(this.beans.getDependenciesForBean(providers[0])).anyMatch(clients::contains);
	}

}
