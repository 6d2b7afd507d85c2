package io.roster.http.access;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for access control and request size. The issuer of JSON Web
 * Tokens is configured with Spring Boot's own properties
 * {@code spring.security.oauth2.resourceserver.jwt.*}.
 *
 * @param apiKeys the API keys. Each has a principal, a role (viewer, client or operator)
 * and a hash (the SHA-256 of the key). It can also have applications, which it may
 * configure. A principal may have several keys, so that a key can be replaced without an
 * interruption
 * @param jwt how JSON Web Tokens are read
 * @param session the sessions of people who sign in to the console at an issuer
 * @param maxBodySize the maximum size of a request body. A larger request is rejected
 * with status 413. registry-server accepts 2MB by default
 * @param allowedHosts additional host names that the Host header may contain while no
 * credentials are configured. localhost and the addresses of this machine are always
 * accepted
 * @param plainPort an additional port without TLS, for use while callers migrate to
 * HTTPS. Requires server.ssl. Remove it when all callers use server.port
 * @param issuerSslBundle the SSL bundle for connections to the issuer, both for token
 * validation and for the sign-in
 */
@ConfigurationProperties("roster.access")
record AccessProperties(@DefaultValue List<ApiKey> apiKeys, @DefaultValue Jwt jwt, @DefaultValue Session session,
		@DefaultValue("64KB") DataSize maxBodySize, @DefaultValue List<String> allowedHosts,
		@Nullable Integer plainPort, @Nullable String issuerSslBundle) {

	/**
	 * An API key. The components are nullable because {@link ApiKeys} validates them.
	 *
	 * @param principal the name of the caller that uses the key
	 * @param role the role of the caller: viewer, client or operator
	 * @param hash the SHA-256 of the whole key, including its prefix rk_, as 64
	 * lower-case hexadecimal digits
	 * @param applications the applications that the key may configure, with all their
	 * profiles, and whose scheduled tasks it may run, pause and stop. A name may end with
	 * *
	 */
	record ApiKey(@Nullable String principal, @Nullable String role, @Nullable String hash,
			@DefaultValue List<String> applications) {
	}

	/**
	 * Settings for reading the role from a JSON Web Token.
	 *
	 * @param rolesClaim the claim that contains the roles, as a list or as a
	 * space-separated string. A group name is never split. Write a nested claim with
	 * dots: realm_access.roles. The highest role applies. Unknown roles are ignored
	 * @param groups the values of this claim that grant each role, in place of the role
	 * names
	 * @param grants the groups that may configure some applications. Each entry has a
	 * group (a value of the roles claim) and applications. Its members also need a role
	 */
	record Jwt(@DefaultValue("roles") String rolesClaim, @DefaultValue Groups groups,
			@DefaultValue List<Grant> grants) {
	}

	/**
	 * The applications that the members of a group may configure.
	 *
	 * @param group a value of the roles claim
	 * @param applications the applications, with all their profiles. A name may end with
	 * *
	 */
	record Grant(@Nullable String group, @DefaultValue List<String> applications) {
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

		/**
		 * Returns the groups that are configured for exactly the given role.
		 */
		List<String> of(Role role) {
			return switch (role) {
				case VIEWER -> this.viewer;
				case CLIENT -> this.client;
				case OPERATOR -> this.operator;
			};
		}

	}

	/**
	 * Settings for the sessions of signed-in users.
	 *
	 * @param key a secret of at least 32 characters, which signs the sessions. Use the
	 * same value in registry-server and lock-service
	 * @param length the time after which a session ends
	 * @param nameClaim the claim that becomes the principal. If the claim is missing,
	 * email or sub is used
	 * @param keepUnreportedRole whether a session keeps its role if a refresh returns no
	 * ID token, and the user info has no roles claim. A removed role then lasts until the
	 * session ends
	 */
	record Session(@Nullable String key, @DefaultValue("8h") Duration length,
			@DefaultValue("preferred_username") String nameClaim, @DefaultValue("false") boolean keepUnreportedRole) {
	}

}
