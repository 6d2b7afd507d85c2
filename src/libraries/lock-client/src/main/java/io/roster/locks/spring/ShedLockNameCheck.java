package io.roster.locks.spring;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskScope;
import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ClassUtils;

/**
 * Fails the start if an application without a name enables scheduling, and has a
 * {@code @SchedulerLock} method whose lock Roster stores. A task that this check cannot
 * find fails at each run.
 *
 * @param beans the application's beans
 */
record ShedLockNameCheck(ConfigurableListableBeanFactory beans) implements SmartInitializingSingleton {

	@Override
	public void afterSingletonsInstantiated() {
		if (!this.beans.containsBean(TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME)) {
			return;
		}
		LockClient client = this.beans.getBeanProvider(LockClient.class).getIfUnique();
		if (client == null || !TaskScope.unnamed().equals(client.taskScope()) || !isStoredInRoster()) {
			return;
		}
		findTasks().stream().map(ClassUtils::getQualifiedMethodName).forEach(client.taskScope()::requireApplication);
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
