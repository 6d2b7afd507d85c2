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
 * Who makes a request.
 *
 * @param name the principal: of an API key what its configuration says, of a JSON Web
 * Token its {@code sub}, and {@link #ANONYMOUS} where nobody is asked for credentials
 * @param role the role; {@code null} for a token that names none, with which nothing but
 * what is open to everybody may be called
 * @param expiresAt when the credentials expire; {@code null} if they do not. A request
 * that was accepted before may be answered after it
 * @param type the type of the credentials. Callers of two types are two principals, even
 * if they have the same name. {@code null} for {@link #ANONYMOUS}
 * @param signedOut whether the person has signed out since; does not block
 */
public record Caller(String name, @Nullable Role role, @Nullable Instant expiresAt, @Nullable String type,
		BooleanSupplier signedOut) implements Principal {

	/** The types of credentials. They stand in znodes. */
	static final String KEY = "key";

	static final String TOKEN = "token";

	static final String PERSON = "person";

	/**
	 * The name of everybody where nobody is asked for credentials; no one else has it.
	 */
	public static final String ANONYMOUS = "anonymous";

	/** Spring Security's, of JwtTimestampValidator. */
	private static final Duration CLOCK_SKEW = Duration.ofSeconds(60);

	private static final int MAX_NAME_CHARS = 256;

	Caller(String name, @Nullable Role role, @Nullable Instant expiresAt, @Nullable String type) {
		this(name, role, expiresAt, type, () -> false);
	}

	/**
	 * Who makes a request.
	 * @param request the request
	 * @return its caller; empty if it came without credentials to a service that has some
	 */
	public static Optional<Caller> of(HttpServletRequest request) {
		return Optional.ofNullable(in(request.getUserPrincipal()));
	}

	/** The caller in an authentication of Spring Security, if it has one. */
	static @Nullable Caller in(@Nullable Principal user) {
		return (user instanceof Authentication known && known.getPrincipal() instanceof Caller caller) ? caller : null;
	}

	/** This caller for Spring Security. The credentials themselves are not kept. */
	Authentication toAuthentication() {
		List<GrantedAuthority> authorities = (this.role != null) ? this.role.authorities() : List.of();
		return new PreAuthenticatedAuthenticationToken(this, "", authorities);
	}

	/**
	 * Whether a request with these credentials would be refused, because they have
	 * expired or the person has signed out. Streams and connections ask again and again.
	 * @param now the time
	 * @return also {@code false} for the time that clocks may differ by
	 */
	public boolean isExpired(Instant now) {
		return (this.expiresAt != null && now.isAfter(this.expiresAt.plus(CLOCK_SKEW)))
				|| this.signedOut.getAsBoolean();
	}

	/**
	 * Whose the things are that this caller makes.
	 * @return the principal; empty where nobody is asked for credentials, so that they
	 * are anyone's
	 */
	public Optional<String> principal() {
		return Optional.of(this.name).filter((known) -> !known.equals(ANONYMOUS));
	}

	static Caller anonymous() {
		return new Caller(ANONYMOUS, Role.OPERATOR, null, null);
	}

	/**
	 * Whether somebody who has shown credentials may have a name. It is written to znodes
	 * and to logs.
	 */
	static boolean isName(@Nullable String name) {
		return name != null && !name.isBlank() && name.length() <= MAX_NAME_CHARS && !name.equals(ANONYMOUS)
				&& name.chars().noneMatch(Character::isISOControl);
	}

	@Override
	public String getName() {
		return this.name;
	}

}
