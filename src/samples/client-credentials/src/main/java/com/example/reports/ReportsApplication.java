package com.example.reports;

import io.roster.locks.spring.LockClientBuilderCustomizer;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.oauth2.client.AuthorizedClientServiceOAuth2AuthorizedClientManager;
import org.springframework.security.oauth2.client.OAuth2AuthorizeRequest;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;

@SpringBootApplication
public class ReportsApplication {

	public static void main(String[] args) {
		SpringApplication.run(ReportsApplication.class, args);
	}

	@Bean
	LockClientBuilderCustomizer tokens(ClientRegistrationRepository clients, OAuth2AuthorizedClientService store) {
		var manager = new AuthorizedClientServiceOAuth2AuthorizedClientManager(clients, store);
		var request = OAuth2AuthorizeRequest.withClientRegistrationId("roster").principal("reports").build();
		return (builder) -> builder.bearerToken(() -> manager.authorize(request).getAccessToken().getTokenValue());
	}

}
