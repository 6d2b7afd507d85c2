package io.roster.registry.console;

import io.roster.http.access.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Returns the caller's principal and role, so that the console can hide the actions that
 * the caller may not perform.
 */
@Tag(name = "Console")
@RestController
class CallerController {

	/**
	 * Returns the caller's name, the role if there is one, and whether the caller is
	 * authenticated rather than anonymous.
	 */
	@Operation(summary = "Get your own principal and role")
	@GetMapping("/api/v1/caller")
	CallerView caller(HttpServletRequest request) {
		Caller caller = Caller.of(request).orElseThrow();
		String role = (caller.role() != null) ? caller.role().text() : null;
		boolean authenticated = !caller.name().equals(Caller.ANONYMOUS);
		return new CallerView(caller.name(), role, caller.grant().names(), authenticated);
	}

}
