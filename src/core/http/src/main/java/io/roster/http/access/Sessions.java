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
 * Creates and validates the sessions of users who have signed in at an issuer.
 * <p>
 * The browser sends a signed session token, which every service with the same key can
 * validate without calling another service or the issuer. The token expires within
 * minutes, and is renewed only if the issuer still accepts the user.
 */
public final class Sessions {

	/**
	 * The lifetime of a renewable token. Including the tolerated clock skew, a disabled
	 * user loses access within five minutes.
	 */
	public static final Duration TOKEN_LIFE = Duration.ofMinutes(4);

	private final SessionTokens tokens;

	private final AccessProperties.Session settings;

	private final RoleClaims roles;

	private final Predicate<String> signedOut;

	private final Clock clock;

	/**
	 * Creates an instance with the configured session key and role mapping.
	 * @param signedOut tests whether the session with a given id has been signed out
	 * @throws FailureAnalyzedException if the key is missing, short or guessable
	 */
	Sessions(AccessProperties properties, Predicate<String> signedOut, Clock clock) {
		this.settings = properties.session();
		this.tokens = new SessionTokens(this.settings.key());
		this.roles = new RoleClaims(properties.jwt());
		this.signedOut = signedOut;
		this.clock = clock;
	}

	/**
	 * Creates the startup failure for a service that has sign-in configured but no
	 * session key.
	 * @return the exception to throw
	 */
	public static RuntimeException missingKeyException() {
		return new FailureAnalyzedException(
				"spring.security.oauth2.client lets people sign in, and roster.access.session.key is not set.",
				"Make a key with: openssl rand -hex 32. Set the same in registry-server and lock-service.");
	}

	/**
	 * Returns whether the claims are sufficient for a session, so that no user info
	 * request to the issuer is needed.
	 * @param claims the claims of an ID token
	 * @return {@code true} if both the name claim and the roles claim are present
	 */
	public boolean hasAllClaims(Map<String, Object> claims) {
		return claims.containsKey(this.settings.nameClaim()) && this.roles.hasRolesClaim(claims);
	}

	/**
	 * Creates a session of the configured length, without storing it. The name comes from
	 * the configured claim, falling back to {@code email} and then {@code sub}.
	 * @param claims the user's claims from the issuer
	 * @return the new session
	 * @throws IllegalArgumentException if the claims contain no valid name or grant no
	 * role
	 */
	public Session begin(Map<String, Object> claims) {
		String nameClaim = this.settings.nameClaim();
		Object name = claims.getOrDefault(nameClaim, claims.getOrDefault("email", claims.get("sub")));
		if (!(name instanceof String text) || !Caller.isValidName(text)) {
			throw new IllegalArgumentException("The claim '" + nameClaim + "' does not name anybody");
		}
		String id = Session.createId(this.clock.instant().plus(this.settings.length()), UUID.randomUUID());
		return new Session(id, text, requireRole(text, claims), this.roles.findGrant(claims));
	}

	/**
	 * Updates the role and the grant of a session, since the user's groups may have
	 * changed.
	 * @param session the session
	 * @param claims the user's current claims from the issuer
	 * @return a copy of the session with the current role
	 * @throws IllegalArgumentException if the claims grant no role
	 */
	public Session updateRole(Session session, Map<String, Object> claims) {
		return new Session(session.id(), session.name(), requireRole(session.name(), claims),
				this.roles.findGrant(claims));
	}

	/**
	 * Updates the role of a session after a refresh that returned no ID token.
	 * @param session the session
	 * @param userInfo the claims from the user info endpoint, or an empty map if the
	 * issuer has no such endpoint
	 * @return the session with the reported role. Without a roles claim, the role stays
	 * if {@code roster.access.session.keep-unreported-role} is set
	 * @throws IllegalArgumentException if the session is left without a role
	 */
	public Session updateRoleFromUserInfo(Session session, Map<String, Object> userInfo) {
		if (this.roles.hasRolesClaim(userInfo)) {
			return updateRole(session, userInfo);
		}
		if (this.settings.keepUnreportedRole()) {
			return session;
		}
		throw new IllegalArgumentException("'" + session.name() + "' has no role after a refresh without an ID token: "
				+ this.roles.explainMissingRole(userInfo) + ". If its user info never reports roles, "
				+ "roster.access.session.keep-unreported-role=true keeps the role of the sign-in");
	}

