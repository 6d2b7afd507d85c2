package com.example.dispatch;

import io.roster.locks.spring.LeadershipGranted;
import io.roster.locks.spring.LeadershipRevoked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Sends vans to the stations while this instance is the elected leader. */
@Component
class Dispatcher {

	private static final Logger logger = LoggerFactory.getLogger(Dispatcher.class);

	private volatile boolean leads;

	@EventListener
	void start(LeadershipGranted event) {
		logger.info("Leads with the fencing token {}", event.leadership().fencingToken());
		this.leads = true;
	}

	@EventListener
	void stop(LeadershipRevoked event) {
		this.leads = false;
	}

	boolean leads() {
		return this.leads;
	}

}
