package io.roster.locks.spring.withlock.task;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.ClientAccess;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.task.RunRequest;
import io.roster.locks.client.task.TaskPolls;
import io.roster.locks.spring.withlock.method.LockedMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * The locked tasks that this instance has scheduled. Reports them to the lock service,
 * and passes requested runs to their schedulers. The polls begin with the first task.
 * This class is thread-safe.
 */
final class ReportedTasks {

	/** Returns the names of a method's tasks: one for each bean that has the method. */
	private final Function<Method, List<String>> names;

	private final StringValueResolver placeholders;

	private final Map<Method, ScheduledMethod> methods = new ConcurrentHashMap<>();

	private volatile @Nullable TaskPolls polls;

	ReportedTasks(Function<Method, List<String>> names, StringValueResolver placeholders) {
		this.names = names;
		this.placeholders = placeholders;
	}

	synchronized void add(LockClient client, LockedMethod method, LockedTask task) {
		ScheduledMethod scheduled = this.methods.computeIfAbsent(method.method(),
				(_) -> new ScheduledMethod(method, new CopyOnWriteArrayList<>()));
		// A refreshed bean is scheduled again.
		scheduled.tasks().removeIf(LockedTask::isCancelled);
		scheduled.tasks().add(task);
		if (this.polls == null) {
			TaskPolls started = new TaskPolls(client, () -> describe(client), (request) -> offer(client, request));
			this.polls = started;
			started.start();
		}
	}

	/** Ends the polls, and skips the occurrences that are still waiting. */
	void stop() {
		TaskPolls started = this.polls;
		if (started != null) {
			started.stop();
		}
		this.methods.values().forEach((method) -> method.tasks().forEach(LockedTask::stop));
	}

	Timetable timetableOf(Method method) {
		ScheduledMethod scheduled = this.methods.get(method);
		List<LockedTask> tasks = (scheduled != null) ? scheduled.activeTasks() : List.of();
		return new Timetable(tasks.stream().map(LockedTask::schedule).toList());
	}

	private List<Map<String, Object>> describe(LockClient client) {
		List<Map<String, Object>> descriptions = new ArrayList<>();
		this.methods.forEach((method, scheduled) -> {
			List<LockedTask> tasks = scheduled.activeTasks();
			if (tasks.isEmpty()) {
				return;
			}
			Timetable timetable = timetableOf(method);
			Map<String, Object> common = timetable.describe(tasks.getFirst().now());
			common.put("schedule", (timetable.text() + " " + zonesOf(method)).strip());
			Duration maxHold = Objects.requireNonNullElse(scheduled.method().maxHold(), client.defaults().maxHold());
			if (maxHold.compareTo(AcquireOptions.FOREVER) < 0) {
				common.put("maxHoldMs", Timetable.toMillis(maxHold));
			}
			for (String name : this.names.apply(method)) {
				Map<String, Object> description = new HashMap<>(common);
				description.put("task", taskId(client, name, method));
				description.put("name", name);
				descriptions.add(description);
			}
		});
		return descriptions;
	}

	/** A trigger does not reveal its zone. */
	private String zonesOf(Method method) {
		return AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class)
			.stream()
			.map((scheduled) -> this.placeholders.resolveStringValue(scheduled.zone()))
			.filter(StringUtils::hasText)
			.distinct()
			.collect(Collectors.joining(" "));
	}

	static String taskId(LockClient client, String name, Method method) {
		return ClientAccess.of(client).taskId(name, method.getDeclaringClass().getName());
	}

	/**
	 * Spring's runnables do not reveal their bean. If several beans have the method, all
	 * runnables get the request, and only one of the right bean takes it.
	 */
	private void offer(LockClient client, RunRequest request) {
		OfferedRun offer = new OfferedRun(request);
		this.methods.forEach((method, scheduled) -> {
			List<String> taskNames = this.names.apply(method);
			if (taskNames.stream().anyMatch((name) -> taskId(client, name, method).equals(request.task()))) {
				int limit = (taskNames.size() == 1) ? 1 : Integer.MAX_VALUE;
				scheduled.activeTasks().stream().limit(limit).forEach((task) -> task.offer(offer));
			}
		});
	}

	CompletableFuture<Boolean> accept(RunRequest request) {
		return Objects.requireNonNull(this.polls).accept(request);
	}

	private record ScheduledMethod(LockedMethod method, List<LockedTask> tasks) {

		List<LockedTask> activeTasks() {
			return this.tasks.stream().filter((task) -> !task.isCancelled()).toList();
		}

	}

}
