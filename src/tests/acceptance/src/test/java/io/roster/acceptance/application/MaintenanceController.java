package io.roster.acceptance.application;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lets the application take itself out of service. */
@RestController
class MaintenanceController {

	private final ApplicationContext context;

	MaintenanceController(ApplicationContext context) {
		this.context = context;
	}

	@PostMapping("/refuse-traffic")
	void refuseTraffic() {
		AvailabilityChangeEvent.publish(this.context, ReadinessState.REFUSING_TRAFFIC);
	}

}
