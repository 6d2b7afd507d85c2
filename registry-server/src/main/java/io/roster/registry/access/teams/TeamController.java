package io.roster.registry.access.teams;

import java.util.concurrent.TimeoutException;

import io.roster.registry.shared.changes.Author;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * The endpoints that manage the teams that share the ensemble. Each change is recorded in
 * the change log, with the caller and the optional {@code reason}.
 */
@Tag(name = "Teams", description = "Give teams a part of the ensemble.")
@RestController
@RequestMapping("/api/v1/teams")
@RequiredArgsConstructor
class TeamController {

	private final Teams teams;

	@Operation(summary = "List the teams", description = "Returns each team with its use and its quota.")
	@GetMapping
	TeamView.All list() throws KeeperException, InterruptedException {
		return new TeamView.All(this.teams.list());
	}

	/**
	 * Adds a team, and returns its credentials in a 201 response that must not be cached.
	 * Responds with 400 to an invalid name or quota.
	 */
	@Operation(summary = "Add a team",
			description = "Creates the znode of the team, its quota, and two ZooKeeper users. Only this answer has "
					+ "their passwords.")
	@ApiResponse(responseCode = "201", description = "The team was added.")
	@ApiResponse(responseCode = "409",
			description = "The name is in use, or this server cannot add teams. Nothing was changed.")
	@PostMapping
	ResponseEntity<AddedTeam> add(@RequestBody TeamBody body, HttpServletRequest request)
			throws KeeperException, InterruptedException {
		AddedTeam added = this.teams.add(TeamName.of("name", body.name()), body.quota(),
				Author.of(request, body.reason()));
		return ResponseEntity.status(HttpStatus.CREATED).cacheControl(CacheControl.noStore()).body(added);
	}

	/**
	 * Begins a password replacement, and returns the new passwords in a response that
	 * must not be cached.
	 */
	@Operation(summary = "Give a team new passwords",
			description = "The old passwords stay valid. Until they are removed, this call returns the same new ones.")
	@ApiResponse(responseCode = "200", description = "Old and new passwords are valid.")
	@ApiResponse(responseCode = "409", description = "The team is being removed, or its znode is another program's.")
	@PostMapping("/{team}/passwords")
	ResponseEntity<NewPasswords> addPasswords(@PathVariable String team,
			@RequestParam(required = false) @Nullable String reason, HttpServletRequest request)
			throws KeeperException, InterruptedException {
		NewPasswords passwords = this.teams.addPasswords(TeamName.of("team", team), Author.of(request, reason));
		return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(passwords);
	}

	@Operation(summary = "Remove the old passwords of a team",
			description = "Replaces them with the new ones in all ACLs of the team.")
	@ApiResponse(responseCode = "409", description = "Processes use an old password, or the team has no new passwords.")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	@DeleteMapping("/{team}/passwords/old")
	void removeOldPasswords(@PathVariable String team,
			@Parameter(description = "Remove them also while processes use them.") @RequestParam(
					defaultValue = "false") boolean force,
			@RequestParam(required = false) @Nullable String reason, HttpServletRequest request)
			throws KeeperException, InterruptedException {
		this.teams.removeOldPasswords(TeamName.of("team", team), force, Author.of(request, reason));
	}

	@Operation(summary = "Remove a team",
			description = "Deletes all znodes of the team, its quota and its record. An interrupted removal can be "
					+ "repeated.")
	@ApiResponse(responseCode = "409",
			description = "Processes of the team still run, or a znode belongs to another user.")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	@DeleteMapping("/{team}")
	void remove(@PathVariable String team,
			@Parameter(description = "Remove the team only if it has this id.",
					example = "1000002a") @RequestParam(required = false) @Nullable String id,
			@Parameter(description = "Remove the team also while its processes run.") @RequestParam(
					defaultValue = "false") boolean force,
			@RequestParam(required = false) @Nullable String reason, HttpServletRequest request)
			throws KeeperException, TimeoutException, InterruptedException {
		this.teams.remove(TeamName.of("team", team), id, force, Author.of(request, reason));
	}

}
