package io.roster.registry.compat.prometheus;

import java.util.List;

import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;

import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Implements Prometheus' HTTP service discovery.
 */
@Tag(name = "Prometheus")
@RestController
@RequestMapping("/api/v1/prometheus")
@RequiredArgsConstructor
class TargetController {

	private final Directory directory;

	/**
	 * Returns a target group for each instance that has an address, except for instances
	 * from another centre. Responds with 503 until the directory is loaded.
	 */
	@Operation(summary = "List all instances as Prometheus targets",
			description = "For http_sd_configs. Contains every instance with an address, regardless of its status. "
					+ "While ZooKeeper is unreachable, the answer contains the last known instances. Before "
					+ "the first list is loaded, the answer is 503, and Prometheus keeps its targets.")
	@GetMapping("/targets")
	ResponseEntity<List<TargetGroup>> targets() {
		ServiceCatalog catalog = this.directory.services();
		Problem.requireLoaded(catalog.loaded(), this.directory::refusal);
		List<TargetGroup> groups = catalog.services()
			.stream()
			.flatMap((service) -> this.directory.instances(service.name()).instances().stream())
			.filter((instance) -> instance.address() != null)
			// An instance from another centre is scraped in that centre.
			.filter((instance) -> !instance.metadata().containsKey(ReserveFormat.CENTRE_KEY))
			.map(TargetGroup::of)
			.toList();
		return ResponseEntity.ok().cacheControl(CacheControl.noCache()).body(groups);
	}

}
