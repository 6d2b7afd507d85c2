package io.roster.registry.config;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.roster.coordination.thread.Tasks;
import io.roster.http.stream.WriterThreads;
import io.roster.registry.config.file.ConfigFile;
import io.roster.registry.config.file.RepositoryFiles;
import io.roster.registry.shared.changes.Author;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Controller that changes several properties in one atomic step, and compares
 * configuration files with the stored values.
 */
@Tag(name = "Configuration")
@RestController
@RequestMapping("/api/v1/config/{application}")
@RequiredArgsConstructor
class StepController {

	private final ConfigTree tree;

	private final ConfigWriter writer;

	private final ValueRules rules;

	private final WriterThreads threads;

	@Operation(summary = "Change several properties", description = "All or none, in one transaction of up to 1 MB.")
	@PostMapping
	CompletableFuture<StepView> changeProperties(@PathVariable String application, @RequestBody StepBody body,
			HttpServletRequest request) {
		List<Edit> edits = body.edits(PropertyKey.validApplication(application));
		Author author = Author.of(request, body.reason());
		this.rules.require(edits);
		return this.writer.write(edits, author);
	}

	@Operation(summary = "List what a file would change")
	@PostMapping("/file/diff")
	CompletableFuture<DiffView> compareFile(@PathVariable String application, @RequestBody FileBody body,
			HttpServletRequest request) {
		String valid = PropertyKey.validApplication(application);
		ConfigFile file = body.read();
		return checked(valid, () -> DiffView.of(valid, file, this.tree).withWarnings(file.warnings(valid)), request);
	}

	@Operation(summary = "List what the files of an application would change",
			description = "The files have the names and priorities of Spring Cloud Config Server. "
					+ "Shared files such as application.yml may be added, to get warnings about their priority.")
	@PostMapping("/files/diff")
	CompletableFuture<DiffView> compareFiles(@PathVariable String application, @RequestBody FilesBody body,
			HttpServletRequest request) {
		String valid = PropertyKey.validApplication(application);
		RepositoryFiles files = body.read(valid);
		ConfigFile values = files.values();
		List<String> warnings = files.warnings();
		if (Boolean.TRUE.equals(body.prune())) {
			return checked(valid, () -> DiffView.pruning(valid, values, this.tree).withWarnings(warnings), request);
		}
		return checked(valid, () -> DiffView.of(valid, values, this.tree).withWarnings(warnings), request);
	}

	/**
	 * Catches up with ZooKeeper, and then runs the comparison. The returned future fails
	 * if the resulting changes would be rejected. No value is written.
	 */
	private CompletableFuture<DiffView> checked(String application, Supplier<DiffView> comparison,
			HttpServletRequest request) {
		Author author = Author.of(request, null);
		return Tasks.bounded(this.tree.caughtUp().thenApplyAsync((done) -> {
			DiffView diff = comparison.get();
			List<Edit> edits = diff.edits(application);
			this.rules.require(edits);
			this.writer.check(edits, author);
			return diff;
		}, this.threads::execute));
	}

}
