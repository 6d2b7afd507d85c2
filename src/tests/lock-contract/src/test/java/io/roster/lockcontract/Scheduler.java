package io.roster.lockcontract;

import java.util.List;

import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** An application with a locked task that is due each second. */
record Scheduler(ConfigurableApplicationContext application, Work work, ScheduledTask task) implements Contender {

	/** Creates applications in which the given attribute of {@link Scheduled} is set. */
	static Way.Factory of(String attribute) {
		return (settings) -> {
			ConfigurableApplicationContext application = Application.start(settings, List.of(Task.class),
					"task." + attribute);
			ScheduledTask task = application.getBean(ScheduledTaskHolder.class).getScheduledTasks().iterator().next();
			return new Scheduler(application, application.getBean(Work.class), task);
		};
	}

	@Override
	public boolean isWorking() {
		return this.work.isRunning();
	}

	@Override
	public boolean reportsHeld() {
		return this.work.reportsHeld();
	}

	@Override
	public void finish() {
		// This application could otherwise claim all further occurrences.
		this.task.cancel(false);
		this.work.finish();
	}

	@Override
	public void cancel() {
		this.task.cancel(true);
	}

	@Override
	public void stop() {
		this.application.close();
	}

	@EnableScheduling
	static class Task {

		private final Work work;

		Task(Work work) {
			this.work = work;
		}

		@Scheduled(cron = "${task.cron:}", fixedRateString = "${task.fixedRate:}",
				fixedDelayString = "${task.fixedDelay:}")
		@WithLock("${lock}")
		void run() {
			this.work.run(CurrentLock.get()::isHeld);
		}

	}

}
