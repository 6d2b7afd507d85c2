package io.roster.command.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.locks.TaskReport;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.tasks.RecordedTask;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import picocli.CommandLine.Command;

/**
 * The {@code roster status} command, which summarizes the health of an installation. The
 * exit code is the level of the most severe finding.
 */
@Command(name = "status", description = "Say whether all is well, for people and for monitoring.", footer = { "",
		"If ZooKeeper has a problem, the command lists the state of each member, and names the cause and the remedy. "
				+ "With --json, quorum is true, false, or null if it is unknown. "
				+ "If the installation has a name, it is in the field installation.",
		"A service without an instance that is up gives the exit code 2, and a service that is partly down gives 1. "
				+ "One failed instance among many is only named. An instance that has died counts until it is replaced, "
				+ "for at most an hour. A normal stop does not count. "
				+ "If a program without Roster's starter leaves, that is only named while another instance is up.",
		"A service gives 2 while a caller sees too many of its requests fail, by default 20 percent or more. "
				+ "The percentage shown covers only the affected callers. "
				+ "An instance that most of its callers have ejected gives 1. Other trouble of callers is only named.",
		"A scheduled task gives 1 from a failed or lost run until its next success. "
				+ "It also gives 1 if an occurrence was missed and nothing has succeeded for one period plus a minute. "
				+ "A paused task is only named.",
		"A deadlock gives 2. So does a lock service that is gone, if it is configured or has answered before. "
				+ "See 'Findings' in the manual for all findings." },
		exitCodeListHeading = "%nExit codes:%n", exitCodeList = { "0:all is well", "1:something needs attention",
				"2:something does not work, no server answers, or the API key is refused" })
public final class StatusCommand extends Subcommand implements Callable<Integer> {

	private static final String FINDINGS = "/findings";

	private static final String INSTALLATION = "installation";

	private static final int MAX_LISTED_TASKS = 5;

	private static final String ZOOKEEPER = "ZooKeeper";

	private static final String TASKS = "Tasks";

	private final Map<String, String> summary = new LinkedHashMap<>();

	/** The further lines of a topic. */
	private final Map<String, List<String>> details = new LinkedHashMap<>();

	private final JsonObject fields = new JsonObject();

	private final List<Finding> findings = new ArrayList<>();

	@Override
	public Integer call() {
		Api api = createApi();
		try {
			collectStatus(api);
		}
		catch (Failure ex) {
			// The state is unknown, so assume the worst.
			terminal().printError(ex.getMessage());
			return Finding.CRITICAL;
		}
		printJson();
		if (this.fields.has(INSTALLATION)) {
			printTopic("Name", this.fields.getString(INSTALLATION));
		}
		this.summary.forEach(this::printTopic);
		this.findings.forEach(this::print);
		if (this.findings.isEmpty()) {
			terminal().print(terminal().green("All is well."));
		}
		return this.findings.stream().mapToInt(Finding::exitCode).max().orElse(0);
	}

	private void collectStatus(Api api) {
		JsonObject report = readFindings(api);
		List<JsonObject> listed = Api.entries(report, "findings");
		this.findings.addAll(Finding.fold(listed));
		boolean isStale = report.getBoolean("stale");
		if (!isStale) {
			int afterCritical = (int) this.findings.stream().filter(Finding::isCritical).count();
			this.findings.addAll(afterCritical,
					api.impairedServers()
						.stream()
						.map((url) -> Finding.of("WARNING", url + " has no current data. See: roster doctor"))
						.toList());
		}
		EnsembleReport ensemble = new EnsembleReport(api.get("/ensemble"), !isStale);
		this.summary.put(ZOOKEEPER, ensemble.summary());
		this.fields.put("quorum", ensemble.quorum());
		this.fields.put("members", ensemble.members());
		if (isStale || !ensemble.findings().isEmpty()) {
			this.details.put(ZOOKEEPER, ensemble.memberLines());
		}
		report.getObject("summary", new JsonObject())
			.forEach((topic, text) -> this.summary.put(topic, String.valueOf(text)));
		this.fields.put("claims", List.of());
		if (this.summary.containsKey(TASKS)) {
			collectTasks(api);
		}
	}

	/** Prefers a server that could read all parts. */
	private JsonObject readFindings(Api api) {
		Api.Response response = api.read(FINDINGS);
		JsonObject report = response.requireSuccess();
		if (response.installation() != null) {
			this.fields.put(INSTALLATION, response.installation());
		}
		if (!report.getBoolean("incomplete")) {
			return report;
		}
		return api.readFromOthers(FINDINGS)
			.map(Api.Response::requireSuccess)
			.filter((other) -> !other.getBoolean("incomplete"))
			.findFirst()
			.orElse(report);
	}

	private void collectTasks(Api api) {
		try {
			TaskReport claims = TaskReport.of(api.read("/lock-service/locks").requireSuccess());
			this.fields.put("claims", claims.tasks().stream().map(TaskReport.Task::json).toList());
			Api.Response response = api.read(RecordedTask.PATH);
			List<RecordedTask> recorded = response.isProblem("not-found") ? List.of() : RecordedTask.listOf(response);
			this.details.put(TASKS, taskLines(recorded, claims));
		}
		catch (Failure ex) {
			this.details.put(TASKS, List.of("not listed: " + ex.getMessage()));
		}
	}

	/** A task has only a claim if its client or the lock service records no runs. */
	private static List<String> taskLines(List<RecordedTask> recorded, TaskReport claims) {
		Set<String> names = recorded.stream().flatMap(RecordedTask::claimNames).collect(Collectors.toSet());
		List<String> all = Stream
			.concat(recorded.stream().sorted(RecordedTask.WORST_FIRST).map(RecordedTask::line),
					claims.tasks().stream().filter((claim) -> !names.contains(claim.name())).map(TaskReport.Task::line))
			.toList();
		List<String> lines = new ArrayList<>(all.stream().limit(MAX_LISTED_TASKS).toList());
		boolean hasAllClaims = claims.tasks().size() >= claims.count();
		int total = hasAllClaims ? all.size() : Math.max(all.size(), claims.count());
		int omitted = total - lines.size();
		if (omitted > 0) {
			lines.add("%d not shown. See: roster %s".formatted(omitted, recorded.isEmpty() ? "locks" : "tasks"));
		}
		return lines;
	}

	private void printTopic(String topic, String text) {
		terminal().print("%-11s%s".formatted(Terminal.escape(topic), Terminal.escape(text)));
		this.details.getOrDefault(topic, List.of())
			.forEach((line) -> terminal().print("%-11s%s".formatted("", Terminal.escape(line))));
	}

	private void print(Finding finding) {
		for (String line : finding.message().lines()) {
			String text = Terminal.escape(line);
			terminal().print(finding.isCritical() ? terminal().red(text) : terminal().yellow(text));
		}
	}

	private void printJson() {
		JsonObject json = new JsonObject();
		this.summary.forEach((topic, text) -> json.put(topic.toLowerCase(Locale.ROOT), text));
		json.putAll(this.fields);
		json.put("findings", this.findings.stream().filter((each) -> each.exitCode() > 0).map(Finding::json).toList());
		json.put("notices",
				this.findings.stream()
					.filter((each) -> each.exitCode() == 0)
					.map((each) -> each.message().text())
					.toList());
		terminal().printJson(json);
	}

}
