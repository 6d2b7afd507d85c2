package io.roster.registry.access.signin;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.roster.http.client.IssuerConnection;

import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientPropertiesMapper;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrations;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import org.springframework.security.oauth2.core.oidc.OidcScopes;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/**
 * Builds the {@link ClientRegistration} from the issuer's OpenID Connect metadata and
 * Spring Boot's client properties.
 */
final class ClientRegistrationLoader {

	private static final Set<String> SCOPES = Set.of(OidcScopes.OPENID, OidcScopes.PROFILE, OidcScopes.EMAIL);

	private ClientRegistrationLoader() {
	}

	/**
	 * Returns the first configured client registration, with the scopes {@code openid},
	 * {@code profile} and {@code email} added. If the provider has an issuer URI, blocks
	 * while the issuer's metadata is fetched, with the issuer's SSL bundle if there is
	 * one, and otherwise by Spring Boot.
	 * @throws IllegalStateException or {@link IllegalArgumentException} if the issuer
	 * provides no valid metadata
	 */
	static ClientRegistration read(OAuth2ClientProperties properties, IssuerConnection issuer) {
		String id = properties.getRegistration().keySet().iterator().next();
		OAuth2ClientProperties.Registration client = Objects.requireNonNull(properties.getRegistration().get(id));
		OAuth2ClientProperties.Provider provider = properties.getProvider()
			.get(Objects.requireNonNullElse(client.getProvider(), id));
		ClientRegistration registration;
		if (issuer.hasBundle() && provider != null && provider.getIssuerUri() != null) {
			// Spring Boot would fetch the metadata with the JVM's certificates only.
			ClientRegistration.Builder builder = fetchMetadata(provider.getIssuerUri(), issuer).registrationId(id);
			registration = applyProperties(builder, client, provider);
		}
		else {
			registration = Objects
				.requireNonNull(new OAuth2ClientPropertiesMapper(properties).asClientRegistrations().get(id));
		}
		Set<String> scopes = new LinkedHashSet<>(SCOPES);
		scopes.addAll(Objects.requireNonNullElse(registration.getScopes(), Set.of()));
		return ClientRegistration.withClientRegistration(registration).scope(scopes).build();
	}

	private static ClientRegistration.Builder fetchMetadata(String uri, IssuerConnection issuer) {
		Map<String, Object> description;
		try {
			description = RestClient.builder()
				.requestFactory(issuer.requestFactory())
				.build()
				.get()
				.uri(uri.replaceFirst("/$", "") + "/.well-known/openid-configuration")
				.retrieve()
				.body(new ParameterizedTypeReference<Map<String, Object>>() {
				});
		}
		catch (RestClientException ex) {
			throw new IllegalStateException(ex);
		}
		if (description == null || !uri.equals(description.get("issuer"))) {
			throw new IllegalStateException("It names another issuer than " + uri);
		}
		return ClientRegistrations.fromOidcConfiguration(description);
	}

	private static ClientRegistration applyProperties(ClientRegistration.Builder builder,
			OAuth2ClientProperties.Registration client, OAuth2ClientProperties.Provider provider) {
		PropertyMapper map = PropertyMapper.get();
		map.from(client::getClientId).to(builder::clientId);
		map.from(client::getClientSecret).to(builder::clientSecret);
		map.from(client::getClientAuthenticationMethod)
			.as(ClientAuthenticationMethod::new)
			.to(builder::clientAuthenticationMethod);
		map.from(client::getClientName).to(builder::clientName);
		map.from(client::getScope).to(builder::scope);
		map.from(provider::getAuthorizationUri).to(builder::authorizationUri);
		map.from(provider::getTokenUri).to(builder::tokenUri);
		map.from(provider::getUserInfoUri).to(builder::userInfoUri);
		map.from(provider::getJwkSetUri).to(builder::jwkSetUri);
		return builder.build();
	}

}
