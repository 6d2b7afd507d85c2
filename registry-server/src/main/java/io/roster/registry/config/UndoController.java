package io.roster.registry.config;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.thread.Tasks;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.stream.WriterThreads;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller that reverses a step of an application's configuration.
 */
@Tag(name = "Configuration")
@RestController
@RequestMapping("/api/v1/config/{application}/history/undo")
@RequiredArgsConstructor
class UndoController {

	private static final String REFUSED = "A value was written again since, or the history may be incomplete.";

	private final ConfigTree tree;

	private final ConfigWriter writer;

	private final ValueRules rules;

	private final ChangeLog changes;

	private final WriterThreads threads;

	@Operation(summary = "List what the undo of a step would change")
	@ApiResponse(responseCode = "404", description = "The application has no such step.")
	@ApiResponse(responseCode = "409", description = REFUSED)
	@GetMapping
	CompletableFuture<UndoView> previewUndo(@PathVariable String application,
			@Parameter(description = "The step. By default the latest.",
					example = "4294967320") @RequestParam(required = false) @Nullable String version,
			HttpServletRequest request) {
		Author author = Author.of(request, null);
		return plan(application, version).thenApply((undo) -> {
			this.writer.validate(undo.edits(), author);
			return UndoView.of(application, undo, null);
		});
	}

	/**
	 * The version is required, because the undo itself becomes the latest step. A request
	 * that is repeated after a lost response must not undo it.
	 */
	@Operation(summary = "Undo a step", description = "Writes a new step, with all profiles that the step has written.")
	@ApiResponse(responseCode = "404", description = "The application has no such step.")
	@ApiResponse(responseCode = "409", description = REFUSED)
	@PostMapping
	CompletableFuture<UndoView> undo(@PathVariable String application, @RequestBody UndoBody body,
			HttpServletRequest request) {
		String version = body.version();
		if (version == null) {
			throw new InvalidRequestException("version", "version is missing: name the step to undo.");
		}
		Author given = Author.of(request, body.reason());
		Author author = (given.reason() != null) ? given : new Author(given.by(), "Undo of step " + version);
		return plan(application, version).thenCompose((undo) -> {
			if (undo.edits().isEmpty()) {
				return CompletableFuture.completedFuture(UndoView.of(application, undo, null));
			}
			return this.writer.write(undo.edits(), author).thenApply((step) -> UndoView.of(application, undo, step));
		});
	}

	private CompletableFuture<Undo> plan(String application, @Nullable String version) {
		PropertyKey.requireValidApplication(application);
		if (version != null && !version.matches("\\d{1,19}")) {
			throw new InvalidRequestException("version", "version is that of a step, such as \"4294967320\".");
		}
		CompletableFuture<Void> current = this.tree.catchUp().thenCompose((done) -> this.changes.caughtUp());
		return Tasks.withTimeout(current.thenApplyAsync((done) -> {
			ApplicationHistory history = new ApplicationHistory(this.tree, application);
			Step step = history.steps()
				.stream()
				.filter((each) -> version == null || each.version().equals(version))
				.findFirst()
				.orElseThrow(() -> Problem.NO_SUCH_STEP
					.exception(application + ((version != null) ? " has no step " + version + "." : " has no steps.")));
			Undo undo = new Undo(history, step, this.tree, this.changes::hasTransaction, Instant.now());
			this.rules.validate(undo.edits());
			return undo;
		}, this.threads::execute));
	}

	@Schema(name = "ConfigurationUndo", description = "The step to undo.")
	record UndoBody(@Schema(description = "The version of the step.", example = "4294967320") @Nullable String version,
			@Schema(description = "Why.", example = "bad release") @Nullable String reason) {
	}

	@Schema(name = "ConfigurationUndoResult", description = "What the undo of a step changes.")
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record UndoView(@Schema(description = "Without a profile", example = "bikesvc") String application, Step step,
			@Schema(description = "before is stored now, and value after the undo") List<DiffView.Line> changes,
			@Schema(description = "The new step. Missing if nothing was written",
					example = "4294967325") @Nullable String version,
			@Schema(description = "When it was written") @Nullable Instant at) {

		static UndoView of(String context, Undo undo, @Nullable StepView written) {
			return new UndoView(PropertyKey.withoutProfile(context), undo.step(), undo.lines(),
					(written != null) ? written.version() : null, (written != null) ? written.at() : null);
		}

	}

}
