package io.roster.discovery.spring.registration;

import java.time.Duration;
import java.util.function.Supplier;

import io.roster.coordination.thread.TaskThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Checks the health of the application at regular intervals, and sets the status of its
 * instances to OUT_OF_SERVICE while the health is DOWN or OUT_OF_SERVICE.
 * <p>
 * The first check runs when the application is ready, and registration waits for its
 * result.
 * <p>
 * Checks run on a dedicated daemon thread. A check counts as DOWN if it throws an
 * exception or does not complete within two intervals. Intervals are counted rather than
 * timed, so a suspended process does not take itself out of service when it resumes.
 */
final class HealthFollower implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

	private static final Logger logger = LoggerFactory.getLogger(HealthFollower.class);

	private static final int MAX_MISSED_INTERVALS = 2;

	private final Supplier<@Nullable HealthDescriptor> health;

	private final ApplicationRegistration registration;

	private final Duration interval;

	private @Nullable TaskThread timerThread;

	private @Nullable TaskThread checkThread;

	private boolean healthy = true;

	private boolean checking;

	private boolean recheckRequested;

	private int missedIntervals;

	private boolean acceptingTraffic;

	/**
	 * Creates the follower, and {@linkplain ApplicationRegistration#requireHealth()
	 * defers the registration} until the first health result is available.
	 */
	HealthFollower(Supplier<@Nullable HealthDescriptor> health, ApplicationRegistration registration,
			Duration interval) {
		this.health = health;
		this.registration = registration;
		this.interval = interval;
		registration.requireHealth();
	}

	/**
	 * Records a readiness change and checks the health as soon as possible, because the
	 * health may include the readiness state. No checks run while the application refuses
	 * traffic, since it is already out of service. Ignores events from contexts other
	 * than the serving context.
	 */
	@Override
	public synchronized void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
		if (!this.registration.isRelevant(event)) {
			return;
		}
		this.acceptingTraffic = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
		this.recheckRequested = this.checking;
		submitCheck();
	}

	private synchronized void tick() {
		if (this.checking && this.acceptingTraffic) {
			this.missedIntervals++;
			if (this.missedIntervals == MAX_MISSED_INTERVALS) {
				long waitedMillis = this.interval.multipliedBy(MAX_MISSED_INTERVALS).toMillis();
				report("the health check has not answered for " + waitedMillis + " ms", null);
			}
		}
		submitCheck();
	}

	private synchronized void submitCheck() {
		if (this.checkThread != null && this.acceptingTraffic && !this.checking) {
			this.checkThread.execute(this::runCheck);
			this.checking = true;
			this.missedIntervals = 0;
		}
	}

	/** Queries the health without holding the lock. */
	private void runCheck() {
		try {
			onCheckCompleted(HealthReason.of(this.health.get()), null);
		}
		catch (RuntimeException | Error ex) {
			onCheckCompleted("the health check failed", ex);
		}
	}

	private synchronized void onCheckCompleted(@Nullable String unhealthyReason, @Nullable Throwable failure) {
		this.checking = false;
		if (this.acceptingTraffic && this.checkThread != null) {
			report(unhealthyReason, failure);
		}
		if (this.recheckRequested) {
			this.recheckRequested = false;
			submitCheck();
		}
	}

	private void report(@Nullable String unhealthyReason, @Nullable Throwable failure) {
		boolean healthyNow = unhealthyReason == null;
		if (this.healthy && !healthyNow) {
			logger.warn("Out of service: {}", unhealthyReason, failure);
		}
		else if (!this.healthy && healthyNow) {
			logger.info("Healthy again");
		}
		this.healthy = healthyNow;
		try {
			this.registration.healthChanged(unhealthyReason);
		}
		catch (RuntimeException ex) {
			logger.error("This application could not be registered, or its new status could not be written", ex);
		}
	}

	@Override
	public synchronized void start() {
		this.checking = false;
		this.checkThread = new TaskThread("roster-health-check");
		this.timerThread = new TaskThread("roster-health");
		this.timerThread.repeat(this::tick, this.interval);
	}

	/**
	 * Stops the timer and check threads, if they are running. The last reported health
	 * stays in effect.
	 */
	@Override
	public synchronized void stop() {
		if (this.timerThread != null && this.checkThread != null) {
			this.timerThread.close();
			this.checkThread.close();
			this.timerThread = null;
			this.checkThread = null;
		}
	}

	@Override
	public synchronized boolean isRunning() {
		return this.timerThread != null;
	}

	/**
	 * Returns {@code false}, because Spring pauses test contexts between test classes,
	 * and a paused context still serves requests.
	 */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
