package io.roster.discovery.spring.registration;

import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;

import io.roster.coordination.thread.TaskThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Checks the health of the application at regular intervals. While the health is DOWN or
 * OUT_OF_SERVICE, the instances of the application have the status OUT_OF_SERVICE.
 * <p>
 * The first check runs when the application is ready. The application registers after
 * this check.
 * <p>
 * The checks run on a daemon thread of their own. A check that throws an exception counts
 * as DOWN. So does a check that has not answered for two intervals. The class counts
 * intervals and does not measure time, so a process that was suspended does not take
 * itself out of service when it continues.
 */
public final class HealthFollower
		implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

	private static final Logger logger = LoggerFactory.getLogger(HealthFollower.class);

	private static final Set<Status> BAD = Set.of(Status.DOWN, Status.OUT_OF_SERVICE);

	private static final int PATIENCE = 2;

	private final Supplier<Status> health;

	private final ApplicationRegistration registration;

	private final Duration interval;

	private @Nullable TaskThread ticks;

	private @Nullable TaskThread checks;

	private boolean healthy = true;

	private boolean checking;

	private boolean again;

	private int missed;

	private boolean accepting;

	HealthFollower(Supplier<Status> health, ApplicationRegistration registration, Duration interval) {
		this.health = health;
		this.registration = registration;
		this.interval = interval;
		registration.requireHealth();
	}

	/**
	 * What readiness says may stand in the health too, so ask at once. An application
	 * that refuses traffic is out of service already, and needs no health for that.
	 */
	@Override
	public synchronized void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
		if (!this.registration.follows(event)) {
			return;
		}
		this.accepting = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
		this.again = this.checking;
		check();
	}

	private synchronized void tick() {
		if (this.checking && this.accepting && ++this.missed == PATIENCE) {
			report("the health check has not answered for " + this.interval.multipliedBy(PATIENCE).toMillis() + " ms",
					null);
		}
		check();
	}

	private synchronized void check() {
		if (this.checks != null && this.accepting && !this.checking) {
			this.checks.execute(this::ask);
			this.checking = true;
			this.missed = 0;
		}
	}

	private void ask() {
		try {
			Status status = this.health.get();
			answered(BAD.contains(status) ? "the health is " + status : null, null);
		}
		catch (RuntimeException | Error ex) {
			answered("the health check failed", ex);
		}
	}

	private synchronized void answered(@Nullable String illness, @Nullable Throwable failure) {
		this.checking = false;
		if (this.accepting && this.checks != null) {
			report(illness, failure);
		}
		if (this.again) {
			this.again = false;
			check();
		}
	}

	private void report(@Nullable String illness, @Nullable Throwable failure) {
		boolean now = illness == null;
		if (this.healthy && !now) {
			logger.warn("Out of service: {}", illness, failure);
		}
		else if (!this.healthy && now) {
			logger.info("Healthy again");
		}
		this.healthy = now;
		try {
			this.registration.healthChanged(illness);
		}
		catch (RuntimeException ex) {
			logger.error("This application could not be registered, or its new status could not be written", ex);
		}
	}

	@Override
	public synchronized void start() {
		this.checking = false;
		this.checks = new TaskThread("roster-health-check");
		this.ticks = new TaskThread("roster-health");
		this.ticks.repeat(this::tick, this.interval);
	}

	@Override
	public synchronized void stop() {
		if (this.ticks != null && this.checks != null) {
			this.ticks.close();
			this.checks.close();
			this.ticks = null;
			this.checks = null;
		}
	}

	@Override
	public synchronized boolean isRunning() {
		return this.ticks != null;
	}

	/**
	 * Spring pauses the contexts of tests between test classes, and a paused context
	 * still answers requests.
	 */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
