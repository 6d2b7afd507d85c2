package com.example.rental;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.client.RestClient;

/** Starts the application from its main method, or as a WAR. */
@SpringBootApplication
@EnableScheduling
@EnableConfigurationProperties(RideProperties.class)
public class RentalApplication extends SpringBootServletInitializer {

	public static void main(String[] arguments) {
		SpringApplication.run(RentalApplication.class, arguments);
	}

	@Override
	protected SpringApplicationBuilder configure(SpringApplicationBuilder builder) {
		return builder.sources(RentalApplication.class);
	}

	/** Spring does not close the JDK's HttpClient, whose thread would outlive a WAR. */
	@Bean
	@LoadBalanced
	RestClient.Builder restClientBuilder() {
		return RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory());
	}

}
