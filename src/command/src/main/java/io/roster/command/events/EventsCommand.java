package io.roster.command.events;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.InstanceEvent;
import io.roster.command.api.Locks;
import io.roster.command.api.StatusReason;
import io.roster.command.services.Host;
import io.roster.command.services.LanesCommand;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.tasks.ListedRun;
import io.roster.command.tasks.RecordedTask;
import io.roster.command.terminal.DurationConverter;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster events} command, which lists instance events, changes by operators,
 * lock revocations, failed runs of tasks and leader elections.
 */
@Command(name = "events",
		description = "Show what happened: instances that came and went, changes of operators, revoked locks, "
				+ "failed and lost runs of tasks, and elections.",
		footer = "Equal events are one line, with the time of the last one. --json has each event.")
public final class EventsCommand extends Subcommand implements Callable<Integer> {

	private static final String ZOOKEEPER = "ZooKeeper";

	/** The number of changes that the audit trail can keep. */
	private static final int TRAIL_LIMIT = 11_000;

	@Parameters(arity = "0..1", paramLabel = "NAME",
			description = "Only the events of this service with its lanes and profiles, or of this application or lock.")
	@Nullable String name;

	@Option(names = "--host", paramLabel = "HOST",
			description = "Only the events of the instances with this address, also if they have left.")
	@Nullable String host;

	@Option(names = "--since", paramLabel = "TIME", defaultValue = "1h", converter = DurationConverter.class,
			description = "How far to look back, such as 1h30m. 1h by default.")
	Duration since = Duration.ZERO;

	private final Set<String> missingTopics = new HashSet<>();

	private boolean hasTasks;

	@Override
	public Integer call() {
		if (this.host != null && this.name != null) {
			throw usageError("name either NAME or --host");
		}
		Host host = (this.host != null) ? new Host(this.host) : null;
		Api api = createApi();
		// Event lists do not show whether they are stale, so probe the server first.
		Api.Response config = api.read(Api.PROBE);
		JsonObject applications = config.requireSuccess();
		List<Event> all = readWantedEvents(api, host);
		List<Event> events = all.stream()
			.filter((event) -> Duration.between(event.at(), config.serverTime()).compareTo(this.since) <= 0)
			.sorted(Comparator.comparing(Event::at))
			.toList();
		terminal().printJson(Map.of("events", events.stream().map(Event::json).toList()));
		if (!events.isEmpty()) {
			print(events);
		}
		else if (!config.isStale() && !terminal().isJson) {
			if (this.name != null) {
				requireKnown(api, applications, this.name);
			}
			terminal().print("Nothing happened in the last %s.".formatted(Terminal.formatDuration(this.since)));
			if (host != null && !all.isEmpty()) {
				Instant last = Collections.max(all, Comparator.comparing(Event::at)).at();
				terminal()
					.print("The last event was at %s. To see it, raise --since.".formatted(Terminal.formatTime(last)));
			}
		}
		return exitCodeAfter(applications, false);
	}

	private List<Event> readWantedEvents(Api api, @Nullable Host host) {
		if (host != null) {
			return readEvents(api, host);
		}
		return (this.name != null) ? readEvents(api, this.name, within()) : readEvents(api);
	}

	/** Returns the query parameter with which the server leaves out older events. */
	private String within() {
		return "&within=" + (this.since.toSeconds() + 1) + "s";
	}

	/**
	 * Fails if the server knows nothing about the host, which suggests a typing error.
	 */
	private List<Event> readEvents(Api api, Host host) {
		JsonObject history = host.readHistory(api);
		List<Event> all = new ArrayList<>();
		Set<String> addresses = new HashSet<>(Set.of(host.address().toLowerCase(Locale.ROOT)));
		for (JsonObject event : Api.entries(history, "events")) {
			all.addFirst(toInstanceEvent(InstanceEvent.of(event)));
			addresses.add(event.getString("address").toLowerCase(Locale.ROOT));
		}
		for (JsonObject change : readChanges(api, "&area=INSTANCE" + within())) {
			String address = change.getString("endpoint", "").replaceFirst(":\\d+$", "");
			if (addresses.contains(address.toLowerCase(Locale.ROOT))) {
				all.add(toChangeEvent(change));
			}
		}
		if (history.getBoolean("more")) {
			terminal().printError("warning: the oldest events of this host are not shown");
		}
		if (all.isEmpty() && !terminal().isJson) {
			host.read(api).requireSuccess();
		}
		return all;
	}

