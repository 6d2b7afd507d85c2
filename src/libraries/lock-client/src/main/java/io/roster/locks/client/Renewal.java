package io.roster.locks.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one lock: renews its lease a third of the TTL after the last answered call was
 * sent, less up to a fifth of that so that locks taken together are not renewed together,
 * and ends the lock at its deadline whatever is answered. Has no thread of its own and
 * never blocks.
 */
final class Renewal {

	private static final Logger log = LoggerFactory.getLogger(Renewal.class);

	private static final int RENEWALS_PER_TTL = 3;

	private static final int RETRIES_PER_TTL = 15;

	private static final double SPREAD = 0.2;

	private final LockReference reference;

	/** Lets the client forget the lock. */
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
	 * Starts to watch over a lock, and to renew it if its options say so.
	 */
	void start(long sentAt) {
		if (this.calls.options().renewed()) {
			renewAfter(untilNext(sentAt));
		}
		watchDeadline();
	}

	synchronized void stop() {
		this.over = true;
		this.cancelRenewal.run();
		this.cancelDeadline.run();
		this.forget.run();
	}

	/** The lock, or {@code null} if nobody refers to it. It is released then. */
	private @Nullable HeldLock held() {
		HeldLock held = this.reference.lock();
		if (held == null) {
			log.info("Lock {} is released, because its caller was cancelled just after the grant", this.calls.lock());
			stop();
			var unused = this.calls.release();
		}
		return held;
	}

	private void watchDeadline() {
		// Not while this is locked: a lock that ends here calls stop().
		HeldLock held = held();
		Duration remaining = (held != null) ? held.remaining() : Duration.ZERO;
		synchronized (this) {
			if (!this.over && !remaining.isZero()) {
				this.cancelDeadline = this.timer.after(remaining, this::watchDeadline);
			}
		}
	}

	private Duration untilNext(long sentAt) {
		double third = (double) this.calls.ttl().toNanos() / RENEWALS_PER_TTL;
		long spread = (long) (third * (1 - ThreadLocalRandom.current().nextDouble(SPREAD)));
		return this.calls.until(sentAt + spread);
	}

	private synchronized void renewAfter(Duration delay) {
		if (!this.over) {
			this.cancelRenewal = this.timer.after(delay, this::renew);
		}
	}

	private void renew() {
		HeldLock held = held();
		if (held != null && held.isHeld()) {
			var unused = this.calls.renewOnce(held.fencingToken())
				.whenComplete((answer, failure) -> settle(held, answer, failure));
		}
	}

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
					remaining, (answer != null) ? answer.refused().getMessage() : String.valueOf(failure));
		}
		renewAfter(this.calls.ttl().dividedBy(RETRIES_PER_TTL));
	}

}
