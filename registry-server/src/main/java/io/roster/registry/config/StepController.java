package io.roster.registry.config;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.roster.http.access.Caller;
import io.roster.http.access.ContextName;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemException;
import io.roster.registry.config.file.ConfigFile;
import io.roster.registry.config.file.Expansion;
import io.roster.registry.config.file.FileProblem;
import io.roster.registry.config.file.RepositoryFiles;
import io.roster.registry.shared.Deadline;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.findings.Sentences;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;

import org.springframework.http.HttpStatus;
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
@RequestMapping("/api/v1")
@RequiredArgsConstructor
class StepController {

	private static final int MAX_LISTED_PROBLEMS = 1000;

	private static final Set<Integer> BAD_FILE_STATUSES = Set.of(HttpStatus.BAD_REQUEST.value(),
			HttpStatus.CONTENT_TOO_LARGE.value());

	private final ConfigTree tree;

	private final ConfigWriter writer;

	private final ValueRules rules;

	/**
	 * Validates the changes, applies them atomically, and returns their version and time.
	 */
	@Operation(summary = "Change several properties", description = "All or none, in one transaction of up to 1 MB.")
	@ApiResponse(responseCode = "412",
			description = "A property, or one of the `lists`, has another version. Nothing was changed.")
	@PostMapping("/config/{application}")
	StepView changeProperties(@PathVariable String application, @RequestBody StepBody body, HttpServletRequest request)
			throws KeeperException, InterruptedException {
		List<Edit> edits = body.toEdits(PropertyKey.requireValidApplication(application));
		Author author = Author.of(request, body.reason());
		edits.forEach(this.rules::requireNoSpaceInNewName);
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
	@PostMapping("/config/{application}/file/diff")
	DiffView compareFile(@PathVariable String application, @RequestBody FileBody body, @Parameter(
			description = "Whether to reject two values for a property in one document, and nested YAML in properties. "
					+ "The problem has line. For properties, it also has the cause NESTED_YAML, or DUPLICATE with key and firstLine",
			example = "true") @RequestParam(defaultValue = "false") boolean checkProperties, HttpServletRequest request)
			throws KeeperException, InterruptedException {
		String valid = PropertyKey.requireValidApplication(application);
		FileBody checked = checkProperties ? body.checked() : body;
		ConfigFile file = checked.read();
		return compareAndValidate(valid, (config) -> {
			DiffView diff = DiffView.compare(valid, file, config);
			requireNoProblems(valid, file, diff);
			DiffView warned = diff.withWarnings(file.warnings(valid));
			return checkProperties ? warned.withStructure(checked.format(), file.foundProfiles()) : warned;
		}, request);
	}

	/**
	 * Compares the merged files with the stored values, and returns the differences and
	 * warnings. With {@code prune}, lists all stored values that the files lack as
	 * deletions. Writes nothing, but fails if the changes would be rejected.
	 */
	@Operation(summary = "List what the files of an application would change",
			description = "The files have the names and priorities of Spring Cloud Config Server. "
					+ "Shared files such as application.yml may be added. A value that Config Server would choose differently "
					+ "is rejected if the application has no stored values, and otherwise gets a warning.")
	@PostMapping("/config/{application}/files/diff")
	DiffView compareFiles(@PathVariable String application, @RequestBody FilesBody body, HttpServletRequest request)
			throws KeeperException, InterruptedException {
		String valid = PropertyKey.requireValidApplication(application);
		RepositoryFiles files = body.read(valid, new Expansion());
		return compareAndValidate(valid, (config) -> compare(valid, files, body, config), request);
	}

	/**
	 * Compares the files of several applications, as {@link #compareFiles} does. Begins
	 * no further application once the request has reached the limit of an
	 * {@link Expansion}, so that a repository of any size needs little memory.
	 */
	@Operation(summary = "List what the files of several applications would change",
			description = "The answer ends once the files have expanded to 4 MB. "
					+ "Ask again for the applications that it lacks.")
	@PostMapping("/config-files/diff")
	RepositoryDiffView compareRepository(@RequestBody RepositoryBody body, HttpServletRequest request)
			throws KeeperException, InterruptedException {
		Map<String, FilesBody> applications = body.requireApplications();
		requireMayConfigure(Caller.of(request).orElseThrow(), applications.keySet());
		Author author = Author.of(request, null);
		ConfigSnapshot config = this.tree.read(Deadline.start()).requireWhole();
		RepositoryDiffView view = new RepositoryDiffView(new LinkedHashMap<>(), new LinkedHashMap<>(), new TreeSet<>());
		long size = 0;
		for (Map.Entry<String, FilesBody> application : applications.entrySet()) {
			FilesBody files = body.withSharedFiles(application.getValue());
			size += addComparison(view, application.getKey(), files, config, author);
			if (size >= Expansion.MAX_SIZE) {
				break;
			}
		}
		return view;
	}

	private static void requireMayConfigure(Caller caller, Set<String> applications) {
		List<String> others = applications.stream().filter((name) -> !caller.mayConfigure(name)).toList();
		if (!others.isEmpty()) {
			throw Problem.FORBIDDEN.exception(caller.grant().explainRefusal(Sentences.names(others, others.size())));
		}
	}

	/** Returns the size that counts towards the limit of the request. */
	private long addComparison(RepositoryDiffView view, String application, FilesBody body, ConfigSnapshot config,
			Author author) {
		Expansion expansion = new Expansion();
		String problem;
		try {
			RepositoryFiles files = body.read(PropertyKey.requireValidApplication(application), expansion);
			DiffView diff = compare(application, files, body, config);
			this.writer.validate(diff.toEdits(application), author);
			view.applications().put(application, diff);
			view.profiles().addAll(files.values().foundProfiles());
			return expansion.size() + diff.sizeOfReplacedValues();
		}
		catch (InvalidRequestException ex) {
			problem = ex.reason();
		}
		catch (ProblemException ex) {
			if (!BAD_FILE_STATUSES.contains(ex.getStatusCode().value())) {
				throw ex;
			}
			problem = String.valueOf(ex.getBody().getDetail());
		}
		view.problems().put(application, problem);
		return expansion.size() + Expansion.sizeOf(application, problem.length());
	}

	private DiffView compare(String application, RepositoryFiles files, FilesBody body, ConfigSnapshot config) {
		ConfigFile values = files.values();
		DiffView diff = Boolean.TRUE.equals(body.prune()) ? DiffView.compareWithPruning(application, values, config)
				: DiffView.compare(application, values, config);
		requireNoProblems(application, values, diff);
		requireSameValuesAsConfigServer(application, files, config);
		return diff.withWarnings(files.warnings());
	}

	/**
	 * An application with stored values already runs with Roster's priorities, so it only
	 * gets warnings.
	 */
	private static void requireSameValuesAsConfigServer(String application, RepositoryFiles files,
			ConfigSnapshot config) {
		Set<FileProblem> differences = new LinkedHashSet<>();
		files.priorityDifferences().forEach((message) -> differences.add(new FileProblem(message, null)));
		if (!differences.isEmpty() && !hasStoredValues(application, config)) {
			throw new InvalidRequestException("files", toLines(differences));
		}
	}

	private static boolean hasStoredValues(String application, ConfigSnapshot config) {
		return config.requireLoadedValues()
			.children(config.root())
			.stream()
			.filter((node) -> ContextName.applicationOf(node.name()).equals(application))
			.anyMatch((node) -> !config.getProperties(node.name()).isEmpty());
	}

	private void requireNoProblems(String application, ConfigFile values, DiffView diff) {
		// A document for several profiles has the same problem in each.
		SequencedMap<FileProblem, String> fieldsByProblem = new LinkedHashMap<>();
		values.problems().forEach((problem) -> fieldsByProblem.put(problem, "files"));
		Consumer<Edit> validator = this.rules
			.validatorFor(diff.changes().stream().map((line) -> line.toEdit(application)).toList());
		for (DiffView.Line line : diff.changes()) {
			try {
				PropertyKey.createValidated(application, line.key());
				this.rules.requireNoSpaceInNewName(line.toEdit(application));
				validator.accept(line.toEdit(application));
			}
			catch (InvalidRequestException ex) {
				fieldsByProblem.put(values.problemOf(line.profile(), line.key(), ex.reason()), ex.field());
			}
		}
		if (!fieldsByProblem.isEmpty()) {
			Map.Entry<FileProblem, String> first = fieldsByProblem.firstEntry();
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

	private DiffView compareAndValidate(String application, Function<ConfigSnapshot, DiffView> comparison,
			HttpServletRequest request) throws KeeperException, InterruptedException {
		Author author = Author.of(request, null);
		DiffView diff = comparison.apply(this.tree.read(Deadline.start()).requireWhole());
		this.writer.validate(diff.toEdits(application), author);
		return diff;
	}

}
