package com.example.store;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Runs on WebMVC or on WebFlux, depending on the profile. */
@SpringBootApplication
@EnableFeignClients
@EnableConfigurationProperties({ StoreProperties.class, StoreApplication.Address.class, RefreshedBeans.Enabled.class })
public class StoreApplication {

	@ConfigurationProperties("address")
	public record Address(String city, String postcode, LocalDate since, List<String> floors) {
	}

	@RestController
	static class GreetingController {

		private final String greeting;

		GreetingController(@Value("${greeting}") String greeting) {
			this.greeting = greeting;
		}

		@GetMapping("/greeting")
		String greeting() {
			return this.greeting;
		}

		@GetMapping("/stock")
		Map<String, Integer> stock() {
			return Map.of("bikes", 3);
		}

	}

	@Entity
	static class Article {

		@Id
		long id;

	}

}
