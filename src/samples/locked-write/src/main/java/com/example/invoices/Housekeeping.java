package com.example.invoices;

import java.util.concurrent.TimeUnit;

import io.roster.locks.spring.WithLock;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Housekeeping {

	private final Mailer mailer;

	Housekeeping(Mailer mailer) {
		this.mailer = mailer;
	}

	// One instance runs the task in each hour.
	@Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
	@WithLock("summary")
	void sendSummary() {
		this.mailer.send("Hourly summary");
	}

	// Each instance runs the task, but runs start at least 30 s apart.
	@Scheduled(fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
	@WithLock(value = "alerts", keepAtLeast = "30s")
	void sendAlerts() {
		this.mailer.send("Open alerts");
	}

	// Waits for one minute at most, and is then skipped.
	@Scheduled(cron = "0 30 4 * * *")
	@WithLock(value = "subscriptions", maxWait = "1m")
	void sendReceipts() {
		this.mailer.send("Receipts");
	}

}
