package io.roster.http.access;

import java.util.Objects;
import java.util.stream.Collectors;

import io.roster.http.client.IssuerDiscovery;
import io.roster.http.client.IssuerUnreachableException;

import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;

/**
 * Resolves a JSON Web Token to its {@link Caller}. The decoder validates the signature,
 * timestamps, issuer and audience.
 */
final class JwtCallerResolver {

	private final JwtDecoder decoder;

	private final RoleClaims roles;

	private final IssuerDiscovery discovery = new IssuerDiscovery(System::nanoTime);

	JwtCallerResolver(JwtDecoder decoder, RoleClaims roles) {
		this.decoder = decoder;
		this.roles = roles;
	}

	/**
	 * Validates a token and returns its caller. Blocks while the issuer's keys are
	 * fetched, which happens on first use and for a token with an unknown key.
	 * @param token the encoded token
	 * @return the caller, with the token's subject and expiry and the highest role that
	 * its claims grant, if any
	 * @throws InvalidBearerTokenException if the token is invalid, has no valid subject,
	 * is bound to a key, or is an ID token
	 * @throws IssuerUnreachableException if the issuer's keys cannot be fetched
	 */
	Caller resolve(String token) {
		Jwt jwt = decode(token);
		String subject = jwt.getSubject();
		if (subject == null || !Caller.isValidName(subject)) {
			throw new InvalidBearerTokenException("The token's sub does not name anybody");
		}
		if (jwt.hasClaim("cnf")) {
			// RFC 7800 requires proof that the sender has the key, which this service
			// does not verify.
			throw new InvalidBearerTokenException("The token is bound to a key (cnf), and is not a bearer token");
		}
		if (isIdToken(jwt)) {
			throw new InvalidBearerTokenException("The token is an ID token of a sign-in. Send an access token");
		}
		return new Caller(subject, this.roles.find(jwt.getClaims()), this.roles.findGrant(jwt.getClaims()),
				jwt.getExpiresAt(), Caller.TOKEN);
	}

	/**
	 * The audience check is not sufficient, because the console's client may have the
	 * same name as the API's audience. Keycloak states the kind of token in {@code typ},
	 * and Cognito in {@code token_use}.
	 */
	private static boolean isIdToken(Jwt jwt) {
		String kind = Objects.toString(jwt.getClaims().getOrDefault("typ", jwt.getClaims().get("token_use")), "");
		boolean isAccessToken = kind.equalsIgnoreCase("Bearer") || kind.equals("access") || jwt.hasClaim("scope")
				|| jwt.hasClaim("scp") || Objects.toString(jwt.getHeaders().get("typ"), "").endsWith("at+jwt");
		return kind.equalsIgnoreCase("ID") || (jwt.hasClaim("nonce") && !isAccessToken);
	}

	private Jwt decode(String token) {
		try {
			return this.discovery.call(() -> this.decoder.decode(token));
		}
		catch (JwtValidationException ex) {
			String reasons = ex.getErrors()
				.stream()
				.map(OAuth2Error::getDescription)
				.filter(Objects::nonNull)
				.collect(Collectors.joining("; "));
			throw new InvalidBearerTokenException("The token is refused: " + reasons, ex);
		}
		catch (BadJwtException ex) {
			throw new InvalidBearerTokenException(
					"The token is neither an API key nor a JSON Web Token with a signature of the issuer", ex);
		}
		catch (JwtException | JwtDecoderInitializationException ex) {
			throw new IssuerUnreachableException(ex);
		}
	}

}
