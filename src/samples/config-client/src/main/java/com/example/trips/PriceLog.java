package com.example.trips;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Logs each change of the price. */
@Component
public class PriceLog {

	private static final Logger log = LoggerFactory.getLogger(PriceLog.class);

	private final RideProperties ride;

	public PriceLog(RideProperties ride) {
		this.ride = ride;
	}

	@EventListener
	public void onChange(EnvironmentChangeEvent event) {
		if (event.getKeys().contains("ride.price")) {
			log.info("A ride now costs {}", this.ride.getPrice());
		}
	}

}
