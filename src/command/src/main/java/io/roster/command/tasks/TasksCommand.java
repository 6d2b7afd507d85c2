package io.roster.command.tasks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.DurationConverter;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/**
 * The {@code roster tasks} command, which lists the scheduled tasks or the runs of one
 * task, and runs, pauses, resumes, stops or forgets a task.
 */
@Command(name = "tasks", synopsisSubcommandLabel = "[COMMAND]", addMethodSubcommands = false,
		description = "List the scheduled tasks with their last result, or the last runs of one task.",
		footer = { "", "A failed task does not change the exit code. For monitoring, use roster status.",
				"To list the runs of a task that has the name of a command, put -- before the name: roster tasks -- run" })
public final class TasksCommand extends Subcommand implements Callable<Integer> {

	private static final String TASK_HELP = "The name of a task, such as Billing.sendInvoices, or its id.";

	private static final String WHY_HELP = "The reason, which is recorded with the change.";

	@Parameters(arity = "0..1", paramLabel = "TASK", description = TASK_HELP)
	@Nullable String task;

	@Option(names = "--application", paramLabel = "NAME", scope = ScopeType.INHERIT,
			description = "Only the tasks of this application.")
	@Nullable String application;

	@Override
	public Integer call() {
		Api.Response response = read(createApi(), this.task);
		List<RecordedTask> tasks = RecordedTask.listOf(response);
		if (this.task == null) {
			printTasks(tasks);
		}
		else {
			requireAny(response, this.task);
			printRuns(tasks);
		}
		terminal().printJson(response.requireSuccess());
		return exitCodeAfter(response.requireSuccess(), terminal().isJson);
	}

	private Api.Response read(Api api, @Nullable String name) {
		List<String> query = new ArrayList<>(List.of("reported=true"));
		if (this.application != null) {
			query.add(Api.path("application=%s", this.application));
		}
		if (name != null) {
			query.add(Api.path("name=%s&runs=true", name));
		}
		Api.Response response = api.read(RecordedTask.PATH + "?" + String.join("&", query));
		if (response.isProblem("not-found")) {
			throw new Failure(Failure.REFUSED, "the server does not know the runs of tasks. "
					+ "Check that registry-server and lock-service are not older than this command");
		}
		return response;
	}

	/** A server with stale data cannot say that a task does not exist. */
	private void requireAny(Api.Response response, String name) {
		if (RecordedTask.listOf(response).isEmpty()) {
			response.requireCurrent();
			String owner = (this.application != null) ? " of " + this.application : "";
			throw new Failure(Failure.REFUSED,
					"no run of the task %s%s is recorded, and no instance reports it. See: roster tasks".formatted(name,
							owner));
		}
	}

