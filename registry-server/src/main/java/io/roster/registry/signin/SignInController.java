package io.roster.registry.signin;

import io.roster.registry.problem.Problem;
import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The two calls with which the console signs somebody in. Only the console makes them.
 */
@Hidden
@RestController
@RequestMapping("/api/v1/sign-in")
@RequiredArgsConstructor
class SignInController {

	private final ObjectProvider<SignIn> signIn;

	@GetMapping
	SignInOffer begin(@RequestParam String page, HttpServletRequest request) {
		SignIn configured = this.signIn.getIfAvailable();
		return (configured != null) ? configured.begin(page, request) : SignInOffer.NONE;
	}

	@PostMapping
	SignedIn end(@RequestBody SignInBody body, HttpServletRequest request) {
		String code = SignInBody.require("code", body.code());
		String page = SignInBody.require("page", body.page());
		String nonce = SignInBody.require("nonce", body.nonce());
		String codeVerifier = SignInBody.require("codeVerifier", body.codeVerifier());
		SignIn configured = this.signIn.getIfAvailable();
		if (configured == null) {
			throw Problem.SIGN_IN_REFUSED.exception("No issuer is configured.");
		}
		return configured.end(code, page, nonce, codeVerifier, request);
	}

}