	private List<Event> readEvents(Api api, String name, String within) {
		String filter = Api.path("&name=%s", name) + within;
		List<Event> all = readInstanceEvents(api, filter);
		for (JsonObject change : readChanges(api, filter)) {
			if (!change.getString("area").equals("LANE")) {
				all.add(toChangeEvent(change));
			}
		}
		if (name.equals(ZOOKEEPER)) {
			all.addAll(readElections(api));
		}
		all.addAll(readFailedRuns(api, Api.path("&application=%s", name)));
		// The audit trail has no filter for the application of a task.
		all.addAll(readAuditTrail(api, within));
		// During an upgrade, a server may not know the filters yet.
		all.removeIf((event) -> !event.belongsTo(name));
		all.addAll(readShareChanges(api, name, all, within));
		return all;
	}

	/**
	 * Reads the changes of the lane with this name, and of the lanes that the service
	 * has, or has had in its events.
	 */
	private List<Event> readShareChanges(Api api, String name, List<Event> events, String within) {
		List<JsonObject> changes = readChanges(api, "&area=LANE" + within);
		if (changes.isEmpty()) {
			return List.of();
		}
		Set<String> lanes = new HashSet<>(Set.of(name));
		for (JsonObject lane : LanesCommand.readLanesOf(api, name, terminal())) {
			lanes.add(lane.getString("name"));
		}
		for (Event event : events) {
			String lane = LanesCommand.laneOf(event.name(), name);
			if (lane != null) {
				lanes.add(lane);
			}
		}
		return changes.stream()
			.map(EventsCommand::toChangeEvent)
			.filter((event) -> lanes.contains(event.name()))
			.toList();
	}

	private List<Event> readEvents(Api api) {
		List<Event> all = readInstanceEvents(api, within());
		readChanges(api, within()).forEach((change) -> all.add(toChangeEvent(change)));
		all.addAll(readElections(api));
		all.addAll(readAuditTrail(api, within()));
		all.addAll(readFailedRuns(api, ""));
		return all;
	}

	private static List<Event> readInstanceEvents(Api api, String filter) {
		List<Event> events = new ArrayList<>();
		api.readPages("/events?limit=1000&after=%s" + filter.replace("%", "%%"), "events",
				(event) -> events.add(toInstanceEvent(InstanceEvent.of(event))));
		return events;
	}

	private static List<JsonObject> readChanges(Api api, String filter) {
		return Api.entries(api.get("/changes?limit=" + TRAIL_LIMIT + filter), "changes");
	}

	private static List<Event> readElections(Api api) {
		return Api.entries(api.get("/ensemble/elections"), "elections")
			.stream()
			.map(EventsCommand::toElectionEvent)
			.toList();
	}

	private List<Event> readAuditTrail(Api api, String filter) {
		List<Event> events = new ArrayList<>();
		try {
			api.readPages(Api.AUDIT_TRAIL + filter.replace("%", "%%"), "records", (entry) -> {
				if (List.of("REVOKED", "FORCED").contains(entry.getString("change"))) {
					events.add(toRevocationEvent(entry));
				}
				else if (entry.isString("task")) {
					events.add(toTaskActionEvent(entry));
				}
			});
		}
		catch (Failure ex) {
			warnOfMissing("actions on tasks and revocations", ex);
		}
		return events;
	}

	private List<Event> readFailedRuns(Api api, String filter) {
		List<Event> events = new ArrayList<>();
		try {
			Api.Response response = api.read(RecordedTask.PATH + "?runs=true&reported=true" + filter);
			response.requireCurrent();
			for (RecordedTask task : RecordedTask.listOf(response)) {
				this.hasTasks = true;
				task.failures().forEach((run) -> events.add(toRunEvent(task, run)));
			}
		}
		catch (Failure ex) {
			warnOfMissing("runs of tasks", ex);
		}
		return events;
	}

	/** The other events require neither the operator role nor a lock service. */
	private void warnOfMissing(String topic, Failure cause) {
		if (this.missingTopics.add(topic)) {
			terminal().printError(topic + " are not shown: " + cause.getMessage());
		}
	}

	private void requireKnown(Api api, JsonObject applications, String name) {
		if (!name.equals(ZOOKEEPER) && !this.hasTasks && !Api.hasNamed(applications, "applications", name)
				&& readEvents(api, name, "").isEmpty() && !Api.hasNamed(api.get("/services"), "services", name)) {
			throw new Failure(Failure.REFUSED, "no service, application or event has the name " + name);
		}
	}

	private static Event toInstanceEvent(InstanceEvent event) {
		return new Event(event.at(), event.service(), event.address() + " " + event.text(), false, event.reason());
	}

