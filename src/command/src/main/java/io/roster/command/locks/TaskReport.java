package io.roster.command.locks;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.Locks;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled tasks in a list of locks.
 *
 * @param tasks the listed tasks, the latest due time first
 * @param count the number of all tasks, including those that a long list omits
 */
public record TaskReport(List<Task> tasks, int count) {

	/**
	 * Extracts the scheduled tasks from a list of locks. The count is the server's total,
	 * or the number of listed tasks if the server sends none.
	 */
	public static TaskReport of(JsonObject list) {
		List<Task> tasks = Api.entries(list, "locks")
			.stream()
			.filter(TaskReport::isTask)
			.map(Task::of)
			.sorted(Comparator.comparing(Task::due).reversed())
			.toList();
		return new TaskReport(tasks, list.getObject("all", new JsonObject()).getInt("tasks", tasks.size()));
	}

	/** Returns whether a lock stores the claims of a scheduled task. */
	public static boolean isTask(JsonObject lock) {
		return lock.has("task");
	}

	/**
	 * Returns a header row, and a row with the name, the last due time and the lock of
	 * each task. A last column has the applications, if any claim names one.
	 */
	List<List<String>> table() {
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("TASK", "LAST DUE", "STORED AS", "APPLICATION"));
		for (Task task : this.tasks) {
			rows.add(List.of(task.name(), Terminal.formatTime(task.due()), Locks.displayName(task.lock()),
					Objects.requireNonNullElse(task.application(), "?")));
		}
		if (this.tasks.stream().allMatch((task) -> task.application() == null)) {
			rows.replaceAll((row) -> row.subList(0, row.size() - 1));
		}
		return rows;
	}

	/**
	 * A scheduled task, with its last due time, the name of the lock that stores its
	 * claims, and the application that the last claim names.
	 */
	public record Task(String name, Instant due, String lock, @Nullable String application) {

		/**
		 * Creates a task from a lock's JSON, whose field {@code task} must hold the name
		 * and the due time.
		 */
		static Task of(JsonObject lock) {
			JsonObject task = lock.getObject("task");
			return new Task(task.getString("name"), Instant.parse(task.getString("due")), lock.getString("name"),
					lock.getString("application"));
		}

		/**
		 * Returns the name, the last due time and the application, if known, such as
		 * "Shop.mail: last due 12:00:00, claimed by shop".
		 */
		public String line() {
			String line = "%s: last due %s".formatted(this.name, Terminal.formatTime(this.due));
			return (this.application != null) ? line + ", claimed by " + this.application : line;
		}

		/**
		 * Returns a JSON object with the fields {@code name}, {@code due} (in ISO 8601)
		 * and {@code lock}, and with {@code application} if it is known.
		 */
		public JsonObject json() {
			JsonObject json = JsonObject.builder()
				.value("name", this.name)
				.value("due", this.due.toString())
				.value("lock", this.lock)
				.done();
			if (this.application != null) {
				json.put("application", this.application);
			}
			return json;
		}

	}

}
