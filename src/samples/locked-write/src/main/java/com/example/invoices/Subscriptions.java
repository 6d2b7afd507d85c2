package com.example.invoices;

import io.roster.locks.spring.WithLock;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Subscriptions {

	private final Payments payments;

	Subscriptions(Payments payments) {
		this.payments = payments;
	}

	/** Runs each night in only one instance of the application. */
	@Scheduled(cron = "0 0 4 * * *")
	@WithLock("subscriptions")
	void charge() {
		this.payments.pay(1);
	}

}
