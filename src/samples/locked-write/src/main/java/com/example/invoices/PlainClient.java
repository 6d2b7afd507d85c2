package com.example.invoices;

import java.net.URI;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Uses locks without Spring. */
class PlainClient {

	private static final Logger logger = LoggerFactory.getLogger(PlainClient.class);

	void run() throws InterruptedException {
		URI url = URI.create("http://lock-service:8770");
		// Closing the client releases its locks, and waits for their listeners.
		try (LockClient locks = LockClient.builder().url(url).owner("billing-1").build();
				HeldLock lock = locks.acquire("invoice-42")) {
			logger.info("Holds the lock with the token {}", lock.fencingToken());
		}
	}

	void leaveJobsToOthers(LockClient locks) {
		locks.standBy(); // skips locked tasks, and later elections stay inactive. Other locks work
		logger.info("Stands by: {}", locks.isStandingBy());
	}

}
