package io.roster.registry.instances.calls;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists the reported calls between applications and services.
 */
@Tag(name = "Services")
@RestController
@RequiredArgsConstructor
class CallsController {

	private final Calls calls;

	/**
	 * Returns the reported calls from and to the given service, or all calls if it is
	 * {@code null}. Fails with status 503 if the data has not been loaded yet.
	 */
	@Operation(summary = "List who calls whom, the failing services, and the ejected instances",
			description = "Returns up to 5,000 calls and 500 ejections, as applications with the starter report them.")
	@GetMapping("/api/v1/calls")
	CallsView calls(@Parameter(description = "Only the calls from and to this service.",
			example = "bikesvc") @RequestParam(required = false) @Nullable String service) {
		return this.calls.getView(service);
	}

}