	private static Event toChangeEvent(JsonObject change) {
		String detail = change.getString("detail", "");
		String description = switch (change.getString("area")) {
			case "CONFIGURATION" -> "%s: %s → %s".formatted(detail, change.getString("before", "(none)"),
					change.getString("value", "(deleted)"));
			case "LANE" -> "share of the lane: " + change.getString("before") + " → " + change.getString("value");
			case "ZNODE" -> change.getString("action").toLowerCase(Locale.ROOT);
			default -> {
				String instance = change.getString("endpoint", change.getString("path"));
				if (detail.isEmpty()) {
					yield instance + " " + change.getString("action").toLowerCase(Locale.ROOT);
				}
				yield instance + " set to " + detail;
			}
		};
		String reason = change.getString("reason");
		String text = description + ", by " + change.getString("by");
		if (reason != null) {
			text += " (" + reason + ")";
		}
		return new Event(Instant.parse(change.getString("at")), change.getString("name", change.getString("path")),
				text);
	}

	private static Event toRevocationEvent(JsonObject entry) {
		String role = entry.getString("state", "").equals("WAITING") ? "waiter" : "holder";
		String owner = entry.getString("owner", entry.getString("lease", entry.getString("node", "?")));
		String action = entry.getString("change").equals("FORCED") ? "removed by force" : "revoked";
		String text = role + " " + owner + " " + action + describeOperator(entry);
		return new Event(Instant.parse(entry.getString("at")), entry.getString("lock"), text, true, null);
	}

	/** The field {@code lock} has the name of the task. */
	private static Event toTaskActionEvent(JsonObject entry) {
		String task = entry.getString("lock");
		String action = switch (entry.getString("change")) {
			case "TASK_RUN" -> "requested";
			case "TASK_PAUSE" -> "paused";
			case "TASK_RESUME" -> "resumed";
			case "TASK_STOP" -> "stopped";
			case "TASK_FORGET" -> "forgotten";
			default -> entry.getString("change");
		};
		return new Event(Instant.parse(entry.getString("at")), entry.getString("application", task),
				"task " + task + " " + action + describeOperator(entry));
	}

	private static String describeOperator(JsonObject entry) {
		String text = "";
		if (entry.isString("by")) {
			text += ", by " + entry.getString("by");
		}
		if (entry.isString("reason")) {
			text += " (" + entry.getString("reason") + ")";
		}
		return text;
	}

	private static Event toRunEvent(RecordedTask task, ListedRun run) {
		String name = run.application().isEmpty() ? task.name() : run.application();
		String place = run.instance().isEmpty() ? "" : " on " + run.instance();
		return new Event(run.end(), name, "task %s%s %s".formatted(task.name(), place, run.outcome()));
	}

	private static Event toElectionEvent(JsonObject election) {
		int winner = election.getInt("winner");
		int before = election.getObject("before").getInt("leader");
		String rest = (winner == before) ? " again" : ", before: member " + before;
		return new Event(Instant.parse(election.getString("at")), ZOOKEEPER, "member " + winner + " leads" + rest);
	}

	private void print(List<Event> events) {
		Map<List<String>, List<Event>> lines = new LinkedHashMap<>();
		for (Event event : events) {
			List<String> key = List.of(event.name(), event.text());
			// Remove and reinsert the entry to move its row to the end.
			List<Event> occurrences = Objects.requireNonNullElseGet(lines.remove(key), ArrayList::new);
			occurrences.add(event);
			lines.put(key, occurrences);
		}
		List<List<String>> rows = new ArrayList<>(List.of(List.of("WHEN", "NAME", "WHAT")));
		for (List<Event> occurrences : lines.values()) {
			Event last = occurrences.getLast();
			String text = last.text();
			if (occurrences.size() > 1) {
				text += ", %d times since %s".formatted(occurrences.size(),
						Terminal.formatTime(occurrences.getFirst().at()));
			}
			rows.add(List.of(Terminal.formatTime(last.at()), last.displayName(), text));
		}
		terminal().printTable(rows);
	}

	private record Event(Instant at, String name, String text, boolean isOfLock, @Nullable StatusReason reason) {

		Event(Instant at, String name, String text) {
			this(at, name, text, false, null);
		}

		String displayName() {
			return this.isOfLock ? Locks.displayName(this.name) : this.name;
		}

		boolean belongsTo(String wanted) {
			if (this.isOfLock) {
				return this.name.equals(Locks.storedName(wanted));
			}
			return this.name.equals(wanted) || this.name.startsWith(wanted + "@") || this.name.startsWith(wanted + ",");
		}

		JsonObject json() {
			JsonObject json = JsonObject.builder()
				.value("at", this.at.toString())
				.value("name", this.name)
				.value("text", this.text)
				.done();
			if (this.reason != null) {
				json.put("reason",
						JsonObject.builder()
							.value("cause", this.reason.cause())
							.value("detail", this.reason.detail())
							.done());
			}
			return json;
		}

	}

}
