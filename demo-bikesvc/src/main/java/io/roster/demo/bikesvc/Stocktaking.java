package io.roster.demo.bikesvc;

import io.roster.locks.spring.WithLock;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The frequent task of the demo. Only one instance runs each of its occurrences.
 */
@Slf4j
@Component
@RequiredArgsConstructor
class Stocktaking {

	private final BikeStore store;

	@Scheduled(cron = "${stocktaking.cron}", zone = "UTC")
	@WithLock("stocktaking")
	void countBikes() {
		long free = this.store.findAll().stream().filter((bike) -> bike.rider() == null).count();
		log.info("{} bikes are free", free);
	}

}
