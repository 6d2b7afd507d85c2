package io.roster.http.access;

import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.web.authentication.preauth.PreAuthenticatedAuthenticationToken;

/**
 * The authenticated sender of a request.
 *
 * @param name the principal: the configured name for an API key, the {@code sub} claim
 * for a JSON Web Token, or {@link #ANONYMOUS} if the service requires no credentials
 * @param role the role, or {@code null} for a token without a role, which can only call
 * endpoints that are open to everyone
 * @param grant the applications that the caller may configure in addition to its role
 * @param expiresAt the expiry of the credentials, or {@code null} if they never expire. A
 * request that was accepted earlier may complete after this time
 * @param type the type of the credentials, or {@code null} for {@link #ANONYMOUS}.
 * Callers of different types are different principals, even if they have the same name
 * @param signedOut a non-blocking check of whether the user has signed out in the
 * meantime
 */
public record Caller(String name, @Nullable Role role, ApplicationGrant grant, @Nullable Instant expiresAt,
		@Nullable String type, BooleanSupplier signedOut) implements Principal {

	/**
	 * The credential type of an API key. This type and the two below are stored in
	 * znodes.
	 */
	static final String KEY = "key";

	static final String TOKEN = "token";

	static final String PERSON = "person";

	/**
	 * The name of every caller of a service that requires no credentials. No
	 * authenticated caller can have this name.
	 */
	public static final String ANONYMOUS = "anonymous";

	/**
	 * The tolerated clock skew, the same as in Spring Security's
	 * {@code JwtTimestampValidator}.
	 */
	private static final Duration CLOCK_SKEW = Duration.ofSeconds(60);

	private static final int MAX_NAME_CHARS = 256;

	/**
	 * Creates a caller that can never be signed out.
	 */
	Caller(String name, @Nullable Role role, ApplicationGrant grant, @Nullable Instant expiresAt,
			@Nullable String type) {
		this(name, role, grant, expiresAt, type, () -> false);
	}

	/**
	 * Returns the caller of a request.
	 * @param request the request
	 * @return the caller, or empty if the service uses credentials and the request has
	 * none
	 */
	public static Optional<Caller> of(HttpServletRequest request) {
		return Optional.ofNullable(fromAuthentication(request.getUserPrincipal()));
	}

	/**
	 * Extracts the caller from a Spring Security {@link Authentication}. Returns
	 * {@code null} if the principal does not contain one.
	 */
	static @Nullable Caller fromAuthentication(@Nullable Principal user) {
		if (user instanceof Authentication authentication && authentication.getPrincipal() instanceof Caller caller) {
			return caller;
		}
		return null;
	}

	/**
	 * Wraps this caller in an {@link Authentication} with the authorities of its role.
	 * The credentials are not retained.
	 */
	Authentication toAuthentication() {
		List<GrantedAuthority> authorities = (this.role != null) ? this.role.authorities() : List.of();
		return new PreAuthenticatedAuthenticationToken(this, "", authorities);
	}

	/**
	 * Returns whether the credentials have expired or the user has signed out. Streams
	 * and long-lived connections check this periodically.
	 * @param now the time to check against
	 * @return {@code true} if a new request would be rejected. An expiry within the
	 * tolerated clock skew does not count
	 */
	public boolean isExpired(Instant now) {
		boolean pastExpiry = this.expiresAt != null && now.isAfter(this.expiresAt.plus(CLOCK_SKEW));
		return pastExpiry || this.signedOut.getAsBoolean();
	}

	/**
	 * Returns whether this caller may change the values of an application, and read its
	 * secrets.
	 * @param application its name, with or without a profile
	 * @return {@code true} for an operator, and if the grant includes the application
	 */
	public boolean mayConfigure(String application) {
		return this.role == Role.OPERATOR || this.grant.includes(application);
	}

	/**
	 * Returns the principal that owns the resources that this caller creates.
	 * @return the name, or empty for the anonymous caller, whose resources have no owner
	 */
	public Optional<String> principal() {
		if (this.name.equals(ANONYMOUS)) {
			return Optional.empty();
		}
		return Optional.of(this.name);
	}

	/**
	 * Returns the caller of an open service, which has the operator role.
	 */
	static Caller anonymous() {
		return new Caller(ANONYMOUS, Role.OPERATOR, ApplicationGrant.NONE, null, null);
	}

	/**
	 * Returns whether a name is valid for an authenticated caller. Names are written to
	 * znodes and logs, and must not be blank, be too long, equal {@link #ANONYMOUS} or
	 * contain control characters.
	 */
	static boolean isValidName(@Nullable String name) {
		return name != null && !name.isBlank() && name.length() <= MAX_NAME_CHARS && !name.equals(ANONYMOUS)
				&& name.chars().noneMatch(Character::isISOControl);
	}

	@Override
	public String getName() {
		return this.name;
	}

}
