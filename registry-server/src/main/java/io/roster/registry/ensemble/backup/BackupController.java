package io.roster.registry.ensemble.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;

import io.roster.coordination.Coordination;
import io.roster.ensemble.EmbeddedMember;
import io.roster.http.access.AuditLog;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.access.acl.AclProperties;
import io.roster.registry.config.FreshReads;
import io.roster.registry.ensemble.backup.MemberArchive.LogState;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.changes.ChangeLogEntry;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller for backing up and restoring the ensemble.
 */
@Tag(name = "Ensemble")
@RestController
@RequestMapping("/api/v1/ensemble")
class BackupController {

	private final Backups backups;

	private final ChangeLog changes;

	private final FreshReads configuration;

	private final String lockRoot;

	BackupController(Coordination coordination, ZnodeRoots roots, AclProperties acl, ChangeLog changes,
			FreshReads configuration, ObjectProvider<EmbeddedMember> member) {
		String connectString = coordination.client().getZookeeperClient().getCurrentConnectionString();
		EnsembleUse use = EnsembleUse.of(connectString, member.getIfAvailable() != null, acl);
		this.backups = new Backups(coordination, roots, acl.teams(), use, Clock.systemUTC());
		this.changes = changes;
		this.configuration = configuration;
		this.lockRoot = roots.locks();
	}

	/**
	 * Writes a snapshot of the non-ephemeral znodes to the response, with headers that
	 * count the included and the skipped znodes. Unreadable znodes result in status 409,
	 * unless {@code partial} is set.
	 */
	@Operation(summary = "Back up all znodes",
			description = "Returns a snapshot in ZooKeeper's own format, without ephemeral znodes. It ends with a "
					+ "checksum. The header Roster-Znodes counts its znodes, and Roster-Left-Out the unreadable ones.")
	@ApiResponse(responseCode = "409", description = "Znodes cannot be read. The message names them.")
	@ApiResponse(responseCode = "200", description = "The snapshot.",
			content = @Content(mediaType = MediaType.APPLICATION_OCTET_STREAM_VALUE,
					schema = @Schema(type = "string", format = "binary")))
	@GetMapping(path = "/backup", produces = MediaType.APPLICATION_OCTET_STREAM_VALUE)
	void backUp(
			@Parameter(description = "Leave out the znodes that cannot be read.") @RequestParam(
					defaultValue = "false") boolean partial,
			HttpServletResponse response) throws IOException, KeeperException, InterruptedException {
		try (SnapshotWriter snapshot = new SnapshotWriter()) {
			int leftOut = this.backups.backUp(snapshot, this.configuration.snapshot().records(), partial);
			response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
			response.setHeader("Roster-Znodes", Integer.toString(snapshot.count()));
			response.setHeader("Roster-Left-Out", Integer.toString(leftOut));
			snapshot.transferTo(response.getOutputStream());
		}
	}

