package io.roster.registry.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.roster.coordination.thread.Tasks;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.stream.WriterThreads;
import io.roster.registry.config.file.ConfigFile;
import io.roster.registry.config.file.FileProblem;
import io.roster.registry.config.file.RepositoryFiles;
import io.roster.registry.shared.changes.Author;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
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

	private static final int MAX_LISTED_PROBLEMS = 1000;

	private final ConfigTree tree;

	private final ConfigWriter writer;

	private final ValueRules rules;

	private final WriterThreads threads;

	/**
	 * Validates the changes, applies them atomically, and returns their version and time.
	 */
	@Operation(summary = "Change several properties", description = "All or none, in one transaction of up to 1 MB.")
	@PostMapping
	CompletableFuture<StepView> changeProperties(@PathVariable String application, @RequestBody StepBody body,
			HttpServletRequest request) {
		List<Edit> edits = body.toEdits(PropertyKey.requireValidApplication(application));
		Author author = Author.of(request, body.reason());
		this.rules.validate(edits);
		return this.writer.write(edits, author);
	}

	/**
	 * Compares a file with the stored values, and returns the differences and warnings.
	 * Writes nothing, but fails if the changes would be rejected.
	 */
	@Operation(summary = "List what a file would change",
			description = "With checkProperties, a YAML or properties file is rejected if a document has two values "
					+ "for a property. So is nested YAML in a properties file.")
	@PostMapping("/file/diff")
	CompletableFuture<DiffView> compareFile(@PathVariable String application, @RequestBody FileBody body, @Parameter(
			description = "Whether to reject two values for a property in one document, and nested YAML in properties. "
					+ "The problem has line. For properties, it also has the cause NESTED_YAML, or DUPLICATE with key and firstLine",
			example = "true") @RequestParam(defaultValue = "false") boolean checkProperties,
			HttpServletRequest request) {
		String valid = PropertyKey.requireValidApplication(application);
		FileBody checked = checkProperties ? body.checked() : body;
		ConfigFile file = checked.read();
		return compareAndValidate(valid, (config) -> {
			DiffView diff = DiffView.compare(valid, file, config);
			requireNoProblems(valid, file, diff);
			return diff.withWarnings(file.warnings(valid)).withFormat(checkProperties ? checked.format() : null);
		}, request);
	}

	/**
	 * Compares the merged files with the stored values, and returns the differences and
	 * warnings. With {@code prune}, lists all stored values that the files lack as
	 * deletions. Writes nothing, but fails if the changes would be rejected.
	 */
	@Operation(summary = "List what the files of an application would change",
			description = "The files have the names and priorities of Spring Cloud Config Server. "
					+ "Shared files such as application.yml may be added, to get warnings about their priority.")
	@PostMapping("/files/diff")
	CompletableFuture<DiffView> compareFiles(@PathVariable String application, @RequestBody FilesBody body,
			HttpServletRequest request) {
		String valid = PropertyKey.requireValidApplication(application);
		RepositoryFiles files = body.read(valid);
		ConfigFile values = files.values();
		List<String> warnings = files.warnings();
		boolean prune = Boolean.TRUE.equals(body.prune());
		return compareAndValidate(valid, (config) -> {
			DiffView diff = prune ? DiffView.compareWithPruning(valid, values, config)
					: DiffView.compare(valid, values, config);
			requireNoProblems(valid, values, diff);
			return diff.withWarnings(warnings);
		}, request);
	}

	private void requireNoProblems(String application, ConfigFile values, DiffView diff) {
		// A document for several profiles has the same problem in each.
		Map<FileProblem, String> fieldsByProblem = new LinkedHashMap<>();
		values.problems().forEach((problem) -> fieldsByProblem.put(problem, "files"));
		Consumer<Edit> validator = this.rules
			.validatorFor(diff.changes().stream().map((line) -> line.toEdit(application)).toList());
		for (DiffView.Line line : diff.changes()) {
			try {
				PropertyKey.createValidated(application, line.key());
				validator.accept(line.toEdit(application));
			}
			catch (InvalidRequestException ex) {
				fieldsByProblem.put(values.problemOf(line.profile(), line.key(), ex.reason()), ex.field());
			}
		}
		if (!fieldsByProblem.isEmpty()) {
			Map.Entry<FileProblem, String> first = fieldsByProblem.entrySet().iterator().next();
			throw new InvalidRequestException(first.getValue(), toLines(fieldsByProblem.keySet()),
					first.getKey().line());
		}
	}

	private static String toLines(Set<FileProblem> problems) {
		String lines = problems.stream()
			.limit(MAX_LISTED_PROBLEMS)
			.map(FileProblem::message)
			.collect(Collectors.joining("\n"));
		if (problems.size() > MAX_LISTED_PROBLEMS) {
			return lines + "\nThese are the first " + MAX_LISTED_PROBLEMS + " of " + problems.size() + " problems.";
		}
		return lines;
	}

	private CompletableFuture<DiffView> compareAndValidate(String application,
			Function<ConfigSnapshot, DiffView> comparison, HttpServletRequest request) {
		Author author = Author.of(request, null);
		return Tasks.withTimeout(this.tree.read().thenApplyAsync((config) -> {
			DiffView diff = comparison.apply(config.requireWhole());
			this.writer.validate(diff.toEdits(application), author);
			return diff;
		}, this.threads::execute));
	}

}
