package io.roster.registry.instances.hosts;

import java.util.List;

import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.registry.instances.hosts.HostDrains.Change;
import io.roster.registry.instances.registration.InstanceView;
import io.roster.registry.shared.changes.Author;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists and drains the instances of a host.
 */
@Tag(name = "Hosts",
		description = "A host is the whole address that instances have registered, without the port. No name is "
				+ "resolved. Instances in lanes count, and copies from other registries do not.")
@RestController
@RequestMapping("/api/v1/hosts/{host}")
@RequiredArgsConstructor
class HostController {

	private final Directory directory;

	private final HostDrains drains;

	@Operation(summary = "List the instances of a host")
	@ApiResponse(responseCode = "404", description = "The host has no instances.")
	@GetMapping
	HostView host(@PathVariable String host) {
		Host wanted = new Host(host);
		List<InstanceView> instances = HostSurvey.of(wanted, this.directory)
			.instances()
			.stream()
			.map(InstanceView::of)
			.toList();
		return new HostView(wanted.name(), this.directory.stale(), instances);
	}

	@Operation(summary = "Drain a host",
			description = "Changes the instances that are UP. Look for the outcome FAILED in the answer. Drains of "
					+ "hosts take turns, so two of them cannot take the last instances of a service together.")
	@ApiResponse(responseCode = "404", description = "The host has no instances to drain.")
	@ApiResponse(responseCode = "409", description = "The services in `services` would have no usable instance left.")
	@PostMapping("/drain")
	HostChangeView drain(@PathVariable String host, @RequestBody DrainBody body, HttpServletRequest request)
			throws Exception {
		InstanceStatus status = isSet(body.outOfService()) ? InstanceStatus.OUT_OF_SERVICE : InstanceStatus.DRAINING;
		Change change = new Change(new Host(host), status, Author.of(request, body.reason()), isSet(body.dryRun()));
		return this.drains.drain(change, isSet(body.force()));
	}

	@Operation(summary = "Put a host back into service",
			description = "Changes the instances that an operator has drained.")
	@ApiResponse(responseCode = "404", description = "The host has no instances.")
	@PostMapping("/undrain")
	HostChangeView undrain(@PathVariable String host, @RequestBody UndrainBody body, HttpServletRequest request)
			throws KeeperException, InterruptedException {
		Change change = new Change(new Host(host), InstanceStatus.UP, Author.of(request, body.reason()),
				isSet(body.dryRun()));
		return this.drains.undrain(change, isSet(body.outOfService()));
	}

	private static boolean isSet(@Nullable Boolean option) {
		return Boolean.TRUE.equals(option);
	}

	@Schema(name = "Host", description = "The instances of a host.")
	record HostView(@Schema(description = "The address", example = "10.20.1.3") String host, @Schema(
			description = "Whether the list may be out of date, because ZooKeeper is unreachable") boolean stale,
			@Schema(description = "By service and port") List<InstanceView> instances) {
	}

	@Schema(name = "HostDrain", description = "How to drain a host.")
	record DrainBody(@Schema(description = "Why.", example = "patch day") @Nullable String reason,
			@Schema(description = "Set OUT_OF_SERVICE instead of DRAINING.") @Nullable Boolean outOfService,
			@Schema(description = "Also take the last usable instances of a service.") @Nullable Boolean force,
			@Schema(description = "Change nothing.") @Nullable Boolean dryRun) {
	}

	@Schema(name = "HostUndrain", description = "How to put a host back into service.")
	record UndrainBody(@Schema(description = "Why.", example = "patched") @Nullable String reason,
			@Schema(description = "Also those that an operator has set OUT_OF_SERVICE.") @Nullable Boolean outOfService,
			@Schema(description = "Change nothing.") @Nullable Boolean dryRun) {
	}

}