	/**
	 * Restores the uploaded backup, or only the subtree at the given path, and records
	 * this in the change log. The path {@code /} selects everything. Restoring everything
	 * or a whole team also raises the fencing tokens, and the ACL of a team's root is
	 * rewritten if it locks this server out. A dry run only reports what would change.
	 * <p>
	 * The upload is kept in a temporary file until the request ends, and a member's tar
	 * archive is first converted to a snapshot. A member's snapshot without a transaction
	 * log requires {@code partial}. An invalid path or a damaged backup results in status
	 * 400.
	 */
	@Operation(summary = "Restore a backup",
			description = "Creates the znodes that are missing, and gives the others the data of the backup. "
					+ "A list in the configuration is restored whole, so its newer elements are deleted. Without a "
					+ "path, it also raises the fencing tokens. The field refused lists what was not restored. "
					+ "With the fingerprint of a dry run, it begins only if it would still write the same znodes.")
	@ApiResponse(responseCode = "400", description = "The backup is damaged. Nothing was changed.")
	@ApiResponse(responseCode = "412", description = "A dry run has another fingerprint now. Nothing was changed.")
	@PostMapping(path = "/restore", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
	@RequestBody(description = "A backup, or a tar archive of a member's data. It may be compressed with gzip.",
			required = true, content = @Content(mediaType = MediaType.APPLICATION_OCTET_STREAM_VALUE,
					schema = @Schema(type = "string", format = "binary")))
	RestoreView restore(
			@Parameter(description = "Only report what would change.") @RequestParam(
					defaultValue = "false") boolean dryRun,
			@Parameter(description = "Restore only this znode and all below it.",
					example = "/config/bikesvc") @RequestParam(required = false) @Nullable String path,
			@Parameter(description = "The reason, for the console and the change log.") @RequestParam(
					required = false) @Nullable String reason,
			@Parameter(description = "Accept a member's snapshot without its transaction log.") @RequestParam(
					defaultValue = "false") boolean partial,
			@Parameter(description = "List all paths, and not the first 100.") @RequestParam(
					defaultValue = "false") boolean all,
			@Parameter(description = "Restore only if a dry run still has this fingerprint.",
					example = "5d41402abc4b2a76b9719d911017c592") @RequestParam(
							required = false) @Nullable String fingerprint,
			HttpServletRequest request) throws IOException, KeeperException, InterruptedException {
		request.setAttribute(AuditLog.DRY_RUN, dryRun);
		Author author = Author.of(request, reason);
		String selectedPath = "/";
		if (path != null) {
			selectedPath = InvalidRequestException.checked("path", () -> normalizePath(path));
		}
		Path backup = Files.createTempFile("roster-restore-", ".snapshot");
		try {
			// The temporary file is readable only by its owner. Files.copy would replace
			// the file and lose these permissions.
			try (OutputStream out = Files.newOutputStream(backup)) {
				request.getInputStream().transferTo(out);
			}
			LogState logState = LogState.ABSENT;
			if (MemberArchive.isArchive(backup)) {
				logState = MemberArchive.replay(backup, HeapShare.ofThisProcess());
			}
			boolean hasLog = logState != LogState.ABSENT;
			String subtree = selectedPath.equals("/") ? null : selectedPath;
			Backups.Request restoreRequest = new Backups.Request(subtree, partial || hasLog, all);
			if (fingerprint != null) {
				requireSamePlan(this.backups.restore(backup, restoreRequest, null), fingerprint);
			}
			Op changeRecord = dryRun ? null : createChangeRecord(selectedPath, author);
			RestoreView result = this.backups.restore(backup, restoreRequest, changeRecord);
			return (logState == LogState.WITH_GAP) ? result.withLogGap() : result;
		}
		finally {
			Files.delete(backup);
		}
	}

	private static void requireSamePlan(RestoreView plan, String fingerprint) {
		if (!plan.fingerprint().equals(fingerprint)) {
			throw Problem.RESTORE_CHANGED.exception(
					"The restore would write other znodes than its preview has shown: it would create %d, overwrite %d, and delete %d."
						.formatted(plan.created().count(), plan.changed().count(), plan.deleted().count()));
		}
	}

	/**
	 * Raises the fencing tokens of this installation and of all teams, and records the
	 * caller and the reason in the change log. Fails if any of the tokens cannot be
	 * raised.
	 */
	@Operation(summary = "Raise the fencing tokens",
			description = "For an ensemble that has lost data, if there is no backup. Held leases keep their tokens.")
	@PostMapping("/raise-tokens")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void raiseTokens(
			@Parameter(description = "The reason, for the console and the change log.") @RequestParam(
					required = false) @Nullable String reason,
			HttpServletRequest request) throws KeeperException, InterruptedException {
		this.backups.raiseTokens(createChangeRecord(this.lockRoot, Author.of(request, reason)));
	}

	private Op createChangeRecord(String path, Author author) {
		return this.changes.toOperation(ChangeLogEntry.ofZnode(ChangeLogEntry.Action.CHANGED, path, author));
	}

	private static String normalizePath(String input) {
		String path = input.replaceFirst("(?<=.)/+$", "");
		PathUtils.validatePath(path);
		return path;
	}

}
