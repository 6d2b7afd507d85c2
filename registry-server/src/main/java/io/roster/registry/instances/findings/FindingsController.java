package io.roster.registry.instances.findings;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists the services that are down or partly down.
 */
@Tag(name = "Services")
@RestController
@RequiredArgsConstructor
class FindingsController {

	private final ServiceFindings findings;

	@Operation(summary = "List the services that are down or partly down",
			description = "The list of all findings and the chart's alerts include these findings. Lanes count only with a share.")
	@GetMapping("/api/v1/service-findings")
	ServiceFindings.View findings() {
		return this.findings.current();
	}

}
