package io.roster.http.access;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.security.oauth2.jose.jws.MacAlgorithm;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwsHeader;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;

/**
 * The sessions of people who have signed in at an issuer. A session is a signed text that
 * the browser sends as its bearer token. Each service that has the same key reads it, and
 * asks neither another service nor the issuer. So a session cannot be ended before its
 * time, but for all together, by another key.
 */
public final class Sessions {

	/** What every session begins with; no API key and no JSON Web Token does. */
	static final String PREFIX = "rs_";

	private static final int SHORTEST_KEY = 32;

	/** Of 32 random hexadecimal digits, about 14 differ. */
	private static final int FEWEST_DIFFERENT = 8;

	private static final Logger log = LoggerFactory.getLogger(Sessions.class);

	private static final String ROLE = "role";

	private final JwtEncoder encoder;

	private final JwtDecoder decoder;

	private final Duration length;

	private final String nameClaim;

	private final RoleClaims roles;

	/** The principals of the API keys. Whoever has the same name has the same rights. */
	private final Set<String> taken;

	private final Clock clock;

	Sessions(AccessProperties properties, Clock clock) {
		SecretKey key = key(properties.session().key());
		this.encoder = NimbusJwtEncoder.withSecretKey(key).build();
		this.decoder = NimbusJwtDecoder.withSecretKey(key).build();
		this.length = properties.session().length();
		this.nameClaim = properties.session().nameClaim();
		this.roles = new RoleClaims(properties.jwt());
		this.taken = properties.apiKeys()
			.stream()
			.map(AccessProperties.ApiKey::principal)
			.filter(Objects::nonNull)
			.collect(Collectors.toUnmodifiableSet());
		this.clock = clock;
	}

	private static SecretKey key(@Nullable String text) {
		if (text == null || text.length() < SHORTEST_KEY) {
			throw new AccessConfigurationException(
					"roster.access.session.key has fewer than " + SHORTEST_KEY + " characters.",
					"Make one with: openssl rand -hex 32. Set the same in registry-server and lock-service.");
		}
		if (text.chars().distinct().count() < FEWEST_DIFFERENT) {
			// Earlier releases have started with such a key.
			log.warn(
					"roster.access.session.key can be guessed, and with it everybody is an operator. Make one with: openssl rand -hex 32");
		}
		return new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), "HmacSHA256");
	}

	/**
	 * Why a service does not start that lets people sign in, and has no key.
	 * @return the exception, to be thrown
	 */
	public static RuntimeException noKey() {
		return new AccessConfigurationException(
				"spring.security.oauth2.client lets people sign in, and roster.access.session.key is not set.",
				"Make a key with: openssl rand -hex 32. Set the same in registry-server and lock-service.");
	}

	/**
	 * Whether the issuer need not be asked for more.
	 * @param claims those of an ID token
	 * @return whether they have the name and the roles
	 */
	public boolean hasAllClaims(Map<String, Object> claims) {
		return claims.containsKey(this.nameClaim) && this.roles.hasClaim(claims);
	}

	/**
	 * Who has signed in.
	 * @param claims what the issuer says of him
	 * @return who he is, until his session ends
	 * @throws IllegalArgumentException if the issuer does not name him, or gives him no
	 * role
	 */
	public Caller caller(Map<String, Object> claims) {
		Object name = claims.getOrDefault(this.nameClaim, claims.getOrDefault("email", claims.get("sub")));
		if (!(name instanceof String text) || !Caller.isName(text)) {
			throw new IllegalArgumentException("The claim '" + this.nameClaim + "' does not name anybody");
		}
		if (this.taken.contains(text)) {
			throw new IllegalArgumentException("An API key has the principal '" + text
					+ "'. Rename it, or choose another claim by roster.access.session.name-claim");
		}
		Role role = this.roles.find(claims);
		if (role == null) {
			throw new IllegalArgumentException("'" + text + "' has no role here: " + this.roles.explain(claims));
		}
		return new Caller(text, role, this.clock.instant().plus(this.length));
	}

	/**
	 * Begins a session.
	 * @param caller somebody with a role and an end
	 * @return his bearer token
	 */
	public String begin(Caller caller) {
		Role role = caller.role();
		Instant end = caller.expiresAt();
		if (role == null || end == null) {
			throw new IllegalArgumentException("a session needs a role and an end");
		}
		JwtClaimsSet claims = JwtClaimsSet.builder()
			.subject(caller.name())
			.claim(ROLE, role.text())
			.expiresAt(end)
			.build();
		return PREFIX
				+ this.encoder.encode(JwtEncoderParameters.from(JwsHeader.with(MacAlgorithm.HS256).build(), claims))
					.getTokenValue();
	}

	/**
	 * Reads a session.
	 * @throws InvalidBearerTokenException if it has ended, or was not begun with this key
	 */
	Caller read(String session) {
		try {
			Jwt jwt = this.decoder.decode(session.substring(PREFIX.length()));
			String name = Objects.requireNonNullElse(jwt.getSubject(), "");
			String role = Objects.requireNonNullElse(jwt.getClaimAsString(ROLE), "");
			return new Caller(name, Role.find(role).orElse(null), jwt.getExpiresAt());
		}
		catch (JwtException ex) {
			throw new InvalidBearerTokenException("The session has ended, or is not one of this service", ex);
		}
	}

}
