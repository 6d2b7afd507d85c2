package io.roster.registry.shared.findings;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists all findings.
 */
@Tag(name = "Services")
@RestController
@RequiredArgsConstructor
class StatusFindingsController {

	private final Findings findings;

	@Operation(summary = "List all findings",
			description = "The command roster status and the console show this list. "
					+ "A part that the server could not read is a finding.")
	@GetMapping("/api/v1/findings")
	FindingsView allFindings(@Parameter(hidden = true) @RequestHeader(name = HttpHeaders.AUTHORIZATION,
			required = false) @Nullable String authorization) {
		return this.findings.current(authorization);
	}

}
