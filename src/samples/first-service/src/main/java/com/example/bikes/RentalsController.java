package com.example.bikes;

import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class RentalsController {

	@PostMapping("/bikes/{bike}/rentals")
	@WithLock("bike-#{#bike}")
	String rent(@PathVariable String bike) {
		return "Rented " + bike + " with fencing token " + CurrentLock.get().fencingToken();
	}

}
