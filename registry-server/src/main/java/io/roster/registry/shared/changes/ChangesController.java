package io.roster.registry.shared.changes;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.http.access.Role;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.shared.changes.ChangeLogEntry.Area;
import io.roster.registry.shared.problem.Within;
import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists the changes made by operators.
 */
@Tag(name = "Changes", description = "Who changed what, and why.")
@RestController
@RequiredArgsConstructor
class ChangesController {

	private final ChangeLog log;

	/**
	 * Returns the latest changes, optionally only those of exactly the given path. Direct
	 * changes of znodes are omitted unless the caller is an operator. Responds with 400
	 * if the limit is out of range, and with 503 if the log has not been loaded yet.
	 */
	@Operation(summary = "List the changes of operators",
			description = "Returns who changed the status of an instance, the configuration, a share or a znode over this "
					+ "API, when, and why. The latest change comes first. The last 1,000 changes are kept. So are "
					+ "the last 1,000 steps, each with up to 10 of its changes. A step is a transaction, or the drain "
					+ "or undrain of a host, which displaces no more than one change. Only an operator sees the changes of znodes.")
	@GetMapping("/api/v1/changes")
	ChangesView changes(
			@Parameter(description = "Return only the changes of this znode.",
					example = "/servers/bikesvc0000000010") @RequestParam(required = false) @Nullable String path,
			@Parameter(description = "Return only the changes of this area.") @RequestParam(
					required = false) @Nullable Area area,
			@Parameter(
					description = "Return only the changes of this service, application, lane or znode, with those of its lanes and profiles.",
					example = "bikesvc") @RequestParam(required = false) @Nullable String name,
			@Parameter(description = Within.DESCRIPTION,
					example = "1h") @RequestParam(required = false) @Nullable String within,
			@Parameter(description = "The maximum number of changes, from 1 to 11000.") @RequestParam(
					defaultValue = "100") int limit,
			HttpServletRequest request) {
		int maxResults = InvalidRequestException.checked("limit", limit, ChangeLog.MAX_RECORDS);
		Predicate<Instant> isRecent = Within.parse(within);
		boolean operator = request.isUserInRole(Role.OPERATOR.text());
		this.log.requireLoaded();
		return new ChangesView(this.log.latest()
			.filter((change) -> operator || change.area() != Area.ZNODE)
			.filter((change) -> path == null || path.equals(change.path()))
			.filter((change) -> area == null || area == change.area())
			.filter((change) -> name == null || belongsTo(change, name))
			.filter((change) -> isRecent.test(change.at()))
			.limit(maxResults)
			.toList(), this.log.completeSince());
	}

	private static boolean belongsTo(ChangeView change, String name) {
		String own = Objects.requireNonNullElse(change.name(), change.path());
		return own.equals(name) || own.startsWith(name + "@") || own.startsWith(name + ",");
	}

	/**
	 * The response body with a list of changes.
	 */
	@Schema(name = "Changes", description = "Changes of operators.")
	record ChangesView(@Schema(description = "The latest first") List<ChangeView> changes, @Schema(
			description = "Changes before this time may have been dropped. Missing if none was") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant completeSince)
			implements
				Maskable {

		@Override
		public ChangesView maskedFor(SecretAccess access) {
			return new ChangesView(this.changes.stream().map((change) -> change.maskedFor(access)).toList(),
					this.completeSince);
		}

	}

}
