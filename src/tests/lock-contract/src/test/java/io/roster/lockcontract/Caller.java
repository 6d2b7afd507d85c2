package io.roster.lockcontract;

import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** An application in which one thread makes a call. An interrupt cancels the call. */
record Caller(ConfigurableApplicationContext application, Work work, Thread thread) implements Contender {

	private static final Logger log = LoggerFactory.getLogger(Caller.class);

	static Way.Factory of(Call call, Class<?>... beans) {
		return (settings) -> {
			ConfigurableApplicationContext application = Application.start(settings, List.of(beans));
			Work work = application.getBean(Work.class);
			Thread thread = new Thread(() -> {
				try {
					call.run(application, work);
				}
				catch (Exception ex) {
					log.warn("The call has failed", ex);
				}
			}, settings.lock());
			thread.start();
			return new Caller(application, work, thread);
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
		this.work.finish();
	}

	@Override
	public void cancel() {
		this.thread.interrupt();
	}

	@Override
	public void stop() {
		this.application.close();
	}

	/** Takes the lock, runs the work, and releases the lock. */
	interface Call {

		void run(ApplicationContext application, Work work) throws Exception;

	}

}
