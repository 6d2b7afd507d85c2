package io.roster.registry.access.review;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Exposes the findings of the {@link AccessReview}. Only operators may read the findings,
 * because they reveal how to gain access.
 */
@Tag(name = "Console")
@RestController
@RequiredArgsConstructor
class AccessController {

	private final AccessReview review;

	/**
	 * Returns the current security gaps, with the warnings first. Blocks for up to five
	 * seconds while the ACLs are read from ZooKeeper.
	 */
	@Operation(summary = "List what is open", description = "Checks this replica's settings, and the root znodes.")
	@GetMapping("/api/v1/access")
	Finding.All findings() {
		return new Finding.All(this.review.findings());
	}

}
