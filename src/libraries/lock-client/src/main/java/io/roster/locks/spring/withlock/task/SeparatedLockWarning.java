package io.roster.locks.spring.withlock.task;

import java.util.List;

import io.roster.locks.client.TaskScope;
import io.roster.locks.spring.withlock.method.LockedMethod;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.env.Environment;

/**
 * Warns if a scheduled method and an ordinary method declare the same lock, but do not
 * exclude each other, because the application has its own tasks.
 */
public final class SeparatedLockWarning {

	private static final Logger log = LoggerFactory.getLogger(SeparatedLockWarning.class);

	private SeparatedLockWarning() {
	}

	public static void check(List<LockedMethod> methods, Environment environment) {
		if (!environment.getProperty("roster.locks.client.own-tasks", Boolean.class, false)) {
			return;
		}
		String application = environment.getProperty("spring.application.name", "");
		if (application.isBlank()) {
			return;
		}
		TaskScope scope = TaskScope.ownedBy(application);
		List<String> taskLocks = methods.stream()
			.filter(LockedMethod::isScheduled)
			.flatMap((task) -> task.declaredNames().stream())
			.toList();
		methods.stream()
			.filter((method) -> !method.isScheduled())
			.flatMap((method) -> method.declaredNames()
				.stream()
				.filter(taskLocks::contains)
				.map((name) -> describe(method, name, scope.lockName(name))))
			.distinct()
			.forEach(log::warn);
	}

	private static String describe(LockedMethod method, String name, String nameOfTask) {
		return ("%s does not exclude the scheduled task with the lock '%s', because roster.locks.client.own-tasks "
				+ "renames the locks of tasks. To take the lock of the task, use '%s'")
			.formatted(method, name, nameOfTask);
	}

}
