package io.roster.acceptance.upgrade;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;

import io.roster.locks.spring.LockClientAutoConfiguration;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * An instance of an application with hourly tasks. It meets two occurrences of each, and
 * prints those that it runs.
 */
public final class TaskProgram {

	static final String RAN = "ran: ";

	private TaskProgram() {
	}

	/**
	 * Runs the program.
	 * @param args the application's properties, and {@code --start} for its clock
	 */
	public static void main(String[] args) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.getEnvironment().getPropertySources().addFirst(new SimpleCommandLinePropertySource(args));
			Instant start = Instant.parse(context.getEnvironment().getRequiredProperty("start"));
			SteppedScheduler scheduler = new SteppedScheduler();
			scheduler.setClock(Clock.fixed(start, ZoneOffset.UTC));
			context.registerBean(SteppedScheduler.class, () -> scheduler);
			context.registerBean(SchedulingConfigurer.class, () -> (tasks) -> tasks.setScheduler(scheduler));
			context.register(Subscriptions.class, LockClientAutoConfiguration.class, WithLockAutoConfiguration.class);
			context.refresh();
			for (int occurrence = 1; occurrence <= 2; occurrence++) {
				System.out.println(RAN + "occurrence " + occurrence);
				scheduler.tasks.forEach(Runnable::run);
			}
		}
	}

	@EnableScheduling
	static class Subscriptions {

		@Scheduled(cron = "0 0 * * * *", zone = "UTC")
		@WithLock("subscriptions")
		public void charge() {
			System.out.println(RAN + "cron");
		}

		@Scheduled(cron = "${kept:-}", zone = "UTC")
		@WithLock(value = "report", keepAtLeast = "5h")
		public void report() {
			System.out.println(RAN + "kept");
		}

		@Scheduled(fixedRateString = "1h")
		@WithLock({ "subscriptions", "receipts" })
		public void sendReceipts() {
			System.out.println(RAN + "rate");
		}

	}

	/** Collects the tasks, those with a cron first, and runs none by itself. */
	@SuppressWarnings("serial")
	static final class SteppedScheduler extends ThreadPoolTaskScheduler {

		private final List<Runnable> tasks = new ArrayList<>();

		@Override
		public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
			SimpleTriggerContext context = new SimpleTriggerContext(getClock());
			this.tasks.add(0, () -> {
				Instant due = trigger.nextExecution(context);
				context.update(due, due, due);
				task.run();
			});
			return park(task);
		}

		@Override
		public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
			this.tasks.add(task);
			return park(task);
		}

		private ScheduledFuture<?> park(Runnable task) {
			return schedule(task, getClock().instant().plus(Duration.ofDays(1)));
		}

	}

}
