package io.roster.demo.bikesvc;

import io.roster.locks.spring.WithLock;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The nightly task of the demo, which the tutorial runs by hand.
 */
@Slf4j
@Component
@RequiredArgsConstructor
class Bookkeeping {

	private final BikeStore store;

	@Scheduled(cron = "${bookkeeping.cron}", zone = "UTC")
	@WithLock("bookkeeping")
	void countRentals() {
		log.info("Rentals so far: {}", this.store.countRentals());
	}

}
