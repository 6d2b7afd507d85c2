package io.roster.registry.access.signin;

import io.roster.http.access.Sessions;
import io.roster.http.access.SignOuts;
import io.roster.http.client.IssuerConnection;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.ConditionalOnOAuth2ClientRegistrationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.SupplierClientRegistrationRepository;
import org.springframework.util.Assert;

/**
 * Configures the console's sign-in from Spring Boot's
 * {@code spring.security.oauth2.client.*} properties.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnOAuth2ClientRegistrationProperties
@EnableConfigurationProperties(OAuth2ClientProperties.class)
class SignInConfiguration {

	/**
	 * Creates a repository that fetches the issuer's metadata at the first sign-in.
	 * Spring Boot's own repository does so on startup, which then fails if the issuer is
	 * unavailable. Only one registration is allowed.
	 */
	@Bean
	SupplierClientRegistrationRepository clientRegistrations(OAuth2ClientProperties properties,
			IssuerConnection issuer) {
		Assert.state(properties.getRegistration().size() <= 1,
				"The console has one sign-in, and spring.security.oauth2.client.registration has "
						+ properties.getRegistration().keySet());
		return new SupplierClientRegistrationRepository(
				() -> new InMemoryClientRegistrationRepository(ClientRegistrationLoader.read(properties, issuer)));
	}

	/**
	 * Creates the sign-in service. Fails the startup if no session key is configured.
	 */
	@Bean
	SignIn signIn(SupplierClientRegistrationRepository registrations, IssuerConnection issuer,
			ObjectProvider<Sessions> configured, ObjectProvider<SignOuts> signOuts) {
		Sessions sessions = configured.getIfAvailable(() -> {
			throw Sessions.missingKeyException();
		});
		return new SignIn(registrations, new IssuerUserClient(issuer, sessions), sessions, signOuts.getObject());
	}

}
