package io.roster.registry.instances.status;

import java.util.List;

import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists why instances are not up. The reasons are no part of the
 * lists of instances, so that callers neither receive them nor are notified of them.
 */
@Tag(name = "Services")
@RestController
@RequiredArgsConstructor
class StatusReasonController {

	private static final int MAX_REASONS = 5_000;

	private final Directory directory;

	private final ClientStates clientStates;

	@Operation(summary = "List why instances are not up",
			description = "Returns up to 5,000 reasons, of one service or of all. "
					+ "An operator's reason is in the statusSetting of the instance.")
	@GetMapping("/api/v1/status-reasons")
	StatusReasons reasons(@RequestParam(required = false) @Nullable String service) {
		ServiceCatalog catalog = this.directory.services();
		Problem.requireLoaded(catalog.loaded() && this.clientStates.loaded(), this.directory::refusal);
		return new StatusReasons(catalog.services()
			.stream()
			.map(ServiceCatalog.Entry::name)
			.filter((name) -> service == null || name.equals(service))
			.flatMap((name) -> this.directory.instances(name).instances().stream())
			.filter((instance) -> instance.status() != InstanceStatus.UP)
			.flatMap((instance) -> StatusReason.allOf(instance, this.clientStates.clientData(instance)).stream())
			.limit(MAX_REASONS)
			.toList());
	}

	@Schema(name = "StatusReasons", description = "Why instances are not UP.")
	record StatusReasons(@Schema(description = "An instance can have several") List<StatusReason> reasons) {
	}

}
