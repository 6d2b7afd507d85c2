package io.roster.command.status;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.InstanceEvent;
import io.roster.command.api.Locks;
import io.roster.command.config.ValueUsage;
import io.roster.command.locks.TaskReport;
import io.roster.command.services.CallOverview;
import io.roster.command.services.LanesCommand;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.ProblemMessage;
import io.roster.command.terminal.Terminal;
import picocli.CommandLine.Command;

/**
 * The {@code roster status} command, which summarizes the health of an installation. The
 * exit code is the level of the most severe finding.
 */
@Command(name = "status", description = "Say whether all is well, for people and for monitoring.", footer = { "",
		"If ZooKeeper has a problem, the command lists the state of each member, and names the cause and the remedy. "
				+ "With --json, quorum is true, false, or null if it is unknown.",
		"A service without an instance that is up gives the exit code 2, and a service that is partly down gives 1. "
				+ "One failed instance among many is only named. An instance that has died counts until it is replaced, "
				+ "for at most an hour. A normal stop does not count. "
				+ "If a program without Roster's starter leaves, that is only named while another instance is up.",
		"A service gives 2 while a caller sees too many of its requests fail, by default 20 percent or more. "
				+ "The percentage shown covers only the affected callers. "
				+ "An instance that most of its callers have ejected gives 1. Other trouble of callers is only named.",
		"A deadlock gives 2. So does a lock service that is gone, if it is configured or has answered before. "
				+ "See 'Findings' in the manual for all findings." },
		exitCodeListHeading = "%nExit codes:%n", exitCodeList = { "0:all is well", "1:something needs attention",
				"2:something does not work, no server answers, or the API key is refused" })
public final class StatusCommand extends Subcommand implements Callable<Integer> {

	/**
	 * The level of findings that are printed but do not affect the exit code.
	 */
	private static final int NOTICE = 0;

	private static final int WARNING = 1;

	private static final int CRITICAL = 2;

	private static final Duration LONG_WAIT = Duration.ofMinutes(1);

	/**
	 * The limit for the findings of one kind that are listed, and for the services whose
	 * instances are fetched to explain why they are not up.
	 */
	private static final int MAX_LISTED = 5;

	private static final String ZOOKEEPER = "ZooKeeper";

	private static final String TASKS = "Tasks";

	private final Map<String, String> summary = new LinkedHashMap<>();

	/** The state of each member. Empty if ZooKeeper has no problem. */
	private final List<String> memberLines = new ArrayList<>();

	private final JsonObject ensembleFields = new JsonObject();

	private final List<Finding> findings = new ArrayList<>();

	/** The findings that follow all real trouble, whatever its level. */
	private final List<Finding> plannedWork = new ArrayList<>();

	private TaskReport tasks = new TaskReport(List.of(), 0);

	@Override
	public Integer call() {
		Api api = createApi();
		try {
			collectStatus(api);
		}
		catch (Failure ex) {
			// The state is unknown, so assume the worst.
			terminal().printError(ex.getMessage());
			return CRITICAL;
		}
		this.findings.sort(Comparator.comparingInt(Finding::level).reversed());
		this.findings.addAll(this.plannedWork);
		printJson();
		this.summary.forEach(this::printTopic);
		this.findings.forEach(this::print);
		if (this.findings.isEmpty()) {
			terminal().print(terminal().green("All is well."));
		}
		return this.findings.stream().mapToInt(Finding::level).max().orElse(0);
	}

