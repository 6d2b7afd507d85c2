package io.roster.command.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Names;
import io.roster.command.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster config apply} command, which imports folders of configuration files.
 * Validates all files first, and then writes the changes in the {@link WriteOrder}.
 */
@Command(name = "apply", description = "Import a folder of files, named as for Spring Cloud Config Server.", footer = {
		"",
		"orders-eu.yml is the profile eu of orders if eu is selected, or if the folder has application-eu.yml or an "
				+ "on-profile line for eu. Usual names such as dev and prod need only another file of orders. "
				+ "An unknown suffix of an application's name is refused. "
				+ "All files are checked first, and their problems are listed. Then each application is written in one step. "
				+ "It can take two steps if values move between its files and application.yml. "
				+ "An application without a file is never changed." },
		exitCodeListHeading = "%nExit codes:%n",
		exitCodeList = { "0:success", "1:a file or a change was refused",
				"2:with --check, the stored values differ from the files",
				"75:with --require-use, the values are stored, but not known to be in use" })
final class ConfigApplyCommand extends Subcommand implements Callable<Integer> {

	/**
	 * The exit code of {@code --check} if the stored values differ from the files.
	 */
	private static final int DRIFT = 2;

	@Parameters(arity = "1..*", paramLabel = "FOLDER",
			description = "A folder with .yml, .yaml or .properties files. Subfolders and hidden files are not read.")
	private List<Path> folders = new ArrayList<>();

	@Option(names = "--application-names", paramLabel = "NAME", split = ",",
			description = "Names of applications, where the names of the files are ambiguous. The other files are read, too. "
					+ "A folder can list these names in its file .application-names, one in each line.")
	private List<String> names = new ArrayList<>();

	@Option(names = "--exclude", paramLabel = "FILE", split = ",",
			description = "Names of files to ignore, such as compose.yml. Each must exist. Their stored values stay, also with --prune.")
	private List<String> excluded = new ArrayList<>();

	@Option(names = "--prune",
			description = "Delete the stored values that an application's files lack, in all selected profiles.")
	private boolean prune;

	@Option(names = "--force", description = "Let --prune delete more than half of an application's values.")
	private boolean force;

	@Option(names = "--check", description = "Only show the changes, and exit with 2 if there are any.")
	private boolean check;

	@Mixin
	private final ProfileSelection profiles = new ProfileSelection();

	@Mixin
	private final TextReader reader = new TextReader();

	@Mixin
	private final WriteOptions options = new WriteOptions();

	/**
	 * Prints the files, their differences from the stored values, and any warnings.
	 * Unless {@code --check} or {@code --dry-run} is set, then writes the changes and
	 * waits for the running instances to report their use.
	 * @return 2 if {@code --check} finds differences, 1 or 75 if {@code --require-use} is
	 * not satisfied after a write, and otherwise 0
	 */
	@Override
	public Integer call() {
		ConfigRepository repository = new ConfigRepository(this.folders, this.excluded, this.names,
				Objects.requireNonNullElse(this.profiles.names(), List.of()), this.reader);
		refuseIfAny(repository.ambiguities());
		printFiles(repository);
		Api api = createApi();
		Comparisons comparisons = new Comparisons(api, this.profiles.names());
		List<ConfigDiff> diffs = compare(comparisons, repository);
		this.profiles.requireAmong(comparisons.foundProfiles());
		this.profiles.describeOthers(comparisons.foundProfiles()).map(Terminal::escape).ifPresent(terminal()::print);
		diffs.forEach((diff) -> diff.print(terminal(), null));
		repository.warnings().forEach(terminal()::printError);
		diffs.forEach((diff) -> diff.printWarnings(terminal()));
		List<String> withoutFiles = findApplicationsWithoutFiles(api, repository);
		refuseIfAny(repository.ambiguitiesWith(withoutFiles));
		if (!withoutFiles.isEmpty()) {
			terminal().printError("these applications have no file, and keep their stored values: "
					+ Names.abbreviated(withoutFiles));
		}
		if (!this.force && diffs.stream().noneMatch(ConfigDiff::hasValues)) {
			throw new Failure(Failure.REFUSED, "the files have no properties. If that is intended, add --force");
		}
		if (this.check) {
			return reportDrift(diffs);
		}
		if (this.prune && !this.force) {
			diffs.forEach(ConfigApplyCommand::requireMostValuesKept);
		}
		if (this.options.dryRun) {
			terminal().print("This is a dry run. Nothing was changed.");
			printJson(diffs);
			return 0;
		}
		write(api, diffs, comparisons);
		return awaitUse(api, diffs);
	}

	private void refuseIfAny(List<String> ambiguities) {
		if (!ambiguities.isEmpty()) {
			ambiguities.forEach(terminal()::printError);
			throw new Failure(Failure.REFUSED, "nothing was changed, because these file names are ambiguous");
		}
	}

