package io.roster.lockservice;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/** A scheduler whose tasks run when the test says so, however late that is. */
@SuppressWarnings("serial")
final class ManualScheduler extends ThreadPoolTaskScheduler {

	final List<Runnable> received = new ArrayList<>();

	private final MultiValueMap<String, Runnable> tasks = new LinkedMultiValueMap<>();

	ManualScheduler(Instant start) {
		setClock(Clock.fixed(start, ZoneOffset.UTC));
	}

	/** Runs the next occurrence of each method with this name, on this thread. */
	void fire(String method) {
		Objects.requireNonNull(this.tasks.get(method)).forEach(Runnable::run);
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
		SimpleTriggerContext context = new SimpleTriggerContext(getClock());
		return add(task, () -> {
			Instant due = trigger.nextExecution(context);
			context.update(due, due, due);
			task.run();
		});
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
		return add(task, task);
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
		return add(task, task);
	}

	private ScheduledFuture<?> add(Runnable task, Runnable next) {
		this.received.add(task);
		this.tasks.add(task.toString().replaceAll(".*\\.", ""), next);
		return schedule(task, getClock().instant().plus(Duration.ofDays(1)));
	}

}
