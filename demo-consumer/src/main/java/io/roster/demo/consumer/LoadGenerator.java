package io.roster.demo.consumer;

import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.thread.DaemonThreads;
import io.roster.http.problem.ProblemException;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.stereotype.Component;

/**
 * A small, steady load on bikesvc, so that there is something to be seen. A request that
 * finds too many others still waiting for their answers is left out.
 */
@Component
@RequiredArgsConstructor
class LoadGenerator {

	static final int MAX_PER_SECOND = 100;

	private static final int MAX_IN_FLIGHT = 64;

	private final BikesvcClient bikesvc;

	private final AsyncTaskExecutor applicationTaskExecutor;

	private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);

	private final ScheduledExecutorService clock = Executors
		.newSingleThreadScheduledExecutor(new DaemonThreads("load"));

	private @Nullable Future<?> ticking;

	private int perSecond;

	/** Requests per second, 0 for none. */
	synchronized int perSecond() {
		return this.perSecond;
	}

	/** Changes the rate; nothing happens after the application has begun to stop. */
	synchronized void perSecond(int rate) {
		if (this.clock.isShutdown()) {
			return;
		}
		if (this.ticking != null) {
			this.ticking.cancel(false);
		}
		if (rate > 0) {
			long periodMicros = TimeUnit.SECONDS.toMicros(1) / rate;
			this.ticking = this.clock.scheduleAtFixedRate(this::request, 0, periodMicros, TimeUnit.MICROSECONDS);
		}
		this.perSecond = rate;
	}

	private void request() {
		if (this.inFlight.tryAcquire()) {
			try {
				this.applicationTaskExecutor.execute(this::ride);
			}
			catch (RuntimeException | Error ex) {
				// A request that cannot begin is left out, and must not be the last one.
				this.inFlight.release();
			}
		}
	}

	private void ride() {
		try {
			this.bikesvc.bikes();
		}
		catch (ProblemException ex) {
			// The tally has it, and the page shows it.
		}
		finally {
			this.inFlight.release();
		}
	}

	@EventListener(ContextClosedEvent.class)
	synchronized void stop() {
		perSecond(0);
		this.clock.shutdownNow();
	}

}