	/**
	 * Returns whether a sign-in must read the user info.
	 * @param idTokenClaims the claims of the ID token
	 * @return {@code true} if a claim is missing, or if the session must know whether the
	 * user info reports roles
	 */
	public boolean needsUserInfo(Map<String, Object> idTokenClaims) {
		return this.settings.keepUnreportedRole() || !hasAllClaims(idTokenClaims);
	}

	/**
	 * Returns whether the given claims include the roles claim.
	 * @param claims the claims of a token, or the user info
	 * @return {@code true} even if the claim names no role
	 */
	public boolean hasRolesClaim(Map<String, Object> claims) {
		return this.roles.hasRolesClaim(claims);
	}

	private Role requireRole(String name, Map<String, Object> claims) {
		Role role = this.roles.find(claims);
		if (role == null) {
			throw new IllegalArgumentException(
					"'" + name + "' has no role here: " + this.roles.explainMissingRole(claims));
		}
		return role;
	}

	/**
	 * Issues a short-lived bearer token and a renewal token. If the session cannot be
	 * renewed or ends within {@link #TOKEN_LIFE}, issues only a bearer token that lasts
	 * until the end of the session.
	 * @param session the session
	 * @param issuerData the data needed to query the issuer again, which the browser
	 * cannot read, or {@code null} if the session cannot be renewed
	 * @return the tokens
	 */
	public Tokens issueTokens(Session session, @Nullable Map<String, String> issuerData) {
		Instant tokenExpiry = this.clock.instant().plus(TOKEN_LIFE);
		if (issuerData == null || !tokenExpiry.isBefore(session.end())) {
			return new Tokens(this.tokens.sign(session, session.end()), null);
		}
		return new Tokens(this.tokens.sign(session, tokenExpiry),
				this.tokens.encryptRenewal(new Renewal(session, issuerData)));
	}

	/**
	 * Decrypts and validates a renewal token.
	 * @param renewal the value of {@link Tokens#renewal()}
	 * @return the content of the token
	 * @throws IllegalArgumentException if the session has expired or been signed out, or
	 * the token was not issued with this key
	 */
	public Renewal readRenewal(String renewal) {
		Renewal opened = this.tokens.decryptRenewal(renewal);
		if (opened == null || hasEnded(opened.session())) {
			throw new IllegalArgumentException("The session has ended");
		}
		return opened;
	}

	private boolean hasEnded(Session session) {
		return !this.clock.instant().isBefore(session.end()) || this.signedOut.test(session.id());
	}

	/**
	 * Returns the session of a bearer token, even if the token has expired or the user
	 * has signed out.
	 * @param token a bearer token
	 * @return the session, or {@code null} if the token was not signed with this key or
	 * lacks a required claim
	 */
	public @Nullable Session find(String token) {
		SessionTokens.VerifiedToken signed = this.tokens.verify(token);
		return (signed != null) ? signed.session() : null;
	}

	/**
	 * Validates a bearer token and returns its caller, which can also detect a later
	 * sign-out.
	 * @throws InvalidBearerTokenException if the token has expired by more than the
	 * tolerated clock skew or was not signed with this key, or the user has signed out
	 */
	Caller authenticate(String token) {
		SessionTokens.VerifiedToken signed = this.tokens.verify(token);
		if (signed != null) {
			Session session = signed.session();
			Caller caller = new Caller(session.name(), session.role(), session.grant(), signed.expiresAt(),
					Caller.PERSON, () -> this.signedOut.test(session.id()));
			if (!caller.isExpired(this.clock.instant())) {
				return caller;
			}
		}
		throw new InvalidBearerTokenException("The session has ended, or is not one of this service");
	}

	/**
	 * The tokens that the browser stores.
	 *
	 * @param token the bearer token
	 * @param renewal the token that obtains the next bearer token, or {@code null} if
	 * there will be none
	 */
	public record Tokens(String token, @Nullable String renewal) {
	}

	/**
	 * The content of a renewal token.
	 *
	 * @param session the session
	 * @param issuerData the data that was passed to
	 * {@link Sessions#issueTokens(Session, Map)}
	 */
	public record Renewal(Session session, Map<String, String> issuerData) {
	}

}
