package com.example.reports;

import java.time.Duration;

import io.roster.locks.spring.LockClientBuilderCustomizer;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.security.oauth2.client.AuthorizedClientServiceOAuth2AuthorizedClientManager;
import org.springframework.security.oauth2.client.OAuth2AuthorizeRequest;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;

@SpringBootApplication
@EnableScheduling
public class ReportsApplication {

	public static void main(String[] args) {
		SpringApplication.run(ReportsApplication.class, args);
	}

	@Bean
	LockClientBuilderCustomizer tokens(ClientRegistrationRepository clients, OAuth2AuthorizedClientService store,
			TaskScheduler scheduler) {
		var manager = new AuthorizedClientServiceOAuth2AuthorizedClientManager(clients, store);
		var request = OAuth2AuthorizeRequest.withClientRegistrationId("roster").principal("reports").build();
		scheduler.scheduleWithFixedDelay(() -> manager.authorize(request), Duration.ofSeconds(10));
		return (builder) -> builder.bearerToken(() -> {
			OAuth2AuthorizedClient last = store.loadAuthorizedClient("roster", "reports");
			OAuth2AuthorizedClient client = (last != null) ? last : manager.authorize(request);
			return client.getAccessToken().getTokenValue();
		});
	}

}
