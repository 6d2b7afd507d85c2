package com.example.billing;

import java.util.concurrent.atomic.AtomicInteger;

import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

/** A task that has moved from ShedLock. */
@Component
class Reminders {

	private final AtomicInteger runs = new AtomicInteger();

	@Scheduled(cron = "0 0 5 * * *", zone = "UTC")
	@WithLock(value = "reminders", maxHold = "10m")
	void send() {
		Assert.state(CurrentLock.get().isHeld(), "The lock is lost");
		this.runs.incrementAndGet();
	}

	int runs() {
		return this.runs.get();
	}

}