	private void collectStatus(Api api) {
		Api.Response response = api.read("/services");
		if (response.status() == HttpURLConnection.HTTP_UNAVAILABLE) {
			// A server that has never reached ZooKeeper can still ask the members.
			checkEnsemble(new EnsembleReport(api.get("/ensemble"), false));
			if (response.isNotReadYet()) {
				addFinding(CRITICAL,
						"The server has not read its data from ZooKeeper yet. Services and locks are unknown.");
			}
			else {
				addFinding(CRITICAL, "The server does not list the services: " + response.errorMessage());
			}
			this.summary.put("Services", "unknown");
			this.summary.put("Locks", "unknown");
			return;
		}
		JsonObject services = response.requireSuccess();
		if (!response.isStale()) {
			api.impairedServers()
				.forEach((url) -> addFinding(WARNING, url + " has no current data. See: roster doctor"));
		}
		EnsembleReport ensemble = new EnsembleReport(api.get("/ensemble"), !response.isStale());
		checkEnsemble(ensemble);
		if (response.isStale()) {
			addFinding(CRITICAL, "The server has not heard from ZooKeeper for %s. It shows its last lists."
				.formatted(Terminal.formatDuration(Duration.ofMillis(services.getLong("ageMs")))));
		}
		Set<String> affectedServices = checkServices(api, Api.entries(services, "services"), response.serverTime());
		addFindings(WARNING, CheckReport.read(api).warnings(), "replicas cannot reach instances.");
		ReserveReport reserves = ReserveReport.read(api);
		if (!reserves.centres().isEmpty()) {
			this.summary.put("Reserve", reserves.summary());
		}
		addFindings(WARNING, reserves.warnings(affectedServices), "warnings of imports");
		CallOverview calls = CallOverview.read(api, null);
		this.summary.put("Calls", calls.summary());
		addProblems(CRITICAL, calls.failingServices(), "services fail. See the console");
		addProblems(WARNING, calls.ejectedByMostCallers(), "instances are ejected by most callers. See the console");
		addProblems(NOTICE, calls.notices(), "notices of callers. See the console");
		this.summary.put("Locks", checkLocks(api, ensemble));
		if (this.tasks.count() > 0) {
			this.summary.put(TASKS, Terminal.formatCount(this.tasks.count(), "scheduled task"));
		}
		LimitReport limits = LimitReport.read(api);
		if (!limits.unknown().isEmpty()) {
			this.summary.put("Limits", "unknown: " + String.join(", ", limits.unknown()));
		}
		addFindings(WARNING, limits.warnings(), "limits are near.");
		checkConfiguration(api);
		checkLaneShares(api);
	}

	private void printTopic(String topic, String text) {
		terminal().print("%-11s%s".formatted(topic, Terminal.escape(text)));
		if (topic.equals(ZOOKEEPER)) {
			this.memberLines.forEach((line) -> printTopic("", line));
		}
		if (topic.equals(TASKS)) {
			this.tasks.lines(MAX_LISTED).forEach((line) -> printTopic("", line));
		}
	}

	private void print(Finding finding) {
		for (String line : finding.problem().lines()) {
			String text = Terminal.escape(line);
			String colored = (finding.level() == CRITICAL) ? terminal().red(text) : terminal().yellow(text);
			terminal().print(colored);
		}
	}

	private void printJson() {
		JsonObject json = new JsonObject();
		this.summary.forEach((topic, text) -> json.put(topic.toLowerCase(Locale.ROOT), text));
		json.putAll(this.ensembleFields);
		json.put("claims", this.tasks.tasks().stream().map(TaskReport.Task::json).toList());
		json.put("findings",
				this.findings.stream().filter((finding) -> finding.level() != NOTICE).map(Finding::json).toList());
		json.put("notices",
				this.findings.stream().filter((finding) -> finding.level() == NOTICE).map(Finding::text).toList());
		terminal().printJson(json);
	}

	private void addFinding(int level, String text) {
		this.findings.add(new Finding(level, new ProblemMessage(text, null)));
	}

	private void checkEnsemble(EnsembleReport report) {
		this.summary.put(ZOOKEEPER, report.summary());
		this.ensembleFields.put("quorum", report.quorum());
		this.ensembleFields.put("members", report.members());
		for (EnsembleReport.Finding finding : report.findings()) {
			addFinding(levelOf(finding), finding.detail() + " " + finding.action());
		}
		if (!report.findings().isEmpty() || !report.sessionWorks()) {
			this.memberLines.addAll(report.memberLines());
		}
	}

