package io.roster.registry.console.locks;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.PartReport;
import io.roster.registry.shared.findings.Sentences;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Lists deadlocks, long waits and the trouble of scheduled tasks, or that the lock
 * service does not work.
 */
@Component
@Order(60)
@RequiredArgsConstructor
class LockFindingSource implements FindingSource {

	private static final Duration LONG_WAIT = Duration.ofMinutes(1);

	private final LockServiceClient client;

	@Override
	public String question() {
		return "Whether the locks work";
	}

	@Override
	public Duration interval() {
		return Duration.ofSeconds(2);
	}

	@Override
	public String topic() {
		return "Locks";
	}

	@Override
	public void inspect(PartReport report, @Nullable String authorization) {
		try {
			JsonNode locks = readCurrent(LocksWatch.LOCKS_PATH, authorization);
			Set<String> deadlocked = addDeadlocks(report, readCurrent("/deadlocks", authorization));
			addLongWaits(report, locks, deadlocked);
			summarize(report, locks);
			addTasks(report, locks, authorization);
		}
		catch (LockServiceException ex) {
			report.addUnread(toFinding(ex).with("reason", ex.getMessage()));
		}
	}

	private static Finding toFinding(LockServiceException failure) {
		String text = "The lock service does not work: " + failure.getMessage();
		if (failure.kind() == LocksView.FailureKind.NONE) {
			return Finding.of(Kind.NO_LOCK_SERVICE, "", text + " Set it to the URL of the lock service.");
		}
		return failure.isGone() ? Finding.of(Kind.LOCKS_GONE, "", text) : Finding.of(Kind.NOLOCKS, "", text);
	}

	private JsonNode readCurrent(String path, @Nullable String authorization) {
		JsonNode answer = this.client.read(path, authorization);
		if (answer.path("stale").asBoolean(false)) {
			throw new LockServiceException(LocksView.FailureKind.FAILED, "ZooKeeper does not answer the server");
		}
		return answer;
	}

	/** Returns the locks of the deadlocks. */
	private static Set<String> addDeadlocks(PartReport report, JsonNode list) {
		Set<String> deadlocked = new HashSet<>();
		for (JsonNode deadlock : list.path("deadlocks")) {
			List<String> owners = deadlock.path("owners").valueStream().map(JsonNode::asString).toList();
			List<String> locks = deadlock.path("locks").valueStream().map(JsonNode::asString).toList();
			deadlocked.addAll(locks);
			String text = "Deadlock: %s wait for each other. The locks: %s.".formatted(String.join(", ", owners),
					displayName(String.join(", ", locks)));
			report.add(Finding.of(Kind.DEADLOCK, String.join(", ", owners), text)
				.with("owners", owners)
				.with("locks", locks));
		}
		return deadlocked;
	}

	/**
	 * Adds a finding for each holder, the longest wait first. Standbys wait on purpose.
	 */
	static void addLongWaits(PartReport report, JsonNode list, Set<String> deadlocked) {
		list.path("locks")
			.valueStream()
			.filter((lock) -> waitOf(lock) >= LONG_WAIT.toMillis() && !lock.path("onlyStandbys").asBoolean(false))
			.filter((lock) -> !deadlocked.contains(lock.path("name").asString()))
			.sorted(Comparator.comparingLong(LockFindingSource::waitOf).reversed())
			.collect(Collectors.groupingBy((lock) -> lock.path("holder").asString(""), LinkedHashMap::new,
					Collectors.toList()))
			.forEach((holder, locks) -> report.add(toFinding(holder, locks)));
	}

	private static Finding toFinding(String holder, List<JsonNode> locks) {
		List<String> names = locks.stream().map((lock) -> lock.path("name").asString()).toList();
		long longestMs = waitOf(locks.getFirst());
		String longest = Sentences.duration(Duration.ofMillis(longestMs));
		String owner = holder.isEmpty() ? "Somebody" : holder;
		String text = (names.size() == 1)
				? "%s holds the lock %s. Others have waited for it for %s.".formatted(owner,
						displayName(names.getFirst()), longest)
				: "%s holds %d locks that others wait for, the longest for %s.".formatted(owner, names.size(), longest);
		return Finding.of(Kind.WAIT, holder, text).with("locks", names).with("spanMs", longestMs);
	}

	private static void summarize(PartReport report, JsonNode list) {
		// The list has totals only if it is not complete.
		JsonNode totals = list.path("all");
		List<JsonNode> locks = list.path("locks").valueStream().filter((lock) -> !lock.has("task")).toList();
		report.summarize("Locks", "%d held, %d waiting".formatted(totals.path("held").asInt(sum(locks, "holders")),
				totals.path("waiting").asInt(sum(locks, "waiters"))));
	}

	private void addTasks(PartReport report, JsonNode locks, @Nullable String authorization) {
		JsonNode tasks = readTasks(report, authorization);
		TaskFindings.add(report, tasks, Instant.now());
		int count = countTasks(tasks, locks);
		if (count > 0) {
			report.summarize("Tasks", Sentences.count(count, "scheduled task"));
		}
	}

	private JsonNode readTasks(PartReport report, @Nullable String authorization) {
		try {
			return this.client.readIfPresent("/tasks?reported=true", authorization).path("tasks");
		}
		catch (LockServiceException ex) {
			report.addUnread(
					Finding.of(Kind.UNREAD, "", "Whether scheduled tasks have failed is unknown: " + ex.getMessage()));
			return MissingNode.getInstance();
		}
	}

	/** Counts the listed tasks, and those that have only a claim. */
	static int countTasks(JsonNode tasks, JsonNode locks) {
		Set<String> recorded = tasks.valueStream().flatMap(LockFindingSource::claimNames).collect(Collectors.toSet());
		List<String> claimed = locks.path("locks")
			.valueStream()
			.filter((lock) -> lock.has("task"))
			.map((lock) -> lock.at("/task/name").asString())
			.toList();
		int onlyClaimed = (int) claimed.stream().filter((name) -> !recorded.contains(name)).count();
		int listed = tasks.size() + onlyClaimed;
		int allClaims = locks.at("/all/tasks").asInt(0);
		// A task can have two claims, so they count only if a long list omits some.
		return (allClaims > claimed.size()) ? Math.max(listed, allClaims) : listed;
	}

	/** Returns the names of a task's claims, if it is shared or its application's own. */
	private static Stream<String> claimNames(JsonNode task) {
		String name = task.path("name").asString();
		String application = URLEncoder.encode(task.path("application").asString(""), StandardCharsets.UTF_8);
		return Stream.of(name, application + ":" + name);
	}

	private static int sum(List<JsonNode> locks, String field) {
		return locks.stream().mapToInt((lock) -> lock.path(field).asInt(0)).sum();
	}

	private static long waitOf(JsonNode lock) {
		return lock.path("waitingMs").asLong(0);
	}

	private static String displayName(String lock) {
		return lock.replace("%2F", "/");
	}

}
