package io.roster.lockservice.tasks;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.roster.coordination.thread.TaskThread;
import jakarta.annotation.PreDestroy;

import org.springframework.context.annotation.Lazy;
import org.springframework.stereotype.Component;

/**
 * Publishes the {@code roster.tasks.*} gauges. They cover the tasks of all replicas, so
 * aggregate them by their maximum. The limit of tasks bounds the number of series.
 */
@Component
@Lazy(false)
class TaskMetrics {

	private final ScheduledTasks tasks;

	private final Series lastSuccess;

	private final Series failed;

	private final Series missed;

	private final TaskThread thread = new TaskThread("roster-task-metrics");

	/** Confined to the thread. */
	private List<Long> shownRevision = List.of();

	TaskMetrics(ScheduledTasks tasks, MeterRegistry registry) {
		this.tasks = tasks;
		this.lastSuccess = new Series(MultiGauge.builder("roster.tasks.last.success")
			.description("End of the last successful run of a scheduled task, since the epoch")
			.baseUnit("seconds")
			.register(registry));
		this.failed = new Series(MultiGauge.builder("roster.tasks.failed")
			.description(
					"1 if a run of a scheduled task has failed or was lost, no success has followed, and the task is not paused")
			.register(registry));
		this.missed = new Series(MultiGauge.builder("roster.tasks.missed")
			.description(
					"1 if a scheduled task has missed an occurrence, and has not succeeded for one period plus a minute")
			.register(registry));
		this.thread.repeat(this::update, Duration.ofSeconds(2));
	}

	private void update() {
		List<Long> revision = this.tasks.storedRevision();
		if (revision.equals(this.shownRevision)) {
			return;
		}
		Map<Tags, Double> successes = new HashMap<>();
		Map<Tags, Double> failures = new HashMap<>();
		Map<Tags, Double> misses = new HashMap<>();
		for (Task task : this.tasks.withResults()) {
			Tags tags = Tags.of("application", Objects.requireNonNullElse(task.application(), ""), "task", task.name(),
					"id", task.id());
			failures.put(tags, (task.failure() != null && task.pause() == null) ? 1.0 : 0.0);
			misses.put(tags, (task.missed() != null) ? 1.0 : 0.0);
			Run success = task.lastSuccess();
			if (success != null) {
				successes.put(tags, success.end().toEpochMilli() / 1000.0);
			}
		}
		this.lastSuccess.set(successes);
		this.failed.set(failures);
		this.missed.set(misses);
		this.shownRevision = revision;
	}

	@PreDestroy
	void close() {
		this.thread.close();
	}

	/** Changes values without registering a gauge again, which a scrape could miss. */
	private static final class Series {

		private final MultiGauge gauge;

		private volatile Map<Tags, Double> values = Map.of();

		Series(MultiGauge gauge) {
			this.gauge = gauge;
		}

		void set(Map<Tags, Double> current) {
			boolean hasSameTags = current.keySet().equals(this.values.keySet());
			this.values = current;
			if (!hasSameTags) {
				this.gauge.register(current.keySet().stream().map(this::row).toList());
			}
		}

		private MultiGauge.Row<?> row(Tags tags) {
			return MultiGauge.Row.of(tags, () -> this.values.getOrDefault(tags, Double.NaN));
		}

	}

}
