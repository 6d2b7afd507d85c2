package io.roster.command.tasks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import io.roster.command.api.Api;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/**
 * The {@code roster tasks} command, which lists the scheduled tasks or the runs of one
 * task, and forgets a task.
 */
@Command(name = "tasks", synopsisSubcommandLabel = "[COMMAND]",
		description = "List the scheduled tasks with their last result, or the last runs of one task.",
		footer = { "", "A failed task does not change the exit code. For monitoring, use roster status." })
public final class TasksCommand extends Subcommand implements Callable<Integer> {

	private static final String TASK_HELP = "The name of a task, such as Billing.sendInvoices, or its id.";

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
		List<String> query = new ArrayList<>();
		if (this.application != null) {
			query.add(Api.path("application=%s", this.application));
		}
		if (name != null) {
			query.add(Api.path("name=%s&runs=true", name));
		}
		Api.Response response = api.read(RecordedTask.PATH + (query.isEmpty() ? "" : "?" + String.join("&", query)));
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
					"no run of the task %s%s is recorded. See: roster tasks".formatted(name, owner));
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
			TaskRun last = each.lastRun();
			rows.add(List.of(each.name(), each.application(), last.start(), last.result() + each.earlierRuns(),
					last.duration(), each.lastSuccess(), each.nextDue()));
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
		terminal().print("");
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("DUE", "START", "DURATION", "INSTANCE", "RESULT"));
		for (TaskRun run : shown.runs()) {
			String result = run.detail().isEmpty() ? run.result() : run.result() + ": " + run.detail();
			rows.add(List.of(run.due(), run.start(), run.duration(), run.instance(), result));
		}
		terminal().printTable(rows);
	}

	@Command(description = "Delete the recorded runs of a task, and so end its finding and its alert.",
			footer = { "", "Use it for a task that was removed or renamed. The command stops no task: "
					+ "the next run lists the task again." })
	void forget(@Parameters(paramLabel = "TASK", description = TASK_HELP) String name,
			@Option(names = "--last-run", paramLabel = "ID",
					description = "Change nothing unless this run is the newest one. "
							+ "With --json, roster tasks shows it as lastRun.id.") @Nullable String lastRun,
			@Option(names = "--why", paramLabel = "REASON",
					description = "The reason, for the log of lock-service.") @Nullable String why) {
		Api api = createApi();
		RecordedTask found = findOne(api, name);
		String condition = (lastRun != null) ? lastRun : found.lastRun().id();
		String path = RecordedTask.PATH + Api.path("/%s?lastRun=%s", found.id(), condition);
		api.change("DELETE", Api.withReason(path, why), null);
		terminal().printJson(Map.of("forgotten", found.json()));
		terminal().print(Terminal
			.escape("Forgot the task %s. Its last run: %s.".formatted(found.title(), found.lastRun().phrase())));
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
