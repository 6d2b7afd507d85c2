package io.roster.registry.config;

import java.util.List;

import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller that reads the configuration of applications, and writes or deletes single
 * properties.
 */
@Tag(name = "Configuration",
		description = "Configuration that running applications receive immediately, in the layout of "
				+ "spring-cloud-zookeeper-config. Credentials that may configure an application need no operator role "
				+ "to change it, and get its secrets. Others see only the values that cannot be secrets.")
@RestController
@RequestMapping("/api/v1/config")
@RequiredArgsConstructor
class ConfigController {

	private static final String LIST_VERSION = "The version that the property's list must have, from the field lists "
			+ "of the application. 0 for no list.";

	private static final String CHANGED = "Another version is current, of the property or of its list (`listVersion`). "
			+ "Nothing was changed.";

	private final VersionReader versions;

	private final ConfigWriter writer;

	private final ValueRules rules;

	private final ConfigViews views;

	private final FreshReads reads;

	private final HistoryTurns turns;

	@Operation(summary = "List the configured applications, and what instances refuse or have missed")
	@GetMapping
	ResponseEntity<ApplicationsView> applications(
			@Parameter(description = "Also return the properties of this application.",
					example = "bikesvc") @RequestParam(required = false) @Nullable String selected,
			@Parameter(description = "Also return the properties whose key or value contains this text, in any case.",
					example = "redis") @RequestParam(required = false) @Nullable String search,
			HttpServletRequest request) throws InterruptedException {
		String valid = (selected != null) ? PropertyKey.requireValidApplication(selected) : null;
		SecretAccess access = SecretAccess.of(request);
		return FreshReads.respond(this.views.applications(this.reads.snapshot(), valid, search, access));
	}

	/**
	 * Returns the stored and the deleted properties of an application, with their usage.
	 * An unknown application is not an error, and has no properties.
	 */
	@Operation(summary = "Get the configuration of an application",
			description = "The field usage says which instances use a value, and why others do not. "
					+ "Its warnings name side effects, such as a stored list that hides the application's own list.")
	@GetMapping("/{application}")
	ResponseEntity<ApplicationView> application(@PathVariable String application) throws InterruptedException {
		String valid = PropertyKey.requireValidApplication(application);
		return FreshReads.respond(this.views.application(this.reads.snapshot(), valid));
	}

	@Operation(summary = "List the versions of a property",
			description = "The latest comes first. roster.config.versions versions are kept, until 30 days after a "
					+ "deletion. To roll back, write an old value again.")
	@ApiResponse(responseCode = "404", description = "The property has no versions.")
	@GetMapping("/{application}/{key}/versions")
	ResponseEntity<VersionsView> versions(@PathVariable String application, @PathVariable String key)
			throws KeeperException, InterruptedException {
		PropertyKey valid = PropertyKey.createValidated(application, key);
		this.turns.awaitTurn(valid);
		return FreshReads.respond(this.versions.versions(this.reads.snapshot(), valid));
	}

	/**
	 * Validates and writes a value, subject to the {@code If-Match} or
	 * {@code If-None-Match} header. Records the change with its author and reason in the
	 * history of the property, and deletes surplus old versions. Responds with the
	 * property and its new version as the {@code ETag}, or with 400 to an invalid name,
	 * header or value.
	 */
	@Operation(summary = "Write a property",
			description = "Rejected are whole files, encrypted values that cannot be decrypted, and placeholders "
					+ "that refer to the property itself.")
	@ApiResponse(responseCode = "412", description = CHANGED)
	@PutMapping("/{application}/{key}")
	ResponseEntity<PropertyView> write(@PathVariable String application, @PathVariable String key,
			@RequestBody ValueBody body,
			@RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
			@RequestHeader(name = HttpHeaders.IF_NONE_MATCH, required = false) @Nullable String ifNoneMatch,
			@Parameter(description = LIST_VERSION,
					example = ListVersion.EXAMPLE) @RequestParam(required = false) @Nullable String listVersion,
			HttpServletRequest request) throws KeeperException, InterruptedException {
		PropertyKey valid = PropertyKey.createValidated(application, key);
		Precondition condition = Precondition.fromHeaders(ifMatch, ifNoneMatch)
			.withListVersion("listVersion", listVersion);
		String value = body.requireValue();
		List<Edit> edits = List.of(new Edit(valid, value, condition));
		this.rules.validate(edits);
		this.rules.requireNoFile(valid, value);
		this.rules.requireNoValueInNewName(valid);
		edits.forEach(this.rules::requireNoSpaceInNewName);
		Author author = Author.of(request, body.reason());
		Boolean masked = edits.getFirst().carriesMask() ? true : null;
		StepView step = this.writer.write(edits, author);
		var view = new PropertyView(value, step.version(), author.by(), author.reason(), step.at(), null, null, masked,
				valid);
		return ResponseEntity.ok().eTag("\"" + step.version() + "\"").body(view);
	}

	/**
	 * Deletes a property, subject to the {@code If-Match} header, and responds with 204.
	 * Records the deletion with its author and reason in the history of the property.
	 */
	@Operation(summary = "Delete a property", description = "Running applications return to their own value.")
	@ApiResponse(responseCode = "404", description = "The property does not exist.")
	@ApiResponse(responseCode = "412", description = CHANGED)
	@ResponseStatus(HttpStatus.NO_CONTENT)
	@DeleteMapping("/{application}/{key}")
	ResponseEntity<@Nullable Void> delete(@PathVariable String application, @PathVariable String key,
			@RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
			@Parameter(description = LIST_VERSION,
					example = ListVersion.EXAMPLE) @RequestParam(required = false) @Nullable String listVersion,
			@RequestParam(required = false) @Nullable String reason, HttpServletRequest request)
			throws KeeperException, InterruptedException {
		Edit deletion = new Edit(PropertyKey.createValidated(application, key), null,
				Precondition.fromHeaders(ifMatch, null).withListVersion("listVersion", listVersion));
		this.writer.write(List.of(deletion), Author.of(request, reason));
		return ResponseEntity.noContent().build();
	}

}
