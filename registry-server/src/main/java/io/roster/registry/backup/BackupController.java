package io.roster.registry.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeoutException;

import io.roster.coordination.Coordination;
import io.roster.coordination.znode.Znodes;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.ZnodeRoots;
import io.roster.registry.changes.Author;
import io.roster.registry.changes.Change;
import io.roster.registry.changes.ChangeLog;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Backs up the ensemble, and restores it.
 */
@Tag(name = "Ensemble")
@RestController
@RequestMapping("/api/v1/ensemble")
@RequiredArgsConstructor
class BackupController {

	private final Coordination coordination;

	private final ZnodeRoots roots;

	private final ChangeLog changes;

	private final Clock clock = Clock.systemUTC();

	@Operation(summary = "Back up all znodes",
			description = "Returns a snapshot in ZooKeeper's own format, without ephemeral znodes. It ends with a "
					+ "checksum. The header Roster-Znodes has the number of znodes. If Roster's ZooKeeper user may "
					+ "not read some, they are left out, and the header Roster-Left-Out has their number.")
	@ApiResponse(responseCode = "200", description = "The snapshot.",
			content = @Content(mediaType = MediaType.APPLICATION_OCTET_STREAM_VALUE,
					schema = @Schema(type = "string", format = "binary")))
	@GetMapping(path = "/backup", produces = MediaType.APPLICATION_OCTET_STREAM_VALUE)
	void backUp(HttpServletResponse response)
			throws IOException, KeeperException, TimeoutException, InterruptedException {
		try (SnapshotWriter snapshot = new SnapshotWriter()) {
			int leftOut = new EnsembleReader(Znodes.of(this.coordination), snapshot).readAll();
			response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
			response.setHeader("Roster-Znodes", Integer.toString(snapshot.count()));
			response.setHeader("Roster-Left-Out", Integer.toString(leftOut));
			snapshot.transferTo(response.getOutputStream());
		}
	}

	@Operation(summary = "Restore a backup",
			description = "Creates the znodes that are missing, and gives the others the data of the backup. What was "
					+ "created since stays. Instances, held locks and Roster's own records also stay as they are. "
					+ "A backup of another ensemble also raises the fencing tokens above all that the other one has "
					+ "given, if it is restored as a whole. An interrupted restore can be repeated.")
	@ApiResponse(responseCode = "400", description = "The backup is damaged. Nothing was changed.")
	@PostMapping(path = "/restore", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
	@RequestBody(description = "A backup, or a snapshot of a ZooKeeper server. It may be compressed with gzip.",
			required = true, content = @Content(mediaType = MediaType.APPLICATION_OCTET_STREAM_VALUE,
					schema = @Schema(type = "string", format = "binary")))
	RestoreView restore(
			@Parameter(description = "Only say what would change.") @RequestParam(
					defaultValue = "false") boolean dryRun,
			@Parameter(description = "Restore only this znode and all below it.",
					example = "/config/bikesvc") @RequestParam(required = false) @Nullable String path,
			@Parameter(description = "The reason, for the console and the change log.") @RequestParam(
					required = false) @Nullable String reason,
			HttpServletRequest request) throws IOException, KeeperException, TimeoutException, InterruptedException {
		Author author = Author.of(request, reason);
		if (path != null) {
			InvalidRequestException.checked("path", () -> validated(path));
		}
		Path backup = Files.createTempFile("roster-restore-", ".snapshot");
		try {
			// Only its owner may read this file. Files.copy would replace it.
			try (OutputStream out = Files.newOutputStream(backup)) {
				request.getInputStream().transferTo(out);
			}
			Znodes znodes = Znodes.of(this.coordination);
			Restore restore = new Restore(znodes, new RestoreScope(this.roots, path));
			boolean isOther = restore.isOfAnotherEnsemble(backup) && path == null;
			if (!dryRun) {
				Change change = Change.ofZnode(Change.Action.CHANGED, (path != null) ? path : "/", author);
				Answers.done(znodes.commit(List.of(this.changes.toOperation(change))));
				if (isOther) {
					restore.raiseFencingTokens(this.roots.locks(), this.clock.instant());
				}
			}
			restore.run(backup, dryRun);
			return restore.view(isOther);
		}
		finally {
			Files.delete(backup);
		}
	}

	private static String validated(String path) {
		PathUtils.validatePath(path);
		return path;
	}

}
