package com.example.rental;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** The listeners that are called with and without Roster. */
@Component
class CloudListeners {

	private final Observations observations;

	CloudListeners(Observations observations) {
		this.observations = observations;
	}

	@EventListener(ApplicationReadyEvent.class)
	void started() {
		this.observations.readReceipt("listener of the start");
	}

	@EventListener(HeartbeatEvent.class)
	void instancesChanged() {
		this.observations.readReceipt("listener of instances");
	}

	@EventListener
	void valuesChanged(EnvironmentChangeEvent event) {
		if (event.getKeys().contains("ride.price")) {
			this.observations.readReceipt("listener of values");
		}
	}

}
