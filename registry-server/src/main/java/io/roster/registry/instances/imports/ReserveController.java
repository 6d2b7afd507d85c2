package io.roster.registry.instances.imports;

import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists the reserves in other data centres and the failing imports.
 */
@Tag(name = "Services")
@RestController
@RequiredArgsConstructor
class ReserveController {

	private final ImportedServices imports;

	/**
	 * Returns the reserves and the failing imports. Fails with status 503 if the data has
	 * not been loaded yet.
	 */
	@Operation(summary = "List the reserves in other data centres")
	@GetMapping("/api/v1/reserves")
	ReservesView reserves() {
		Problem.requireLoaded(this.imports.isLoaded(), () -> null);
		return this.imports.reserves();
	}

}
