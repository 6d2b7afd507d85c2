package com.example.trips;

import java.util.concurrent.CompletableFuture;

import io.roster.discovery.spring.lane.CurrentLane;

import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Reads the lane of a request, and carries it to another thread. */
@RestController
class LaneController {

	private final CurrentLane currentLane;

	private final RestClient client;

	LaneController(CurrentLane currentLane, @LoadBalanced RestClient.Builder clients) {
		this.currentLane = currentLane;
		this.client = clients.build();
	}

	@GetMapping("/lane")
	String lane() {
		String lane = this.currentLane.get();
		return (lane != null) ? lane : "no lane";
	}

	@GetMapping("/bikes/later")
	CompletableFuture<String> bikesLater() {
		String lane = this.currentLane.get(); // on the thread of the request
		return CompletableFuture.supplyAsync(() -> {
			var request = this.client.get().uri("http://bikes/bikes");
			if (lane != null) {
				request.header("baggage", "lane=" + lane);
			}
			return request.retrieve().body(String.class);
		});
	}

}
