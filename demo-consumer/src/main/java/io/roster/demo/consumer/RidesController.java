package io.roster.demo.consumer;

import io.swagger.v3.oas.annotations.Operation;
import lombok.RequiredArgsConstructor;
import tools.jackson.databind.JsonNode;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that fetches the list of bikes from bikesvc.
 */
@RestController
@RequiredArgsConstructor
class RidesController {

	private final BikesvcClient bikesvc;

	/**
	 * Returns the list of bikes from one instance, and counts the success or failure for
	 * the demo page. Responds with 503 if the call fails.
	 */
	@GetMapping("/rides")
	@Operation(summary = "Asks an instance of bikesvc through the load balancer and returns its answer")
	JsonNode rides() {
		return this.bikesvc.bikes(null);
	}

}
