package io.roster.registry.instances.edits;

import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceEdit;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceList;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.instances.model.InstanceView;
import io.roster.registry.instances.model.StatusSetting;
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
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lets operators change the status and the metadata of an instance.
 */
@Tag(name = "Services")
@RestController
@RequestMapping("/api/v1/services/{name}/instances/{id}")
@RequiredArgsConstructor
class InstanceController {

	private final Directory directory;

	private final OperatorEdits edits;

	private final DrainTurns turns;

	private final LastInstances lastInstances;

	/**
	 * Changes the status or the metadata of an instance, adds an entry to the change log,
	 * and returns the changed instance. Responds with 400 for an empty, invalid or
	 * oversized patch, 404 for an instance that is missing or suspect (still listed
	 * although its znode is gone), 409 for a format that cannot be edited, 412 if a
	 * condition does not hold, and 503 if the data has not been loaded yet.
	 */
	@Operation(summary = "Change the status or the metadata of an instance",
			description = "Callers send new requests only to instances with the status UP. The status stays "
					+ "until an operator sets UP again, also when the application registers again after a lost "
					+ "session. It ends with the process of the application. It is lost if it is set while the "
					+ "application is disconnected from ZooKeeper, and the session then expires. For registrations "
					+ "over HTTP, the status stays with the service and address until the client deregisters, or "
					+ "stays away for 30 days.")
	@ApiResponse(responseCode = "200", description = "The changed instance.")
	@ApiResponse(responseCode = "404", description = "The instance does not exist.")
	@ApiResponse(responseCode = "409",
			description = "The instance was registered by another program, in a format without a status.")
	@ApiResponse(responseCode = "412",
			description = "A condition of the query does not hold: `ifStatus`, `ifSetAt` or `unlessLast`. `current` has the instance, "
					+ "and `last` says whether the change would take the last usable instance.")
	@PatchMapping
	InstanceView patch(@PathVariable String name, @PathVariable String id, @RequestBody InstancePatch body,
			@Parameter(description = "Change nothing unless the instance has this status.") @RequestParam(
					required = false) @Nullable InstanceStatus ifStatus,
			@Parameter(description = "Change nothing unless `statusSetting.at` is this time.") @RequestParam(
					required = false) @Nullable Instant ifSetAt,
			@Parameter(
					description = "Change nothing if the service would lose its last usable instance. An instance that most callers have ejected is not usable.") @RequestParam(
							defaultValue = "false") boolean unlessLast,
			HttpServletRequest request) throws Exception {
		Author author = Author.of(request, body.reason());
		InstanceEdit edit = body.toEdit(author);
		if (ifStatus == null && ifSetAt == null && !unlessLast) {
			return InstanceView.of(this.edits.edit(find(name, id), edit, author), MetadataAccess.REAL);
		}
		Conditions conditions = new Conditions(ifStatus, ifSetAt, unlessLast);
		return this.turns.inTurn(() -> {
			this.turns.catchUp();
			Instance instance = find(name, id);
			conditions.check(instance, takesLastInstance(instance, edit));
			return InstanceView.of(this.edits.edit(instance, edit, author), MetadataAccess.REAL);
		});
	}

	private boolean takesLastInstance(Instance instance, InstanceEdit edit) {
		boolean stopsRequests = edit.status() != null && edit.status() != InstanceStatus.UP;
		return stopsRequests && !this.lastInstances.servicesOf(List.of(instance), (_) -> true).isEmpty();
	}

	private Instance find(String name, String id) {
		ServiceList list = this.directory.instances(name);
		Problem.requireLoaded(list.loaded(), this.directory::refusal);
		return list.instances()
			.stream()
			.filter((each) -> each.id().equals(id) && !each.suspect())
			.findFirst()
			.orElseThrow(() -> OperatorEdits.noSuchInstance(name, id));
	}

	private record Conditions(@Nullable InstanceStatus status, @Nullable Instant setAt, boolean unlessLast) {

		void check(Instance instance, boolean isLast) {
			String violation = findViolation(instance, isLast);
			if (violation != null) {
				throw Problem.INSTANCES_CHANGED.exception(violation)
					.with("current", InstanceView.of(instance, MetadataAccess.REAL))
					.with("last", isLast);
			}
		}

		private @Nullable String findViolation(Instance instance, boolean isLast) {
			if (this.status != null && this.status != instance.status()) {
				return "The instance is %s, and not %s.".formatted(instance.status(), this.status);
			}
			StatusSetting setting = StatusSetting.of(instance);
			if (this.setAt != null && (setting == null || !this.setAt.equals(setting.at()))) {
				return "The status of the instance is not the one that was set at %s.".formatted(this.setAt);
			}
			if (this.unlessLast && isLast) {
				return "It is the last usable instance of %s.".formatted(instance.name());
			}
			return null;
		}

	}

	/**
	 * The request body with the changes to an instance.
	 */
	@Schema(name = "InstancePatch", description = "The changes. Fields that are missing stay unchanged.")
	record InstancePatch(
			@Schema(description = "The new status. UP removes the status that an operator has set.", allowableValues = {
					"UP", "DRAINING", "OUT_OF_SERVICE" }, example = "DRAINING") @Nullable String status,
			@Schema(description = "Metadata to set. An entry with the value null is removed. Other entries stay "
					+ "unchanged.", example = "{\"zone\":\"b\"}") @Nullable Map<String, @Nullable String> metadata,
			@Schema(description = "Why. The change log keeps it.", example = "new disk") @Nullable String reason){

		/**
		 * Validates this patch and converts it into an edit. A change of the status also
		 * updates the metadata entries of the {@link StatusSetting}.
		 * @throws InvalidRequestException if the patch is empty, the status is unknown,
		 * or the metadata is invalid or uses a key that is reserved for the status
		 */
		InstanceEdit toEdit(Author author) {
			if (this.status == null && (this.metadata == null || this.metadata.isEmpty())) {
				throw new InvalidRequestException("body", "The body names neither a status nor metadata.");
			}
			if (this.metadata != null) {
				Problem.requireValidUnicode("metadata", this.metadata.values().toString());
				MetadataAccess.requireNoMask(this.metadata);
				if (StatusSetting.KEYS.stream().anyMatch(this.metadata::containsKey)) {
					throw new InvalidRequestException("metadata",
							"The entries %s belong to the status.".formatted(String.join(", ", StatusSetting.KEYS)));
				}
			}
			InstanceStatus parsed = parsedStatus();
			Map<String, @Nullable String> requestedEntries = (this.metadata != null) ? this.metadata : Map.of();
			Map<String, @Nullable String> entries = new HashMap<>(requestedEntries);
			if (parsed != null) {
				entries.putAll(StatusSetting.entries(parsed, author, Instant.now()));
			}
			return InvalidRequestException.checked("metadata", () -> new InstanceEdit(parsed, entries));
		}

		private @Nullable InstanceStatus parsedStatus() {
			if (this.status == null) {
				return null;
			}
			return Arrays.stream(InstanceStatus.values())
				.filter((candidate) -> candidate.name().equals(this.status))
				.findFirst()
				.orElseThrow(() -> new InvalidRequestException("status",
						"status is UP, DRAINING or OUT_OF_SERVICE, and not '" + this.status + "'."));
		}

	}

}
