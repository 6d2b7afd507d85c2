package io.roster.locks.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the background renewals of one lock, and expires the lock at its deadline
 * regardless of any pending response.
 * <p>
 * A renewal is due a third of the TTL after the last answered request was sent. This
 * interval is randomly shortened by up to a fifth, so that locks acquired together are
 * not renewed together. A renewal may block in the token supplier, so the deadline has a
 * timer of its own.
 */
final class Renewal {

	private static final Logger log = LoggerFactory.getLogger(Renewal.class);

	private static final int RENEWALS_PER_TTL = 3;

	private static final int RETRIES_PER_TTL = 15;

	private static final double MAX_JITTER = 0.2;

	private final LockReference reference;

	private final Runnable unregister;

	private final LeaseCalls requests;

	private final Timer deadlineTimer;

	private final Timer renewalTimer;

	/** Whether the last renewal failed. Each change is logged once. */
	private final AtomicBoolean failing = new AtomicBoolean();

	// Guarded by this.
	private Runnable cancelRenewal = () -> {
	};

	private Runnable cancelDeadline = () -> {
	};

	private boolean stopped;

	Renewal(LockReference reference, Runnable unregister, LeaseCalls requests, Timer deadlineTimer,
			Timer renewalTimer) {
		this.reference = reference;
		this.unregister = unregister;
		this.requests = requests;
		this.deadlineTimer = deadlineTimer;
		this.renewalTimer = renewalTimer;
	}

	/**
	 * Starts monitoring the deadline of the lock, and schedules the first renewal if
	 * background renewal is enabled.
	 * @param sentAt the ticker value at which the granted request was sent
	 */
	void start(long sentAt) {
		if (this.requests.options().renewed()) {
			scheduleRenewal(nextRenewalDelay(sentAt));
		}
		watchDeadline();
	}

	/**
	 * Cancels the scheduled renewal and deadline check, and unregisters the lock from the
	 * client.
	 */
	synchronized void stop() {
		this.stopped = true;
		this.cancelRenewal.run();
		this.cancelDeadline.run();
		this.unregister.run();
	}

	/** Returns {@code null} if the lock has been garbage collected. */
	private @Nullable HeldLock getLockOrRelease() {
		HeldLock held = this.reference.lock();
		if (held == null) {
			log.info("Lock {} is released, because its caller was cancelled just after the grant",
					this.requests.lock());
			stop();
			var _ = this.requests.releaseInBackground();
		}
		return held;
	}

	private void watchDeadline() {
		// Query the lock outside of this monitor, because a lock that expires here calls
		// stop().
		HeldLock held = getLockOrRelease();
		Duration remaining = (held != null) ? held.timeLeft() : Duration.ZERO;
		synchronized (this) {
			if (!this.stopped && !remaining.isZero()) {
				this.cancelDeadline = this.deadlineTimer.schedule(remaining, this::watchDeadline);
			}
		}
	}

	/** Counts from the ticker value at which the last answered request was sent. */
	private Duration nextRenewalDelay(long sentAt) {
		double third = (double) this.requests.ttl().toNanos() / RENEWALS_PER_TTL;
		long interval = (long) (third * (1 - ThreadLocalRandom.current().nextDouble(MAX_JITTER)));
		return this.requests.timeUntil(sentAt + interval);
	}

	private synchronized void scheduleRenewal(Duration delay) {
		if (!this.stopped) {
			this.cancelRenewal = this.renewalTimer.schedule(delay, this::renew);
		}
	}

	private void renew() {
		HeldLock held = getLockOrRelease();
		if (held != null && held.isValid()) {
			var _ = this.requests.tryRenew(held.fencingToken(), Runnable::run)
				.whenComplete((response, failure) -> handleResult(held, response, failure));
		}
	}

	private void handleResult(HeldLock held, @Nullable ServiceResponse response, @Nullable Throwable failure) {
		if (response != null && held.applyRenewal(response)) {
			if (this.failing.getAndSet(false)) {
				log.info("Lock {} (lease {}) is renewed again", held.lock(), held.lease());
			}
			scheduleRenewal(nextRenewalDelay(response.sentAt()));
			return;
		}
		Duration remaining = held.timeLeft();
		if (remaining.isZero()) {
			return;
		}
		if (!this.failing.getAndSet(true)) {
			log.warn("Lock {} (lease {}) could not be renewed and is held for {} more: {}", held.lock(), held.lease(),
					remaining, LeaseCalls.describeFailure(response, failure));
		}
		scheduleRenewal(this.requests.ttl().dividedBy(RETRIES_PER_TTL));
	}

}