	private void printTasks(List<RecordedTask> tasks) {
		if (tasks.isEmpty()) {
			terminal().print("No run of a task is recorded.");
			return;
		}
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("TASK", "APPLICATION", "LAST RUN", "RESULT", "DURATION", "LAST SUCCESS", "NEXT DUE"));
		for (RecordedTask each : tasks) {
			Optional<ListedRun> last = each.lastRun();
			rows.add(List.of(each.name(), each.application(), last.map(ListedRun::start).orElse("-"), each.state(),
					last.map(ListedRun::duration).orElse(""), each.lastSuccess(), each.nextDue()));
		}
		terminal().printTable(rows);
	}

	private void printRuns(List<RecordedTask> tasks) {
		printRuns(tasks.getFirst());
		for (RecordedTask other : tasks.subList(1, tasks.size())) {
			terminal().print("");
			printRuns(other);
		}
	}

	private void printRuns(RecordedTask shown) {
		terminal().print(Terminal.escape("Task          " + shown.title()));
		terminal().print(Terminal.escape("Id            " + shown.id()));
		terminal().print("Last success  " + shown.lastSuccess());
		terminal().print("Next due      " + shown.nextDue());
		shown.pause().ifPresent((text) -> terminal().print(Terminal.escape("Paused        " + text)));
		shown.missed().ifPresent((text) -> terminal().print(Terminal.escape("Missed        " + text)));
		terminal().print("");
		if (shown.runs().isEmpty()) {
			terminal().print("No run is recorded yet.");
			return;
		}
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("DUE", "START", "DURATION", "INSTANCE", "RESULT"));
		for (ListedRun run : shown.runs()) {
			rows.add(List.of(run.due(), run.start(), run.duration(), run.instance(), run.outcome()));
		}
		terminal().printTable(rows);
	}

	@Command(description = "Run a task now on one instance, and wait for the result.", footer = { "",
			"The run takes the task's lock, and ignores a pause and keepAtLeast. "
					+ "If no instance accepts the request within 30 s, the command fails, and the task does not run later. "
					+ "ShedLock's tasks cannot be run this way.",
			"Ctrl-C ends only the command: the run continues. With --json, the command prints the run when it has ended." },
			exitCodeListHeading = "%nExit codes:%n",
			exitCodeList = { "0:the run has succeeded", "1:the run has failed, or the request was refused",
					"64:the command line is wrong", "69:no server answers, or the result is unknown",
					"74:the run has lost its lock", "75:the run was skipped, for example because its lock is in use" })
	int run(@Parameters(paramLabel = "TASK", description = TASK_HELP) String name,
			@Option(names = "--why", paramLabel = "REASON", description = WHY_HELP) @Nullable String why,
			@Option(names = "--patience", paramLabel = "TIME", defaultValue = "2m", converter = DurationConverter.class,
					description = "How long to keep waiting while no server shows the accepted run, "
							+ "such as during an outage or while the run waits for its lock. "
							+ "2m by default. It does not limit the run.") Duration patience) {
		Api api = createApi();
		RecordedTask found = findOne(api, name);
		ListedRun run = new RequestedRun(api, terminal(), found, patience).execute(why);
		terminal().printJson(run.json());
		String duration = run.duration().isEmpty() ? "" : " after " + run.duration();
		terminal().print(Terminal.escape("Result%s: %s".formatted(duration, run.outcome())));
		return switch (run.result()) {
			case "succeeded" -> 0;
			case "lost" -> Failure.LOST;
			case "skipped" -> Failure.LATER;
			default -> Failure.REFUSED;
		};
	}

	@Command(description = "Skip the occurrences of a task until it is resumed.",
			footer = { "", "The pause survives restarts, and raises no alert. "
					+ "A run that is in progress continues, and roster tasks run still works." })
	void pause(@Parameters(paramLabel = "TASK", description = TASK_HELP) String name,
			@Option(names = "--why", required = true, paramLabel = "REASON",
					description = "The reason, which is shown with the task and in the audit trail.") String why) {
		Api api = createApi();
		RecordedTask found = findOne(api, name);
		terminal().printJson(api.change("PUT", found.path() + "/pause", Map.of("reason", why)));
		terminal().print(Terminal.escape("Paused the task %s. Its occurrences are skipped until: roster tasks resume %s"
			.formatted(found.title(), found.id())));
		if (found.isRunning()) {
			terminal().print("The run that is in progress continues.");
		}
	}

	@Command(description = "End the pause of a task.",
			footer = { "", "The task runs at its next due time. Skipped occurrences are not made up for." })
	void resume(@Parameters(paramLabel = "TASK", description = TASK_HELP) String name,
			@Option(names = "--why", paramLabel = "REASON", description = WHY_HELP) @Nullable String why) {
		Api api = createApi();
		RecordedTask found = findOne(api, name);
		terminal().printJson(api.change("DELETE", Api.withReason(found.path() + "/pause", why), null));
		String text = found.pause().isPresent() ? "Resumed the task %s." : "The task %s is not paused.";
		terminal().print(Terminal.escape(text.formatted(found.title())));
	}

	@Command(description = "End the lease of a task's current run, so that the next occurrence can run.",
			footer = { "", "The method is not interrupted, and still occupies its scheduler thread. "
					+ "It can overlap with the next run. To end the method, restart its instance." })
	void stop(@Parameters(paramLabel = "TASK", description = TASK_HELP) String name,
			@Option(names = "--run", paramLabel = "ID",
					description = "Change nothing unless this run is still in progress. "
							+ "With --json, roster tasks TASK shows the ids of the runs.") @Nullable String run,
			@Option(names = "--why", paramLabel = "REASON", description = WHY_HELP) @Nullable String why) {
		Api api = createApi();
		RecordedTask found = findOne(api, name);
		String path = found.path() + "/stop" + ((run != null) ? Api.path("?run=%s", run) : "");
		JsonObject response = api.change("POST", Api.withReason(path, why), null);
		terminal().printJson(response);
		for (JsonObject each : Api.entries(response, "stopped")) {
			ListedRun stopped = new ListedRun(each, found.now());
			terminal().print(Terminal.escape("Stopped the run of %s that started at %s on %s.".formatted(found.title(),
					stopped.start(), stopped.instance())));
		}
		// Rounded up, because the text promises a limit.
		Duration wait = Duration.ofSeconds(Math.ceilDiv(response.getLong("freeWithinMs"), 1000));
		terminal().print(wait.isZero() ? "Its lease has ended."
				: "Its lease ends within %s.".formatted(Terminal.formatDuration(wait)));
		terminal().print("The method is not interrupted, and still occupies its scheduler thread. "
				+ "To end the method, restart the instance.");
	}

	@Command(description = "Delete the recorded runs of a task, and so end its finding and its alert.",
			footer = { "", "Use it for a task that was removed or renamed. The command stops no task: "
					+ "the next run lists the task again." })
	void forget(@Parameters(paramLabel = "TASK", description = TASK_HELP) String name,
			@Option(names = "--last-run", paramLabel = "ID",
					description = "Change nothing unless this run is the newest one. "
							+ "With --json, roster tasks shows it as lastRun.id.") @Nullable String lastRun,
			@Option(names = "--why", paramLabel = "REASON", description = WHY_HELP) @Nullable String why) {
		Api api = createApi();
		RecordedTask found = findOne(api, name);
		String condition = Optional.ofNullable(lastRun)
			.or(() -> found.lastRun().map(ListedRun::id))
			.orElseThrow(
					() -> new Failure(Failure.REFUSED, "the task %s has no run to forget".formatted(found.title())));
		String path = found.path() + Api.path("?lastRun=%s", condition);
		api.change("DELETE", Api.withReason(path, why), null);
		terminal().printJson(Map.of("forgotten", found.json()));
		terminal().print(Terminal.escape("Forgot the task %s. Its last run: %s.".formatted(found.title(),
				found.lastRun().map(ListedRun::phrase).orElse("none"))));
	}

	private RecordedTask findOne(Api api, String name) {
		Api.Response response = read(api, name);
		requireAny(response, name);
		List<RecordedTask> tasks = RecordedTask.listOf(response);
		if (tasks.size() > 1) {
			throw new Failure(Failure.REFUSED,
					"%d tasks have the name %s. Add --application, or give one of the ids: %s".formatted(tasks.size(),
							name, String.join(", ", tasks.stream().map(RecordedTask::id).toList())));
		}
		return tasks.getFirst();
	}

}
