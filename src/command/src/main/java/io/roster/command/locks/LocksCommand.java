package io.roster.command.locks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.Locks;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster locks} command, which lists the locks in use and the scheduled tasks,
 * or the queue of one lock.
 */
@Command(name = "locks",
		description = "List the locks in use and the claims of scheduled tasks, or the holders and waiters of one lock.")
public final class LocksCommand extends Subcommand implements Callable<Integer> {

	@Parameters(arity = "0..1", paramLabel = "LOCK", description = "The name of a lock.")
	@Nullable String lock;

	@Override
	public Integer call() {
		String path = (this.lock != null) ? Locks.path(this.lock) : "/lock-service/locks";
		JsonObject found = createApi().read(path).requireSuccess();
		terminal().printJson(found);
		if (this.lock == null) {
			printLocks(found);
			printTasks(TaskReport.of(found));
		}
		else if (TaskReport.isTask(found)) {
			printClaims(found);
		}
		else {
			printQueue(found);
		}
		return exitCodeAfter(found, terminal().isJson);
	}

	private void printLocks(JsonObject list) {
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("LOCK", "HOLDER", "HELD FOR", "WAITERS", "LONGEST WAIT"));
		for (JsonObject entry : Api.entries(list, "locks")) {
			if (!TaskReport.isTask(entry) && entry.getInt("holders") + entry.getInt("waiters") > 0) {
				rows.add(List.of(Locks.displayName(entry.getString("name")), entry.getString("holder", "?"),
						formatDuration(entry, "heldMs"), Integer.toString(entry.getInt("waiters")),
						formatDuration(entry, "waitingMs")));
			}
		}
		printTable(rows, "Nobody holds a lock.");
		JsonObject totals = list.getObject("all");
		if (totals != null && totals.getInt("locks") > rows.size() - 1) {
			terminal().print("%d of %d locks, those with the longest waits. For another one: roster locks NAME"
				.formatted(rows.size() - 1, totals.getInt("locks")));
		}
	}

	private void printTasks(TaskReport report) {
		if (!report.tasks().isEmpty()) {
			terminal().print("");
			terminal().printTable(report.table());
		}
		if (report.count() > report.tasks().size()) {
			terminal().print("%d of %s. The search in the console finds the others.".formatted(report.tasks().size(),
					Terminal.formatCount(report.count(), "scheduled task")));
		}
	}

	private void printClaims(JsonObject queue) {
		terminal().print(Terminal.escape("Scheduled task " + TaskReport.Task.of(queue).line()));
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("", "DUE", "SINCE", "LEASE"));
		addQueueRows(queue, "holders", "claim", rows);
		addQueueRows(queue, "waiters", "waits", rows);
		terminal().printTable(rows);
	}

	private void printQueue(JsonObject queue) {
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("", "OWNER", "SINCE", "LEASE"));
		addQueueRows(queue, "holders", "holds", rows);
		addQueueRows(queue, "waiters", "waits", rows);
		printTable(rows, "Nobody holds " + this.lock + ".");
	}

	private void printTable(List<List<String>> rows, String ifEmpty) {
		if (rows.size() == 1) {
			terminal().print(Terminal.escape(ifEmpty));
		}
		else {
			terminal().printTable(rows);
		}
	}

	private static void addQueueRows(JsonObject lock, String field, String label, List<List<String>> rows) {
		for (JsonObject entry : Api.entries(lock, field)) {
			String state = entry.isString("revoked") ? label + ", revoked" : label;
			String lease = entry.getString("lease", entry.getString("node", ""));
			rows.add(List.of(state, entry.getString("owner", "?"), formatDuration(entry, "sinceMs"), lease));
		}
	}

	private static String formatDuration(JsonObject from, String field) {
		return from.has(field) ? Terminal.formatDuration(Duration.ofMillis(from.getLong(field))) : "";
	}

}
