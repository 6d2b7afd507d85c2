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
 * not renewed together. This class has no thread of its own and never blocks.
 */
final class Renewal {

	private static final Logger log = LoggerFactory.getLogger(Renewal.class);

	private static final int RENEWALS_PER_TTL = 3;

	private static final int RETRIES_PER_TTL = 15;

	private static final double SPREAD = 0.2;

	private final LockReference reference;

	/**
	 * The callback that unregisters the lock from the client.
	 */
	private final Runnable forget;

	private final LeaseCalls calls;

	private final Timer timer;

	/** Whether the last renewal failed. Each change is logged once. */
	private final AtomicBoolean unanswered = new AtomicBoolean();

	// Guarded by this.
	private Runnable cancelRenewal = () -> {
	};

	private Runnable cancelDeadline = () -> {
	};

	private boolean over;

	Renewal(LockReference reference, Runnable forget, LeaseCalls calls, Timer timer) {
		this.reference = reference;
		this.forget = forget;
		this.calls = calls;
		this.timer = timer;
	}

	/**
	 * Starts monitoring the deadline of the lock, and schedules the first renewal if
	 * background renewal is enabled.
	 * @param sentAt the ticker value at which the granted request was sent
	 */
	void start(long sentAt) {
		if (this.calls.options().renewed()) {
			renewAfter(untilNext(sentAt));
		}
		watchDeadline();
	}

	/**
	 * Cancels the scheduled renewal and deadline check, and unregisters the lock from the
	 * client.
	 */
	synchronized void stop() {
		this.over = true;
		this.cancelRenewal.run();
		this.cancelDeadline.run();
		this.forget.run();
	}

	/**
	 * Returns the lock. If the lock has been garbage collected, stops the renewals,
	 * releases the lease and returns {@code null}.
	 */
	private @Nullable HeldLock held() {
		HeldLock held = this.reference.lock();
		if (held == null) {
			log.info("Lock {} is released, because its caller was cancelled just after the grant", this.calls.lock());
			stop();
			var unused = this.calls.release();
		}
		return held;
	}

	/**
	 * Expires the lock if its deadline has passed. If the lock is still held, schedules
	 * another check for the current deadline.
	 */
	private void watchDeadline() {
		// Query the lock outside of this monitor, because a lock that expires here calls
		// stop().
		HeldLock held = held();
		Duration remaining = (held != null) ? held.remaining() : Duration.ZERO;
		synchronized (this) {
			if (!this.over && !remaining.isZero()) {
				this.cancelDeadline = this.timer.after(remaining, this::watchDeadline);
			}
		}
	}

	/**
	 * Returns the delay until the next renewal, including jitter, given the ticker value
	 * at which the last answered request was sent.
	 */
	private Duration untilNext(long sentAt) {
		double third = (double) this.calls.ttl().toNanos() / RENEWALS_PER_TTL;
		long spread = (long) (third * (1 - ThreadLocalRandom.current().nextDouble(SPREAD)));
		return this.calls.until(sentAt + spread);
	}

	/**
	 * Schedules a renewal after the given delay, unless renewals have been stopped.
	 */
	private synchronized void renewAfter(Duration delay) {
		if (!this.over) {
			this.cancelRenewal = this.timer.after(delay, this::renew);
		}
	}

	/**
	 * Sends a renewal asynchronously if the lock is still held.
	 */
	private void renew() {
		HeldLock held = held();
		if (held != null && held.isHeld()) {
			var unused = this.calls.renewOnce(held.fencingToken())
				.whenComplete((answer, failure) -> settle(held, answer, failure));
		}
	}

	/**
	 * Applies the result of a renewal to the lock, and schedules the next renewal: at the
	 * regular interval after a success, or sooner after a failure if the lock is still
	 * held. Logs the first failure and the recovery.
	 */
	private void settle(HeldLock held, @Nullable Answer answer, @Nullable Throwable failure) {
		if (answer != null && held.renewed(answer)) {
			if (this.unanswered.getAndSet(false)) {
				log.info("Lock {} (lease {}) is renewed again", held.lock(), held.lease());
			}
			renewAfter(untilNext(answer.sentAt()));
			return;
		}
		Duration remaining = held.remaining();
		if (remaining.isZero()) {
			return;
		}
		if (!this.unanswered.getAndSet(true)) {
			log.warn("Lock {} (lease {}) could not be renewed and is held for {} more: {}", held.lock(), held.lease(),
					remaining, LeaseCalls.describeFailure(answer, failure));
		}
		renewAfter(this.calls.ttl().dividedBy(RETRIES_PER_TTL));
	}

}
