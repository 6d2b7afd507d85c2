package com.example.trips;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class TripsController {

	private final BikesClient bikes;

	TripsController(BikesClient bikes) {
		this.bikes = bikes;
	}

	@GetMapping("/trips/new")
	String start() {
		return "Choose a bike: " + this.bikes.bikes();
	}

}