	private static int levelOf(EnsembleReport.Finding finding) {
		if (finding.isNotice()) {
			return NOTICE;
		}
		return finding.isCritical() ? CRITICAL : WARNING;
	}

	/**
	 * Returns the services that an instance has recently left, or that have an instance
	 * that is not up.
	 */
	private Set<String> checkServices(Api api, List<JsonObject> entries, Instant now) {
		ServiceCounts services = new ServiceCounts(entries);
		this.summary.put("Services", services.summary());
		ServiceReport report = ServiceReport.read(api);
		InstanceLosses losses = new InstanceLosses(List.of());
		if (report.failure() != null) {
			// Monitoring would take the exit code 0 to mean that no service is down.
			addFinding(WARNING, "Whether services are down is unknown: " + report.failure());
		}
		else {
			losses = readLosses(api, now);
		}
		report.describeDown().forEach((text) -> addFinding(CRITICAL, text));
		addFindings(CRITICAL, report.describeLost(), "services have lost all instances. See: roster events");
		addFindings(WARNING, report.describe("WARNING"), "services are partly down. See: roster services");
		addFindings(NOTICE, report.describe("NOTICE"), "services lack a few instances. See: roster services");
		addFindings(WARNING, losses.describeFlappingInstances(now), "instances come and go. See: roster events");
		for (String text : services.describePlannedWork(api, report.downByService(), MAX_LISTED)) {
			this.plannedWork.add(new Finding(WARNING, new ProblemMessage(text, null)));
		}
		Set<String> affectedServices = losses.servicesWithDepartures();
		affectedServices.addAll(services.incomplete(Map.of()));
		return affectedServices;
	}

	private InstanceLosses readLosses(Api api, Instant now) {
		try {
			return new InstanceLosses(InstanceEvent.read(api, now.minus(InstanceLosses.REPORTING_PERIOD))
				.stream()
				.filter((event) -> !LanesCommand.isInLane(event.service()))
				.toList());
		}
		catch (Failure ex) {
			addFinding(NOTICE, "Whether instances come and go is unknown: " + ex.getMessage());
			return new InstanceLosses(List.of());
		}
	}

	private void checkConfiguration(Api api) {
		JsonObject configuration;
		try {
			configuration = api.read("/config").requireSuccess();
		}
		catch (Failure ex) {
			terminal().printError("refused configuration is not shown: " + ex.getMessage());
			return;
		}
		MissedValues missed = new MissedValues(configuration.getObject("missed"));
		missed.describe(MAX_LISTED).forEach((problem) -> this.findings.add(new Finding(WARNING, problem)));
		checkRefusedValues(configuration.getObject("refused"));
	}

	private void checkRefusedValues(JsonObject refused) {
		List<JsonObject> listed = ValueUsage.objects(refused, "properties").stream().limit(MAX_LISTED).toList();
		for (JsonObject property : listed) {
			String prefix = property.getBoolean("deleted") ? "the deletion of " : "";
			String instances = Terminal.formatCount(property.getInt("instances"), "instance");
			addFinding(WARNING, "%s: %s%s is refused by %s: %s".formatted(property.getString("application"), prefix,
					property.getString("key"), instances, property.getString("reason", "no reason given")));
		}
		if (refused.getInt("count") > MAX_LISTED) {
			addFinding(WARNING, "Instances refuse %d values in all. See: roster config get APPLICATION"
				.formatted(refused.getInt("count")));
		}
	}

	private void checkLaneShares(Api api) {
		try {
			for (JsonObject lane : ValueUsage.objects(api.read("/lanes").requireSuccess(), "lanes")) {
				if (LanesCommand.hasIdleShare(lane)) {
					addFinding(WARNING, "The lane %s has a share of %s, and no instance is up in it."
						.formatted(lane.getString("name"), LanesCommand.formatShare(lane)));
				}
			}
		}
		catch (Failure ex) {
			// The other requests report a server that fails.
		}
	}

	private void addFindings(int level, List<String> texts, String overflowText) {
		addProblems(level, texts.stream().map((text) -> new ProblemMessage(text, null)).toList(), overflowText);
	}

