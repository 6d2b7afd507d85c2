package io.roster.http.client;

import org.springframework.security.core.AuthenticationException;

/**
 * Thrown when a token cannot be validated because the issuer's keys cannot be fetched.
 */
public final class IssuerUnreachableException extends AuthenticationException {

	private static final long serialVersionUID = 1L;

	public IssuerUnreachableException(Throwable cause) {
		super("the keys of the issuer of tokens cannot be had", cause);
	}

}
