package com.example.billing;

import java.util.concurrent.atomic.AtomicInteger;

import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Invoices {

	private final AtomicInteger runs = new AtomicInteger();

	/** Runs each night in only one instance of the application. */
	@Scheduled(cron = "0 0 4 * * *")
	@SchedulerLock(name = "invoices", lockAtLeastFor = "1m")
	void send() {
		this.runs.incrementAndGet();
	}

	int runs() {
		return this.runs.get();
	}

}
