package io.roster.http.access;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.http.client.IssuerUnreachableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

/**
 * Resolves a bearer token to its {@link Caller}. API keys and session tokens are
 * recognized by their prefixes. Any other token is treated as a JSON Web Token.
 */
final class BearerAuthenticator implements AuthenticationManager {

	private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);

	private static final Logger log = LoggerFactory.getLogger(BearerAuthenticator.class);

	private final ApiKeys keys;

	private final @Nullable JwtCallerResolver tokens;

	private final @Nullable Sessions sessions;

	private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());

	/**
	 * Creates an authenticator for the given kinds of credentials.
	 * @param keys the API keys
	 * @param tokens the reader of JSON Web Tokens, or {@code null} if no issuer is
	 * configured
	 * @param sessions the reader of session tokens, or {@code null} if sign-in is not
	 * configured
	 */
	BearerAuthenticator(ApiKeys keys, @Nullable JwtCallerResolver tokens, @Nullable Sessions sessions) {
		this.keys = keys;
		this.tokens = tokens;
		this.sessions = sessions;
	}

	@Override
	public Authentication authenticate(Authentication authentication) {
		String token = ((BearerTokenAuthenticationToken) authentication).getToken();
		if (this.sessions != null && token.startsWith(SessionTokens.PREFIX)) {
			return this.sessions.authenticate(token).toAuthentication();
		}
		if (token.startsWith(ApiKeys.PREFIX)) {
			return authenticateApiKey(token).toAuthentication();
		}
		return authenticateJwt(token).toAuthentication();
	}

	private Caller authenticateApiKey(String key) {
		return this.keys.find(key).orElseThrow(() -> new InvalidBearerTokenException("The API key is not known here"));
	}

	private Caller authenticateJwt(String token) {
		if (this.tokens == null) {
			throw new InvalidBearerTokenException("Only API keys are known here, which begin with " + ApiKeys.PREFIX);
		}
		try {
			return this.tokens.resolve(token);
		}
		catch (IssuerUnreachableException ex) {
			if (isWarningDue()) {
				log.warn("The keys of the token issuer cannot be fetched. Tokens with an unknown key get status 503.",
						ex);
			}
			throw ex;
		}
	}

	/**
	 * An accepted token does not show the end of an outage, because its key is cached.
	 */
	private boolean isWarningDue() {
		long now = System.nanoTime();
		long due = this.nextWarning.get();
		return now - due >= 0 && this.nextWarning.compareAndSet(due, now + WARNING_INTERVAL.toNanos());
	}

}
