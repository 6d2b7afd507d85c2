package com.example.trips;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.stereotype.Component;

/** Takes this instance out of service, and puts it back. */
@Component
class Maintenance {

	private final ApplicationContext context;

	Maintenance(ApplicationContext context) {
		this.context = context;
	}

	void begin() {
		AvailabilityChangeEvent.publish(this.context, ReadinessState.REFUSING_TRAFFIC);
	}

	void end() {
		AvailabilityChangeEvent.publish(this.context, ReadinessState.ACCEPTING_TRAFFIC);
	}

}
