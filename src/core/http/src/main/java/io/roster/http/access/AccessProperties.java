package io.roster.http.access;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Who may call this service, and how large a request may be. The issuer of JSON Web
 * Tokens is configured with Spring Boot's own properties
 * {@code spring.security.oauth2.resourceserver.jwt.*}.
 *
 * @param apiKeys the API keys. Each has a principal, a role (viewer, client or operator)
 * and a hash (the SHA-256 of the key). A principal may have several keys, so that a key
 * can be replaced without an interruption
 * @param jwt how JSON Web Tokens are read
 * @param session the sessions of people who sign in to the console at an issuer
 * @param maxBodySize the maximum size of a request body. A larger request is rejected
 * with status 413. registry-server accepts 2MB by default
 * @param allowedHosts further host names that the header Host may contain while no
 * credentials are configured. localhost and the addresses of this machine are always
 * accepted
 * @param plainPort a further port without TLS, while callers change to HTTPS. It needs
 * server.ssl. Remove it when all callers use server.port
 * @param issuerSslBundle the SSL bundle that trusts the issuer of tokens and of the
 * sign-in
 */
@ConfigurationProperties("roster.access")
record AccessProperties(@DefaultValue List<ApiKey> apiKeys, @DefaultValue Jwt jwt, @DefaultValue Session session,
		@DefaultValue("64KB") DataSize maxBodySize, @DefaultValue List<String> allowedHosts,
		@Nullable Integer plainPort, @Nullable String issuerSslBundle) {

	/**
	 * One API key. {@link ApiKeys} reports all missing parts at once.
	 *
	 * @param principal the name of the caller that uses the key
	 * @param role the role of the caller: viewer, client or operator
	 * @param hash the SHA-256 of the whole key, including its prefix rk_, as 64
	 * lower-case hexadecimal digits
	 */
	record ApiKey(@Nullable String principal, @Nullable String role, @Nullable String hash) {
	}

	/**
	 * How JSON Web Tokens are read.
	 *
	 * @param rolesClaim the claim that contains the roles, as a list or as a text with
	 * spaces. A group is never split. Write a nested claim with dots: realm_access.roles.
	 * The highest role counts. Unknown roles are ignored
	 * @param groups which values of this claim count as a role, in place of the names of
	 * the roles
	 */
	record Jwt(@DefaultValue("roles") String rolesClaim, @DefaultValue Groups groups) {
	}

	/**
	 * The groups that have a role.
	 *
	 * @param viewer the groups with the role viewer
	 * @param client the groups with the role client
	 * @param operator the groups with the role operator
	 */
	record Groups(@DefaultValue List<String> viewer, @DefaultValue List<String> client,
			@DefaultValue List<String> operator) {

		List<String> of(Role role) {
			return switch (role) {
				case VIEWER -> this.viewer;
				case CLIENT -> this.client;
				case OPERATOR -> this.operator;
			};
		}

	}

	/**
	 * The sessions of people who sign in.
	 *
	 * @param key a secret of at least 32 characters, which signs the sessions. Set the
	 * same in registry-server and lock-service
	 * @param length the time after which a session ends
	 * @param nameClaim the claim that becomes the principal. If it is missing, email or
	 * sub does
	 */
	record Session(@Nullable String key, @DefaultValue("8h") Duration length,
			@DefaultValue("preferred_username") String nameClaim) {
	}

}
