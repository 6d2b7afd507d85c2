package io.roster.registry.instances.check;

import java.util.Comparator;
import java.util.Objects;

import io.roster.registry.instances.check.ChecksView.UnreachableInstances;
import io.roster.registry.instances.replicas.CheckReport;
import io.roster.registry.instances.replicas.ReplicaMembership;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists the replicas that cannot make their health checks.
 */
@Tag(name = "Services")
@RestController
@RequiredArgsConstructor
class ChecksController {

	private final ReplicaMembership replicas;

	@Operation(summary = "List the replicas that cannot reach instances with health checks")
	@GetMapping("/api/v1/checks")
	ChecksView checks() {
		return new ChecksView(this.replicas.reports()
			.stream()
			.map(CheckReport::unreachable)
			.filter(Objects::nonNull)
			.map((each) -> new UnreachableInstances(each.replica(), each.instances(), each.example()))
			.distinct()
			.sorted(Comparator.comparing(UnreachableInstances::replica))
			.toList());
	}

}
