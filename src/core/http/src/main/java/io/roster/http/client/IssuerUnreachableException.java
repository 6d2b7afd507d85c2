package io.roster.http.client;

import org.springframework.security.core.AuthenticationException;

/**
 * Thrown when a token cannot be validated because the issuer's keys cannot be fetched.
 */
public final class IssuerUnreachableException extends AuthenticationException {

	private static final long serialVersionUID = 1L;

	public IssuerUnreachableException(Throwable cause) {
		super("The keys of the token issuer cannot be fetched", cause);
	}

}
