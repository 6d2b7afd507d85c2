package io.roster.demo.consumer;

import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.thread.DaemonThreads;
import io.roster.discovery.lane.Shares;
import io.roster.http.problem.ProblemException;
import org.jspecify.annotations.Nullable;

import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.stereotype.Component;

/**
 * Generates a small, steady load on bikesvc, so that the demo page has traffic to show. A
 * request is skipped if too many others are still in flight.
 * <p>
 * The starter applies the shares of lanes only to incoming requests, so this class
 * applies them to the requests that it generates.
 */
@Component
class LoadGenerator {

	static final int MAX_PER_SECOND = 100;

	private static final int MAX_IN_FLIGHT = 64;

	private final BikesvcClient bikesvc;

	private final AsyncTaskExecutor applicationTaskExecutor;

	private final Mirror shares;

	private final AtomicLong requests = new AtomicLong();

	private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);

	private final ScheduledExecutorService scheduler = Executors
		.newSingleThreadScheduledExecutor(new DaemonThreads("load"));

	private @Nullable Future<?> periodicTask;

	private int perSecond;

	LoadGenerator(BikesvcClient bikesvc, AsyncTaskExecutor applicationTaskExecutor, Coordination coordination) {
		this.bikesvc = bikesvc;
		this.applicationTaskExecutor = applicationTaskExecutor;
		this.shares = coordination.mirror(Shares.PATH, MirrorOptions.withData());
	}

	/**
	 * Returns the number of requests per second, or 0 if the load is switched off.
	 */
	synchronized int perSecond() {
		return this.perSecond;
	}

	/**
	 * Sets the number of requests per second, where 0 switches the load off. Has no
	 * effect once the application has begun to stop.
	 */
	synchronized void setPerSecond(int rate) {
		if (this.scheduler.isShutdown()) {
			return;
		}
		if (this.periodicTask != null) {
			this.periodicTask.cancel(false);
		}
		if (rate > 0) {
			long periodMicros = TimeUnit.SECONDS.toMicros(1) / rate;
			this.periodicTask = this.scheduler.scheduleAtFixedRate(this::submitRequest, 0, periodMicros,
					TimeUnit.MICROSECONDS);
		}
		this.perSecond = rate;
	}

	private void submitRequest() {
		if (this.inFlight.tryAcquire()) {
			try {
				this.applicationTaskExecutor.execute(this::sendRequest);
			}
			catch (RuntimeException | Error _) {
				// Skip this request. An exception would cancel the periodic task.
				this.inFlight.release();
			}
		}
	}

	private void sendRequest() {
		try {
			Shares current = Shares.fromSnapshot(this.shares.snapshot());
			this.bikesvc.bikes(current.chooseLaneForRequest(this.requests.incrementAndGet()));
		}
		catch (ProblemException _) {
			// The client has already counted the failure for the demo page.
		}
		finally {
			this.inFlight.release();
		}
	}

	/**
	 * Switches the load off permanently, and closes the scheduler and the mirror.
	 */
	@EventListener(ContextClosedEvent.class)
	synchronized void stop() {
		setPerSecond(0);
		this.scheduler.shutdownNow();
		this.shares.close();
	}

}