	private void addProblems(int level, List<ProblemMessage> problems, String overflowText) {
		// A line that counts one further finding would be no shorter than the finding.
		int shown = (problems.size() == MAX_LISTED + 1) ? MAX_LISTED + 1 : MAX_LISTED;
		for (ProblemMessage problem : problems.subList(0, Math.min(shown, problems.size()))) {
			this.findings.add(new Finding(level, problem));
		}
		if (problems.size() > shown) {
			addFinding(level, (problems.size() - shown) + " more " + overflowText);
		}
	}

	private String checkLocks(Api api, EnsembleReport ensemble) {
		JsonObject locks;
		Set<String> deadlocked = new HashSet<>();
		boolean isGone = false;
		try {
			Api.Response response = api.read("/lock-service/locks");
			// Only the server knows whether the installation has a lock service.
			isGone = response.isProblem("lock-service-unreachable") && response.problem().getBoolean("gone");
			locks = response.requireCurrent();
			for (JsonObject deadlock : Api.entries(api.get("/lock-service/deadlocks"), "deadlocks")) {
				List<String> names = Api.texts(deadlock, "locks");
				deadlocked.addAll(names);
				addFinding(CRITICAL, "Deadlock: %s wait for each other. The locks: %s.".formatted(
						String.join(", ", Api.texts(deadlock, "owners")), Locks.displayName(String.join(", ", names))));
			}
		}
		catch (Failure ex) {
			if (!ensemble.isChrootMissing()) {
				addFinding(isGone ? CRITICAL : WARNING,
						"The lock service does not work: %s".formatted(String.valueOf(ex.getMessage())));
			}
			return "unknown";
		}
		this.tasks = TaskReport.of(locks);
		int holders = 0;
		int waiters = 0;
		Map<String, List<JsonObject>> waitedFor = new LinkedHashMap<>();
		for (JsonObject lock : Api.entries(locks, "locks")) {
			if (!TaskReport.isTask(lock)) {
				holders += lock.getInt("holders");
				waiters += lock.getInt("waiters");
			}
			if (lock.getLong("waitingMs") >= LONG_WAIT.toMillis() && !lock.getBoolean("onlyStandbys")
					&& !deadlocked.contains(lock.getString("name"))) {
				waitedFor.computeIfAbsent(lock.getString("holder", "Somebody"), (holder) -> new ArrayList<>())
					.add(lock);
			}
		}
		List<String> longWaits = waitedFor.entrySet()
			.stream()
			.map((entry) -> describeLongWait(entry.getKey(), entry.getValue()))
			.toList();
		addFindings(WARNING, longWaits, "owners hold locks that others wait for. See: roster locks");
		JsonObject totals = locks.getObject("all");
		if (totals != null) {
			holders = totals.getInt("held");
			waiters = totals.getInt("waiting");
		}
		return "%d held, %d waiting".formatted(holders, waiters);
	}

	private static String describeLongWait(String holder, List<JsonObject> locks) {
		long longestMs = locks.stream().mapToLong((lock) -> lock.getLong("waitingMs")).max().orElse(0);
		String longest = Terminal.formatDuration(Duration.ofMillis(longestMs));
		if (locks.size() == 1) {
			return "%s holds the lock %s. Others have waited for it for %s.".formatted(holder,
					Locks.displayName(locks.get(0).getString("name")), longest);
		}
		return "%s holds %d locks that others wait for, the longest for %s.".formatted(holder, locks.size(), longest);
	}

	private record Finding(int level, ProblemMessage problem) {

		/**
		 * Returns the headline and any detail in one line, without the level.
		 */
		String text() {
			return this.problem.text();
		}

		/**
		 * Returns the text and the level, which is "WARNING" for any finding that is not
		 * critical.
		 */
		JsonObject json() {
			String name = (this.level == CRITICAL) ? "CRITICAL" : "WARNING";
			return JsonObject.builder().value("level", name).value("text", text()).done();
		}
	}

}
