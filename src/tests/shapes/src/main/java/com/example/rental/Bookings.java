package com.example.rental;

import io.roster.locks.spring.WithLock;
import reactor.core.publisher.Mono;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/** The locked methods. */
@Service
public class Bookings {

	private final Observations observations;

	private final ApplicationEventPublisher events;

	Bookings(Observations observations, ApplicationEventPublisher events) {
		this.observations = observations;
		this.events = events;
	}

	@WithLock("${spring.application.name}-booking-#{#bike}")
	public void book(int bike) {
		work("blocking method", "booking-" + bike);
	}

	@WithLock("${spring.application.name}-payment-#{#bike}")
	public Mono<Void> pay(int bike) {
		return Mono.fromRunnable(() -> work("reactive method", "payment-" + bike));
	}

	/**
	 * Reads nothing, so a thread without the application's class loader may call it.
	 * @param bike the number of the bike
	 * @return the same number
	 */
	@WithLock("${spring.application.name}-inspection-#{#bike}")
	public Mono<Integer> inspect(int bike) {
		return Mono.just(bike);
	}

	/** Runs once, at the start. */
	@Scheduled(fixedRateString = "24h")
	@WithLock("${spring.application.name}-accounts")
	public void settleAccounts() {
		work("scheduled method", "accounts");
	}

	private void work(String method, String lock) {
		this.events.publishEvent(new LockedWork(method, lock));
		this.observations.readReceipt(method);
	}

}
