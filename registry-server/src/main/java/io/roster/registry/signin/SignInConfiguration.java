package io.roster.registry.signin;

import io.roster.http.access.IssuerConnection;
import io.roster.http.access.Sessions;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.ConditionalOnOAuth2ClientRegistrationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.oidc.authentication.OidcAuthorizationCodeAuthenticationProvider;
import org.springframework.security.oauth2.client.oidc.userinfo.OidcUserService;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.SupplierClientRegistrationRepository;
import org.springframework.security.oauth2.client.userinfo.DefaultOAuth2UserService;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.util.StringUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/**
 * Takes the issuer from Spring Boot's properties {@code spring.security.oauth2.client.*}.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnOAuth2ClientRegistrationProperties
@EnableConfigurationProperties(OAuth2ClientProperties.class)
class SignInConfiguration {

	/**
	 * Asks the issuer when somebody first signs in. Spring Boot does so at the start,
	 * which then fails if the issuer is away.
	 */
	@Bean
	SupplierClientRegistrationRepository clientRegistrations(OAuth2ClientProperties properties,
			IssuerConnection issuer) {
		if (properties.getRegistration().size() > 1) {
			throw new IllegalStateException(
					"The console has one sign-in, and spring.security.oauth2.client.registration " + "has "
							+ properties.getRegistration().keySet());
		}
		return new SupplierClientRegistrationRepository(
				() -> new InMemoryClientRegistrationRepository(IssuerDescription.read(properties, issuer)));
	}

	/**
	 * Spring Security would wait for the issuer without an end. To set its timeouts, it
	 * takes only what Spring is about to remove.
	 */
	@SuppressWarnings("removal")
	private static OidcAuthorizationCodeAuthenticationProvider provider(IssuerConnection issuer, Sessions sessions) {
		RestClientAuthorizationCodeTokenResponseClient tokens = new RestClientAuthorizationCodeTokenResponseClient();
		tokens.setRestClient(RestClient.builder()
			.requestFactory(issuer.requests())
			.configureMessageConverters((converters) -> converters.disableDefaults()
				.addCustomConverter(new FormHttpMessageConverter())
				.addCustomConverter(new OAuth2AccessTokenResponseHttpMessageConverter()))
			.defaultStatusHandler(new OAuth2ErrorResponseErrorHandler())
			.build());
		RestTemplate userInfo = issuer.restTemplate();
		userInfo.setErrorHandler(new OAuth2ErrorResponseErrorHandler());
		DefaultOAuth2UserService attributes = new DefaultOAuth2UserService();
		attributes.setRestOperations(userInfo);
		OidcUserService users = new OidcUserService();
		users.setOauth2UserService(attributes);
		users.setRetrieveUserInfo((request) -> !sessions.hasAllClaims(request.getIdToken().getClaims()) && StringUtils
			.hasText(request.getClientRegistration().getProviderDetails().getUserInfoEndpoint().getUri()));
		OidcAuthorizationCodeAuthenticationProvider provider = new OidcAuthorizationCodeAuthenticationProvider(tokens,
				users);
		provider.setJwtDecoderFactory(new IdTokens(issuer));
		return provider;
	}

	@Bean
	SignIn signIn(SupplierClientRegistrationRepository registrations, IssuerConnection issuer,
			ObjectProvider<Sessions> configured) {
		Sessions sessions = configured.getIfAvailable(() -> {
			throw Sessions.noKey();
		});
		return new SignIn(registrations, provider(issuer, sessions), sessions);
	}

}
