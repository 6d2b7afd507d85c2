package com.example.trips;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.boot.webclient.WebClientCustomizer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

@SpringBootApplication
@EnableFeignClients
public class TripsApplication {

	public static void main(String[] args) {
		SpringApplication.run(TripsApplication.class, args);
	}

	/** Creates a load-balanced builder for blocking calls without Feign. */
	@Bean(defaultCandidate = false)
	@LoadBalanced
	RestClient.Builder clients(RestClientBuilderConfigurer boot) {
		return boot.configure(RestClient.builder());
	}

	/** Creates a load-balanced builder for reactive calls. */
	@Bean(defaultCandidate = false)
	@LoadBalanced
	WebClient.Builder reactiveClients(ObjectProvider<WebClientCustomizer> boot) {
		WebClient.Builder clients = WebClient.builder();
		boot.orderedStream().forEach((customizer) -> customizer.customize(clients));
		return clients;
	}

}
