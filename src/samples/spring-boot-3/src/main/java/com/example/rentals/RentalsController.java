package com.example.rentals;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;

import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

@RestController
class RentalsController {

	private final RestClient client;

	private final LockClient locks;

	RentalsController(@LoadBalanced RestClient.Builder clients, LockClient locks) {
		this.client = clients.build();
		this.locks = locks;
	}

	@PostMapping("/rentals/{bike}")
	String rent(@PathVariable String bike) throws InterruptedException {
		try (HeldLock lock = this.locks.acquire("bike-" + bike)) {
			String bikes = this.client.get().uri("http://bikes/bikes").retrieve().body(String.class);
			return "Rented " + bike + " of " + bikes + " with fencing token " + lock.fencingToken();
		}
	}

}
