package io.roster.http.access;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import io.roster.http.client.IssuerUnreachableException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class JwtCallersTests {

	private static final Instant now = Instant.parse("2026-11-22T03:00:00Z");

	@Test
	void rolesMayBeInAClaimWithinAnotherOne() {
		assertThat(role("realm_access.roles", Map.of("realm_access", Map.of("roles", List.of("client")))))
			.isEqualTo(Role.CLIENT);
		assertThat(role("https://example.org/roles", Map.of("https://example.org/roles", "viewer")))
			.isEqualTo(Role.VIEWER);
	}

	@Test
	void aMissingOrMalformedClaimGrantsNoRole() {
		assertThat(role("roles", Map.of())).isNull();
		assertThat(role("roles", Map.of("roles", 7))).isNull();
		assertThat(role("roles", Map.of("roles", Map.of("operator", true)))).isNull();
		assertThat(role("roles", Map.of("roles", List.of("Operator", "ROLE_operator", 7)))).isNull();
		assertThat(role("a.b.c", Map.of("a", Map.of("b", "operator")))).isNull();
	}

	@Test
	void ifGroupsHaveRolesOnlyTheyCount() {
		RoleClaims groups = new RoleClaims(new AccessProperties.Jwt("groups",
				new AccessProperties.Groups(List.of(), List.of("Gruppe \u00dc"), List.of("platform team")), List.of()));
		assertThat(groups.find(Map.of("groups", List.of("everybody", "Gruppe \u00dc")))).isEqualTo(Role.CLIENT);
		assertThat(groups.find(Map.of("groups", "platform team"))).isEqualTo(Role.OPERATOR);
		assertThat(groups.find(Map.of("groups", List.of("operator", "machine operator")))).isNull();
		assertThat(groups.explainMissingRole(Map.of("groups", "operator"))).contains("roster.access.jwt.groups");
		assertThat(groups.explainMissingRole(Map.of())).contains("no claim 'groups'");
	}

	@Test
	void theNameOfAGroupIsNeverSplitAndScopesAre() {
		AccessProperties.Groups configured = new AccessProperties.Groups(
				List.of("CN=readers", "OU=Groups", "DC=example", "DC=org", "CN=Doe\\", "John", "O=Example", "guests"),
				List.of("CN=a", "CN=b"), List.of("Administrators", "CN=ops,DC=example"));
		RoleClaims groups = new RoleClaims(new AccessProperties.Jwt("groups", configured, List.of()));
		for (String other : List.of("Printer Administrators", "CN=readers", "DC=example", "John")) {
			assertThat(groups.find(Map.of("groups", other))).as(other).isNull();
		}
		for (String viewer : List.of("CN=readers,OU=Groups,DC=example,DC=org", "CN=Doe\\, John,O=Example", "guests")) {
			assertThat(groups.find(Map.of("groups", viewer))).as(viewer).isEqualTo(Role.VIEWER);
		}
		assertThat(groups.find(Map.of("groups", "CN=b"))).isEqualTo(Role.CLIENT);
		assertThat(groups.find(Map.of("groups", "CN=ops, DC=example"))).isEqualTo(Role.OPERATOR);
		assertThat(role("groups", Map.of("groups", "backup operator"))).isNull();
		assertThat(role("scope", Map.of("scope", "openid operator"))).isEqualTo(Role.OPERATOR);
	}

	@Test
	void aRefusalNamesWhatTheIssuerHasSent() {
		assertThat(roles("groups").explainMissingRole(Map.of("groups", List.of("/platform-team"))))
			.contains("'/platform-team'");
		assertThat(roles("groups").explainMissingRole(Map.of("_claim_names", Map.of("groups", "src1"))))
			.contains("too many groups");
		assertThat(roles("groups").explainMissingRole(Map.of("memberOf", "a"))).contains("'memberOf'");
	}

	@Test
	void anIdTokenIsRejected() {
		for (Map<String, Object> id : List.<Map<String, Object>>of(Map.of("nonce", "n"), Map.of("typ", "ID"),
				Map.of("token_use", "id"))) {
			assertThatExceptionOfType(InvalidBearerTokenException.class).isThrownBy(() -> role("roles", id))
				.withMessageContaining("ID token");
		}
		// Keycloak before version 25 puts the nonce into access tokens, too.
		assertThat(role("roles", Map.of("nonce", "n", "typ", "Bearer", "roles", "client"))).isEqualTo(Role.CLIENT);
	}

	private static @Nullable Role role(String claim, Map<String, Object> claims) {
		Jwt.Builder jwt = Jwt.withTokenValue("t").header("alg", "RS256").subject("tom");
		claims.forEach(jwt::claim);
		return new JwtCallerResolver((token) -> jwt.build(), roles(claim)).resolve("t").role();
	}

	@Test
	@Tag("slow")
	void anIssuerThatDoesNotAnswerIsNotTheCallersFault() {
		TokenIssuer issuer = TokenIssuer.start();
		String token = issuer.token("tom", "viewer");
		String address = issuer.keys();
		issuer.close();
		BearerAuthenticator authenticator = new BearerAuthenticator(new ApiKeys(List.of()),
				new JwtCallerResolver(NimbusJwtDecoder.withJwkSetUri(address).build(), roles("roles")), null);
		assertThatExceptionOfType(IssuerUnreachableException.class)
			.isThrownBy(() -> authenticator.authenticate(new BearerTokenAuthenticationToken(token)));
	}

	@Test
	void aStreamGoesOnUntilItsCredentialsHaveSurelyExpired() {
		assertThat(new Caller("tom", Role.VIEWER, ApplicationGrant.NONE, null, Caller.KEY).isExpired(now)).isFalse();
		assertThat(new Caller("tom", Role.VIEWER, ApplicationGrant.NONE, now.minusSeconds(30), Caller.TOKEN)
			.isExpired(now)).isFalse();
		assertThat(new Caller("tom", Role.VIEWER, ApplicationGrant.NONE, now.minusSeconds(90), Caller.TOKEN)
			.isExpired(now)).isTrue();
	}

	private static RoleClaims roles(String claim) {
		return new RoleClaims(new AccessProperties.Jwt(claim,
				new AccessProperties.Groups(List.of(), List.of(), List.of()), List.of()));
	}

}
