package io.roster.registry.appconfig;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.znode.Tasks;
import io.roster.http.stream.WriterThreads;
import io.roster.registry.appconfig.file.ConfigFile;
import io.roster.registry.changes.Author;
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
 * Changes several properties in one step.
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
		Author author = Author.of(request, null);
		return Tasks.bounded(this.tree.caughtUp().thenApplyAsync((done) -> {
			DiffView diff = DiffView.of(valid, file, this.tree);
			List<Edit> edits = diff.edits(valid);
			this.rules.require(edits);
			this.writer.check(edits, author);
			return diff;
		}, this.threads::execute));
	}

}
