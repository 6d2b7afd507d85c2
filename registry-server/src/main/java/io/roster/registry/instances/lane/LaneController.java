package io.roster.registry.instances.lane;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.lane.Shares;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.instances.model.InstanceView;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.problem.Problem;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists the lanes with their instances, and sets their shares of the
 * traffic. A lane is a named group of instances, such as a canary, that receives only the
 * requests assigned to it.
 */
@Tag(name = "Lanes", description = "Instances that get only the requests of their lane.")
@RestController
@RequestMapping("/api/v1/lanes")
@RequiredArgsConstructor
class LaneController {

	private final Directory directory;

	private final LaneShares shares;

	/**
	 * Returns each lane that has an instance or a share, sorted by name. Fails with
	 * status 503 if the shares or the directory have not been loaded yet.
	 */
	@Operation(summary = "List the lanes", description = "Returns each lane that has an instance or a share.")
	@GetMapping
	LanesView lanes(HttpServletRequest request) {
		this.shares.requireLoaded();
		Shares currentShares = this.shares.get();
		SortedMap<String, List<InstanceView>> lanes = groupInstancesByLane(MetadataAccess.of(request));
		currentShares.lanes().forEach((lane) -> lanes.putIfAbsent(lane, List.of()));
		List<LaneView> views = new ArrayList<>();
		lanes.forEach((lane, instances) -> views.add(new LaneView(lane, currentShares.percent(lane), instances)));
		return new LanesView(this.directory.stale(), views);
	}

	/**
	 * Sets the share of a lane, records this in the change log, and returns the lane with
	 * its instances. Responds with 400 for an invalid name, a missing or invalid
	 * percentage, a total above 100, or a share of 0 for an unknown lane while another
	 * lane has a share. Responds with 503 if the directory has not been loaded yet.
	 */
	@Operation(summary = "Set the share of a lane",
			description = "Gateways send this part of their requests into the lane. 0 ends the share. "
					+ "All shares together are 100 at most. 0 for an unknown lane fails while another lane has a share.")
	@ApiResponse(responseCode = "412",
			description = "The lane has another share than `ifPercent`. `percent` has the current one.")
	@PutMapping("/{lane}/share")
	LaneView share(@Parameter(example = "canary") @PathVariable String lane, @RequestBody ShareBody body,
			@Parameter(description = "Change nothing unless the lane has this share.") @RequestParam(
					required = false) @Nullable BigDecimal ifPercent,
			HttpServletRequest request) throws KeeperException, InterruptedException {
		String name = InvalidRequestException.checked("lane", () -> Lanes.require(lane));
		BigDecimal percent = body.percent();
		if (percent == null) {
			throw new InvalidRequestException("percent", "percent is missing.");
		}
		List<InstanceView> instances = groupInstancesByLane(MetadataAccess.of(request)).getOrDefault(name, List.of());
		Author author = Author.of(request, body.reason());
		Shares written = this.shares.set(name, percent, ifPercent, !instances.isEmpty(), author);
		return new LaneView(name, written.percent(name), instances);
	}

	private SortedMap<String, List<InstanceView>> groupInstancesByLane(MetadataAccess access) {
		ServiceCatalog catalog = this.directory.services();
		Problem.requireLoaded(catalog.loaded(), this.directory::refusal);
		SortedMap<String, List<InstanceView>> lanes = new TreeMap<>();
		for (ServiceCatalog.Entry service : catalog.services()) {
			String lane = Lanes.laneOf(service.name());
			if (lane != null) {
				List<InstanceView> listed = lanes.computeIfAbsent(lane, (_) -> new ArrayList<>());
				for (Instance instance : this.directory.instances(service.name()).instances()) {
					listed.add(InstanceView.of(instance, access));
				}
			}
		}
		return lanes;
	}

	@Schema(name = "Share", description = "The new share of a lane.")
	record ShareBody(
			@Schema(description = "From 0 to 100, with two decimals at most.", example = "5",
					requiredMode = Schema.RequiredMode.REQUIRED) @Nullable BigDecimal percent,
			@Schema(description = "Why. The change log keeps it.", example = "release 42") @Nullable String reason) {

	}

	@Schema(name = "Lane", description = "A lane.")
	record LaneView(@Schema(description = "Its name", example = "canary") String name,
			@Schema(description = "Its share of the requests at gateways", example = "5") BigDecimal percent,
			@Schema(description = "Their names are service@lane") List<InstanceView> instances) {

	}

	@Schema(name = "Lanes", description = "All lanes.")
	record LanesView(@Schema(description = "Whether ZooKeeper is unreachable", example = "false") boolean stale,
			@Schema(description = "Ordered by name") List<LaneView> lanes) {

	}

}