	private void printFiles(ConfigRepository repository) {
		List<List<String>> rows = new ArrayList<>(List.of(List.of("FILE", "APPLICATION", "PROFILE")));
		for (ConfigRepository.Entry entry : repository.entries()) {
			String profile = this.profiles.includes(entry) ? entry.profile() : entry.profile() + " (not selected)";
			rows.add(List.of(entry.name(), entry.application(), profile));
		}
		terminal().printTable(rows);
		terminal().print("");
	}

	private List<ConfigDiff> compare(Comparisons comparisons, ConfigRepository repository) {
		Map<String, UnreadFiles> unread = new HashMap<>();
		for (String application : repository.applications()) {
			Map<String, String> files = readFiles(repository, application, comparisons);
			if (!files.isEmpty()) {
				UnreadFiles unreadFiles = new UnreadFiles(repository, application, this.profiles);
				unread.put(application, unreadFiles);
				comparisons.add(application, files, this.prune && unreadFiles.allowPruning());
			}
		}
		List<ConfigDiff> diffs = comparisons.request();
		for (ConfigDiff diff : diffs) {
			Objects.requireNonNull(unread.get(diff.application()))
				.protect(diff, this.prune)
				.forEach(terminal()::printError);
		}
		if (!comparisons.problems().isEmpty()) {
			comparisons.problems().forEach(terminal()::printError);
			throw new Failure(Failure.REFUSED, "the check of the files failed, and nothing was changed");
		}
		return diffs;
	}

	private Map<String, String> readFiles(ConfigRepository repository, String application, Comparisons comparisons) {
		Map<String, String> texts = new HashMap<>();
		for (ConfigRepository.Entry entry : repository.entries()) {
			if (entry.application().equals(application)) {
				try {
					// The content of another environment's file stays on this machine.
					String text = this.profiles.includes(entry) ? this.reader.read(entry.file().toString()) : "";
					texts.put(entry.name(), text);
				}
				catch (Failure ex) {
					comparisons.addProblem(application, String.valueOf(ex.getMessage()));
				}
			}
		}
		return texts;
	}

	private static List<String> findApplicationsWithoutFiles(Api api, ConfigRepository repository) {
		List<String> withFiles = repository.applications();
		return ValueUsage.objects(api.get("/config"), "applications")
			.stream()
			.map((stored) -> stored.getString("name").split(",", 2)[0])
			.distinct()
			.filter((name) -> !withFiles.contains(name))
			.toList();
	}

	private int reportDrift(List<ConfigDiff> diffs) {
		printJson(diffs);
		List<String> drifted = diffs.stream().filter(ConfigDiff::hasChanges).map(ConfigDiff::application).toList();
		if (drifted.isEmpty()) {
			return 0;
		}
		terminal().printError("the stored values differ from the files: " + Names.abbreviated(drifted));
		return DRIFT;
	}

	/**
	 * Guards against a truncated file, and against a wrong folder that happens to contain
	 * an {@code application.yml}.
	 */
	private static void requireMostValuesKept(ConfigDiff diff) {
		if (diff.deletionCount() * 2 > diff.storedCount()) {
			throw new Failure(Failure.REFUSED,
					"nothing was changed, because --prune would delete %d of the %d values of %s. If the files are right, add --force"
						.formatted(diff.deletionCount(), diff.storedCount(), diff.application()));
		}
	}

	private void write(Api api, List<ConfigDiff> diffs, Comparisons comparisons) {
		List<ConfigDiff> unmasked = diffs.stream()
			.map((diff) -> diff.unmasked(() -> comparisons.repeatWithSecrets(diff.application())))
			.toList();
		for (WriteOrder.Step step : new WriteOrder(unmasked).steps()) {
			ConfigDiff diff = step.diff();
			try {
				diffs.get(unmasked.indexOf(diff)).json().putAll(diff.write(api, step.edits(), this.options.why));
			}
			catch (Failure ex) {
				terminal().printError("stopped at %s. Earlier applications stay written. Run the command again."
					.formatted(diff.application()));
				throw ex;
			}
			String label = step.isLast() ? "Written: " : "Written in part: ";
			terminal().print(label + Terminal.escape(diff.application()));
		}
	}

	private int awaitUse(Api api, List<ConfigDiff> diffs) {
		List<ConfigEdit> edits = diffs.stream()
			.flatMap((diff) -> diff.edits(this.options.requireUse).stream())
			.toList();
		UsageWait wait = new UsageWait(terminal(), api, this.options);
		diffs.forEach((diff) -> wait.omitWarnings(diff.warnings()));
		wait.await(edits, diffs.stream().mapToLong(ConfigDiff::latestVersion).max().orElse(0));
		diffs.forEach((diff) -> diff.addUsage(wait, edits));
		printJson(diffs);
		return wait.report(edits);
	}

	private void printJson(List<ConfigDiff> diffs) {
		JsonObject applications = new JsonObject();
		diffs.forEach((diff) -> applications.put(diff.application(), diff.json()));
		terminal().printJson(Map.of("dryRun", this.options.dryRun || this.check, "applications", applications));
	}

}
