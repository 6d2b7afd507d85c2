package com.example.trips;

import java.net.URI;
import java.util.List;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Calls the service {@code bikes} without Feign. */
@Service
class BikeCatalog {

	private final RestClient client;

	private final DiscoveryClient discovery;

	BikeCatalog(@LoadBalanced RestClient.Builder clients, DiscoveryClient discovery) {
		this.client = clients.build();
		this.discovery = discovery;
	}

	String bikes() {
		return this.client.get().uri("http://bikes/bikes").retrieve().body(String.class);
	}

	String bikesOrApology() {
		try {
			return bikes();
		}
		catch (IllegalStateException | RestClientException ex) {
			return "Please try again later";
		}
	}

	List<URI> addresses() {
		return this.discovery.getInstances("bikes").stream().map(ServiceInstance::getUri).toList();
	}

}
