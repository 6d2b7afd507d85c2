package io.roster.http.access;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;

/**
 * The sessions of people who have signed in at an issuer. The browser sends a signed
 * token of its session. Each service that has the same key reads it, and asks neither
 * another service nor the issuer. The token expires within minutes, and the browser gets
 * the next one only if the issuer still knows the person.
 */
public final class Sessions {

	/** With the tolerance for clocks, a disabled person loses access in five minutes. */
	public static final Duration TOKEN_LIFE = Duration.ofMinutes(4);

	/** Of 32 random hexadecimal digits, about 14 differ. */
	private static final int FEWEST_DIFFERENT = 8;

	private final SessionTokens tokens;

	private final AccessProperties.Session settings;

	private final RoleClaims roles;

	private final Predicate<String> signedOut;

	private final Clock clock;

	/**
	 * Knows the key and the roles.
	 * @param signedOut whether the session with an id was ended
	 */
	Sessions(AccessProperties properties, Predicate<String> signedOut, Clock clock) {
		this.settings = properties.session();
		this.tokens = new SessionTokens(this.settings.key());
		this.roles = new RoleClaims(properties.jwt());
		this.signedOut = signedOut;
		this.clock = clock;
	}

	/**
	 * Whether a session key is too weak.
	 * @param key the value of {@code roster.access.session.key}
	 * @return {@code true} if few of its characters differ
	 */
	public static boolean isGuessable(String key) {
		return key.chars().distinct().count() < FEWEST_DIFFERENT;
	}

	/**
	 * Why a service does not start that lets people sign in, and has no key.
	 * @return the exception, to be thrown
	 */
	public static RuntimeException noKey() {
		return new FailureAnalyzedException(
				"spring.security.oauth2.client lets people sign in, and roster.access.session.key is not set.",
				"Make a key with: openssl rand -hex 32. Set the same in registry-server and lock-service.");
	}

	/**
	 * Whether the issuer need not be asked for more.
	 * @param claims those of an ID token
	 * @return whether they have the name and the roles
	 */
	public boolean hasAllClaims(Map<String, Object> claims) {
		return claims.containsKey(this.settings.nameClaim()) && this.roles.hasClaim(claims);
	}

	/**
	 * Begins a session.
	 * @param claims what the issuer says of the person
	 * @return the session
	 * @throws IllegalArgumentException if the claims have no name, or no role
	 */
	public Session begin(Map<String, Object> claims) {
		String nameClaim = this.settings.nameClaim();
		Object name = claims.getOrDefault(nameClaim, claims.getOrDefault("email", claims.get("sub")));
		if (!(name instanceof String text) || !Caller.isName(text)) {
			throw new IllegalArgumentException("The claim '" + nameClaim + "' does not name anybody");
		}
		String id = Session.id(this.clock.instant().plus(this.settings.length()), UUID.randomUUID());
		return new Session(id, text, role(text, claims));
	}

	/**
	 * Follows a change of the person's groups.
	 * @param session the session
	 * @param claims what the issuer says now
	 * @return the session with today's role
	 * @throws IllegalArgumentException if the claims have no role
	 */
	public Session update(Session session, Map<String, Object> claims) {
		return new Session(session.id(), session.name(), role(session.name(), claims));
	}

	private Role role(String name, Map<String, Object> claims) {
		Role role = this.roles.find(claims);
		if (role == null) {
			throw new IllegalArgumentException("'" + name + "' has no role here: " + this.roles.explain(claims));
		}
		return role;
	}

	/**
	 * Makes the bearer token for the next minutes, and what gets the token after it.
	 * @param session the session
	 * @param issuerData what is needed to ask the issuer again; the browser cannot read
	 * it. With {@code null}, the token lasts as long as the session
	 * @return both
	 */
	public Tokens tokens(Session session, @Nullable Map<String, String> issuerData) {
		Instant soon = this.clock.instant().plus(TOKEN_LIFE);
		if (issuerData == null || !soon.isBefore(session.end())) {
			return new Tokens(this.tokens.sign(session, session.end()), null);
		}
		return new Tokens(this.tokens.sign(session, soon), this.tokens.seal(new Renewal(session, issuerData)));
	}

	/**
	 * Reads what the browser sends for the next token.
	 * @param renewal from {@link Tokens#renewal()}
	 * @return its content
	 * @throws IllegalArgumentException if the session has ended, or has another key
	 */
	public Renewal open(String renewal) {
		Renewal opened = this.tokens.open(renewal);
		if (opened == null || !this.clock.instant().isBefore(opened.session().end())
				|| this.signedOut.test(opened.session().id())) {
			throw new IllegalArgumentException("The session has ended");
		}
		return opened;
	}

	/**
	 * Finds the session of a token, also of one that has expired.
	 * @param token a bearer token
	 * @return the session; {@code null} if the token was not made with this key
	 */
	public @Nullable Session find(String token) {
		SessionTokens.Signed signed = this.tokens.verify(token);
		return (signed != null) ? signed.session() : null;
	}

	/**
	 * Reads a bearer token.
	 * @throws InvalidBearerTokenException if it has ended, or was not made with this key
	 */
	Caller read(String token) {
		SessionTokens.Signed signed = this.tokens.verify(token);
		if (signed != null) {
			Session session = signed.session();
			Caller caller = new Caller(session.name(), session.role(), signed.expiresAt(), Caller.PERSON,
					() -> this.signedOut.test(session.id()));
			if (!caller.isExpired(this.clock.instant())) {
				return caller;
			}
		}
		throw new InvalidBearerTokenException("The session has ended, or is not one of this service");
	}

	/**
	 * What the browser keeps.
	 *
	 * @param token the bearer token
	 * @param renewal gets the next token; {@code null} if there will be none
	 */
	public record Tokens(String token, @Nullable String renewal) {
	}

	/**
	 * What gets the next token.
	 *
	 * @param session the session
	 * @param issuerData as it was given to {@link #tokens}
	 */
	public record Renewal(Session session, Map<String, String> issuerData) {
	}

}
