package com.example.issuer;

import java.util.List;
import java.util.Set;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.configuration.WebSecurityCustomizer;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.oauth2.core.oidc.endpoint.OidcParameterNames;
import org.springframework.security.oauth2.server.authorization.token.JwtEncodingContext;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenCustomizer;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;

/**
 * An issuer with two people. Their password is their name.
 */
@SpringBootApplication
public class IssuerApplication {

	public static void main(String[] args) {
		SpringApplication.run(IssuerApplication.class, args);
	}

	@Bean
	UserDetailsService people() {
		return new InMemoryUserDetailsManager(
				User.withUsername("ada").password("{noop}ada").authorities("platform team", "everybody").build(),
				User.withUsername("bob").password("{noop}bob").authorities("everybody").build());
	}

	/** The tests ask whether it is ready. */
	@Bean
	WebSecurityCustomizer health() {
		return (web) -> web.ignoring().requestMatchers("/actuator/**");
	}

	@Bean
	OAuth2TokenCustomizer<JwtEncodingContext> groups() {
		return (context) -> {
			if (context.getTokenType().getValue().equals(OidcParameterNames.ID_TOKEN)) {
				Set<String> groups = AuthorityUtils.authorityListToSet(context.getPrincipal().getAuthorities());
				context.getClaims()
					.claim("preferred_username", context.getPrincipal().getName())
					.claim("groups", List.copyOf(groups));
			}
		};
	}

}
