package com.example.invoices;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LeaseLostException;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.stereotype.Component;

/** Takes its locks with the LockClient. */
@Component
class Reports {

	private static final Logger logger = LoggerFactory.getLogger(Reports.class);

	private final LockClient locks;

	private final Mailer mailer;

	Reports(LockClient locks, Mailer mailer) {
		this.locks = locks;
		this.mailer = mailer;
	}

	void send(String report) throws InterruptedException {
		// Waits up to 10 s, then throws LockTimeoutException.
		try (HeldLock lock = this.locks.acquire(report)) {
			write(report, lock.fencingToken());
		}
	}

	void sendPatiently(String report) throws InterruptedException {
		AcquireOptions options = this.locks.defaults().withMaxWait(Duration.ofMinutes(2));
		try (HeldLock lock = this.locks.acquire(report, options)) {
			write(report, lock.fencingToken());
		}
	}

	void sendIfFree(String report) throws InterruptedException {
		// Is empty if the lock is busy.
		Optional<HeldLock> free = this.locks.tryAcquire(report);
		if (free.isPresent()) {
			try (HeldLock lock = free.get()) {
				write(report, lock.fencingToken());
			}
		}
	}

	void sendIfFreeSoon(String report) throws InterruptedException {
		// Waits up to 2 s. It also takes options in place of the time.
		this.locks.tryAcquire(report, Duration.ofSeconds(2)).ifPresent(this::writeAndRelease);
	}

	void sendBoth() throws InterruptedException {
		try (HeldLock both = this.locks.acquireAll(List.of("sales", "costs"), this.locks.defaults())) {
			write("profit", both.fencingToken());
		}
	}

	void sendBothIfFree() throws InterruptedException {
		AcquireOptions noWait = this.locks.defaults().withMaxWait(Duration.ZERO);
		this.locks.tryAcquireAll(List.of("sales", "costs"), noWait).ifPresent(this::writeAndRelease);
	}

	CompletableFuture<Void> sendLater(String report) {
		return this.locks.tryAcquireAsync(report, this.locks.defaults())
			.thenAccept((granted) -> granted.ifPresent(this::writeAndRelease));
	}

	CompletableFuture<Void> sendAllLater(List<String> reports) {
		return this.locks.tryAcquireAllAsync(reports, this.locks.defaults())
			.thenAccept((granted) -> granted.ifPresent(this::writeAndRelease));
	}

	private void writeAndRelease(HeldLock lock) {
		try {
			write(lock.lock(), lock.fencingToken());
		}
		finally {
			lock.closeAsync(); // close() would wait for the answer, for up to 5 s
		}
	}

	void sendYearbook(List<String> chapters) throws InterruptedException {
		try (HeldLock lock = this.locks.acquire("yearbook")) {
			lock.onLost((lost) -> logger.warn("Lost {}: {}", lost.lock(), lost.reason()));
			lock.extend(Duration.ofMinutes(5)); // a longer TTL, also for later renewals
			lock.keepAtLeast(Duration.ofMinutes(1)); // keeps others out, also after close. At most the TTL
			for (String chapter : chapters) {
				if (!lock.isHeld()) { // sends no request
					break;
				}
				write(chapter, lock.fencingToken());
			}
		}
	}

	void sendStepByStep(List<String> chapters) throws InterruptedException {
		// Without background renewal, a holder that hangs loses the lock after the TTL.
		try (HeldLock lock = this.locks.acquire("draft", this.locks.defaults().withoutRenewal())) {
			for (String chapter : chapters) {
				write(chapter, lock.fencingToken());
				lock.renew(); // or throws LeaseLostException
			}
		}
	}

	void logState() {
		logger.info("{} reaches the lock service: {}", this.locks.owner(), this.locks.isReachable());
		for (HeldLock lock : this.locks.heldLocks()) {
			logger.info("Holds {} for another {}", lock.lock(), lock.remaining());
		}
	}

	private void write(String report, long fencingToken) {
		this.mailer.send("Report " + report + " with token " + fencingToken);
	}

}
