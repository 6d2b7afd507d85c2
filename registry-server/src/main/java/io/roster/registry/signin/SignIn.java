package io.roster.registry.signin;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.http.access.AuditLog;
import io.roster.http.access.Caller;
import io.roster.http.access.Sessions;
import io.roster.registry.problem.Problem;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.client.authentication.OAuth2LoginAuthenticationToken;
import org.springframework.security.oauth2.client.oidc.authentication.OidcAuthorizationCodeAuthenticationProvider;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.SupplierClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestCustomizers;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationExchange;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationResponse;
import org.springframework.security.oauth2.core.endpoint.PkceParameterNames;
import org.springframework.security.oauth2.core.oidc.endpoint.OidcParameterNames;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Signs people in at the issuer: the authorization code flow of OpenID Connect, with
 * Spring Security's client. It keeps nothing between the two calls. The console has
 * compared the state before it sends the code.
 */
final class SignIn {

	private static final Logger log = LoggerFactory.getLogger(SignIn.class);

	/** The same in the request and in the answer, which Spring Security compares. */
	private static final String STATE = "compared";

	private final SupplierClientRegistrationRepository registrations;

	private final OidcAuthorizationCodeAuthenticationProvider provider;

	private final Sessions sessions;

	private final DefaultOAuth2AuthorizationRequestResolver requests;

	private final FailureLog failures = new FailureLog(System::nanoTime);

	/** Whether the issuer could not be asked the last time. */
	private final AtomicBoolean away = new AtomicBoolean();

	SignIn(SupplierClientRegistrationRepository registrations, OidcAuthorizationCodeAuthenticationProvider provider,
			Sessions sessions) {
		this.registrations = registrations;
		this.provider = provider;
		this.sessions = sessions;
		this.requests = new DefaultOAuth2AuthorizationRequestResolver(registrations);
		this.requests.setAuthorizationRequestCustomizer(OAuth2AuthorizationRequestCustomizers.withPkce());
	}

	/**
	 * Begins.
	 * @param page where the issuer is to send the browser back to. The issuer checks it
	 */
	SignInOffer begin(String page, HttpServletRequest http) {
		ClientRegistration registration = registration();
		OAuth2AuthorizationRequest request = OAuth2AuthorizationRequest
			.from(Objects.requireNonNull(this.requests.resolve(http, registration.getRegistrationId())))
			.redirectUri(page)
			.build();
		return new SignInOffer(registration.getClientName(), request.getAuthorizationRequestUri(), request.getState(),
				request.getAttribute(OidcParameterNames.NONCE), request.getAttribute(PkceParameterNames.CODE_VERIFIER));
	}

	/**
	 * Ends.
	 * @param code from the issuer
	 */
	SignedIn end(String code, String page, String nonce, String codeVerifier, HttpServletRequest http) {
		ClientRegistration registration = registration();
		OidcUser user = authenticate(registration, code, page,
				Map.of(OidcParameterNames.NONCE, nonce, PkceParameterNames.CODE_VERIFIER, codeVerifier));
		Caller caller = caller(user);
		http.setAttribute(AuditLog.SIGNED_IN, caller);
		log.info("{} has signed in", caller.name());
		return new SignedIn(this.sessions.begin(caller), signOut(registration, user, page));
	}

	private ClientRegistration registration() {
		try {
			ClientRegistration first = this.registrations.iterator().next();
			if (this.away.compareAndSet(true, false)) {
				log.info("The description of the issuer can be read again.");
			}
			return first;
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			if (this.away.compareAndSet(false, true)) {
				log.warn("The description of the issuer cannot be read, so nobody can sign in to the console", ex);
			}
			throw Problem.ISSUER_AWAY.exception("The description of the issuer cannot be read: "
					+ reason(NestedExceptionUtils.getMostSpecificCause(ex))
					+ (String.valueOf(NestedExceptionUtils.getMostSpecificCause(ex)).contains("CertPath")
							? ". Set roster.access.issuer-ssl-bundle" : ""));
		}
	}

	private static String reason(Throwable cause) {
		return Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
	}

	private OidcUser authenticate(ClientRegistration registration, String code, String page,
			Map<String, Object> secrets) {
		OAuth2AuthorizationRequest request = OAuth2AuthorizationRequest.authorizationCode()
			.authorizationUri(Objects.requireNonNull(registration.getProviderDetails().getAuthorizationUri()))
			.clientId(registration.getClientId())
			.redirectUri(page)
			.scopes(registration.getScopes())
			.state(STATE)
			.attributes(secrets)
			.build();
		OAuth2AuthorizationResponse response = OAuth2AuthorizationResponse.success(code)
			.redirectUri(page)
			.state(STATE)
			.build();
		try {
			Authentication done = this.provider.authenticate(new OAuth2LoginAuthenticationToken(registration,
					new OAuth2AuthorizationExchange(request, response)));
			return (OidcUser) Objects.requireNonNull(Objects.requireNonNull(done).getPrincipal());
		}
		catch (AuthenticationException ex) {
			this.failures.write(reason(ex));
			for (Throwable cause = ex; cause != null; cause = cause.getCause()) {
				if (cause instanceof ResourceAccessException) {
					throw Problem.ISSUER_AWAY.exception("The issuer cannot be reached: "
							+ reason(NestedExceptionUtils.getMostSpecificCause(cause)));
				}
			}
			throw Problem.SIGN_IN_REFUSED.exception("The issuer says: " + reason(ex));
		}
	}

	private Caller caller(OidcUser user) {
		try {
			return this.sessions.caller(user.getClaims());
		}
		catch (IllegalArgumentException ex) {
			log.warn("A sign-in was refused: {}", reason(ex));
			throw Problem.SIGN_IN_REFUSED.exception(reason(ex));
		}
	}

	private static @Nullable String signOut(ClientRegistration registration, OidcUser user, String page) {
		Object endpoint = registration.getProviderDetails().getConfigurationMetadata().get("end_session_endpoint");
		return (endpoint == null) ? null
				: UriComponentsBuilder.fromUriString(endpoint.toString())
					.queryParam("id_token_hint", "{token}")
					.queryParam("client_id", "{client}")
					.queryParam("post_logout_redirect_uri", "{page}")
					.encode()
					.buildAndExpand(user.getIdToken().getTokenValue(), registration.getClientId(), page)
					.toUriString();
	}

}
