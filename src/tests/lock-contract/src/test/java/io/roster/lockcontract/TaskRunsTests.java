package io.roster.lockcontract;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.TcpProxy;
import io.roster.lockcontract.RecordedTasks.Commits;
import io.roster.lockcontract.RecordedTasks.Gated;
import io.roster.lockcontract.RecordedTasks.Impatient;
import io.roster.lockcontract.RecordedTasks.Methods;
import io.roster.lockcontract.RecordedTasks.OtherZone;
import io.roster.lockcontract.RecordedTasks.Retries;
import io.roster.lockcontract.RecordedTasks.Schedules;
import io.roster.lockcontract.RecordedTasks.TransactionAroundTheLock;
import io.roster.lockcontract.RecordedTasks.TransactionInsideOfTheLock;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskScope;
import io.roster.locks.shedlock.RosterLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.TransactionSystemException;

import static org.assertj.core.api.Assertions.assertThat;

/** The runs that a real lock service keeps for each kind of task and of method. */
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(SharedServers.Resolver.class)
class TaskRunsTests {

	@TempDir
	static Path folder;

	private static RunningApplication lockService;

	/** The name of the application, and of its lock. */
	private final String name = "billing-" + UUID.randomUUID();

	private final List<ConfigurableApplicationContext> applications = new ArrayList<>();

	@BeforeAll
	static void awaitServers(SharedServers servers) {
		lockService = servers.lockService();
		lockService.awaitReady();
	}

	@AfterEach
	void stopApplications() {
		for (ConfigurableApplicationContext application : this.applications) {
			if (application.isActive()) {
				application.getBean(Work.class).finish();
				application.close();
			}
		}
	}

	@Test
	void eachKindOfMethodHasItsResultAndOnlyTheClassOfItsException() {
		start(List.of(Methods.class));

		for (String method : List.of("returns", "futureSucceeds", "monoSucceeds")) {
			assertThat(awaitResults("Methods." + method, "SUCCEEDED").has("exception")).isFalse();
		}
		for (String method : List.of("throwsException", "futureFails", "monoFails", "asyncFails")) {
			JsonNode run = awaitResults("Methods." + method, "FAILED");
			assertThat(run.path("exception").asString()).as(method).isEqualTo(ArithmeticException.class.getName());
		}
		assertThat(tasks().toString()).doesNotContain(RecordedTasks.SECRET);
	}

	@Test
	void aCoroutineHasItsResult() throws ClassNotFoundException {
		start(List.of(Class.forName("io.roster.lockcontract.SuspendingTasks")));

		awaitResults("SuspendingTasks.succeeds", "SUCCEEDED");
		assertThat(awaitResults("SuspendingTasks.fails", "FAILED").path("exception").asString())
			.isEqualTo(ArithmeticException.class.getName());
	}

	@ParameterizedTest
	@ValueSource(classes = { TransactionInsideOfTheLock.class, TransactionAroundTheLock.class })
	void theCommitDecidesOnTheResult(Class<?> order) {
		start(List.of(order, Application.WithTransactions.class, Commits.class));

		awaitResults("Commits.succeeds", "SUCCEEDED");
		assertThat(awaitResults("Commits.rollsBack", "FAILED").path("reason").asString()).isEqualTo("ROLLED_BACK");
		JsonNode failed = awaitResults("Commits.fails", "FAILED");
		if (order == TransactionInsideOfTheLock.class) {
			assertThat(failed.path("exception").asString()).isEqualTo(TransactionSystemException.class.getName());
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void eachKindOfScheduleHasItsRunsAndDueTimes(boolean ownTasks) {
		Instant before = Instant.now();
		ConfigurableApplicationContext application = start(List.of(Schedules.class),
				"roster.locks.client.own-tasks=" + ownTasks);

		JsonNode rate = awaitResults("Schedules.rate", "SUCCEEDED");
		assertThat(time(rate, "due").getEpochSecond() % 3600).isZero();
		assertThat(rate.path("owner").asString()).startsWith(application.getBean(LockClient.class).owner());
		assertThat(time(task("Schedules.rate"), "nextDue").minus(Duration.ofHours(1))).isBetween(before, Instant.now());
		assertThat(awaitResults("Schedules.delay", "SUCCEEDED").has("due")).isFalse();
		assertThat(task("Schedules.delay").has("nextDue")).isFalse();
		awaitResults("Schedules.shared", "SUCCEEDED");
		JsonNode cron = Conditions.await("a success of the cron")
			.until(() -> task("Schedules.cron"), (task) -> task.has("lastSuccess"));
		assertThat(time(cron, "nextDue")).isAfter(time(cron.path("lastSuccess"), "due"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aFixedRateIsOverdueOnlyAfterItsNextPeriod(boolean hasPeriodEnded) {
		Instant due = Instant.now().minus(Duration.ofHours(2));
		Instant endOfPeriod = Instant.now().plus(Duration.ofHours(hasPeriodEnded ? -1 : 1));
		String report = """
				{"runs":[{"task":"%s","name":"rate","application":"%1$s","id":"%s","result":"SUCCEEDED",
				"start":"%s","nextDue":"%3$s","nextDueBy":"%s"}]}""".formatted(this.name, UUID.randomUUID(), due,
				endOfPeriod);

		assertThat(Http.post(lockService.uri("/api/v1/task-runs"), report).status()).isEqualTo(204);

		awaitResults("rate", "SUCCEEDED");
		assertThat(task("rate").path("overdue").asBoolean()).isEqualTo(hasPeriodEnded);
	}

	@Test
	@Tag("variant")
	void aCronIsDueAgainInTheZoneOfItsScheduler() {
		int hour = LocalTime.now(OtherZone.CLOCK).getHour();
		start(List.of(OtherZone.class), "hours=%d,%d".formatted(hour, (hour + 1) % 24));

		JsonNode task = Conditions.await("a success")
			.until(() -> task("OtherZone.run"), (each) -> each.has("lastSuccess"));

		assertThat(time(task, "nextDue")).isBefore(Instant.now().plus(Duration.ofMinutes(1)));
	}

	@Test
	void aDirectCallIsNoRun() {
		ConfigurableApplicationContext application = start(List.of(Methods.class));
		awaitResults("Methods.returns", "SUCCEEDED");
		awaitFree(this.name + "-1");

		application.getBean(Methods.class).returns();
		application.close();

		assertThat(results("Methods.returns")).containsExactly("SUCCEEDED");
	}

	@Test
	void eachAttemptIsARun() {
		start(List.of(Retries.class));

		awaitResults("Retries.run", "SUCCEEDED", "FAILED");
		assertThat(task("Retries.run").has("failure")).isFalse();
	}

	@Test
	void aRunThatHasWaitedIsRunningAndThenHasItsResultEvenIfTheApplicationStopsAtOnce() throws InterruptedException {
		ConfigurableApplicationContext application;
		try (LockClient importer = client(); HeldLock _ = importer.acquire(this.name)) {
			application = start(List.of(Gated.class));
			Conditions.await("the wait").until(() -> queue(this.name).path("waiters").size() == 1);
			assertThat(results("Gated.run")).isEmpty();
		}
		Work work = application.getBean(Work.class);
		Conditions.await("the run").until(work::isRunning);
		JsonNode running = awaitResults("Gated.run", "RUNNING");

		work.finish();
		Conditions.await("the release").until(() -> application.getBean(LockClient.class).heldLocks().isEmpty());
		application.close();

		assertThat(awaitResults("Gated.run", "SUCCEEDED").path("id")).isEqualTo(running.path("id"));
	}

	@Test
	void aSkipNamesTheHolder() throws InterruptedException {
		try (LockClient importer = client(); HeldLock _ = importer.acquire(this.name)) {
			start(List.of(Impatient.class, Gated.class), "rate=1s");

			for (String task : List.of("Impatient.run", "Gated.run")) {
				JsonNode skip = Conditions.await("a skip of " + task)
					.until(() -> task(task).path("lastRun"),
							(run) -> run.path("holder").asString("").equals("importer"));
				assertThat(skip.path("result").asString()).isEqualTo("SKIPPED");
				assertThat(skip.path("reason").asString()).isEqualTo("BUSY");
			}
		}
	}

	@Test
	void aPostponedOccurrenceIsOneRunWhoseResultOutlastsAnOutage() {
		try (TcpProxy proxy = new TcpProxy(lockService.uri("").getAuthority())) {
			proxy.cut();
			ConfigurableApplicationContext application = start(List.of(Gated.class),
					"roster.locks.client.urls=http://" + proxy.connectString(), "roster.locks.client.ttl=5m");
			LockClient client = application.getBean(LockClient.class);
			Conditions.await("the outage").until(() -> !client.isReachable());
			proxy.mend();
			Conditions.await("the run").until(application.getBean(Work.class)::isRunning);

			proxy.cut();
			application.getBean(Work.class).finish();
			Conditions.await("the second outage").until(() -> !client.isReachable());
			assertThat(results("Gated.run")).containsExactly("RUNNING");
			proxy.mend();

			awaitResults("Gated.run", "SUCCEEDED");
			application.close();
		}
	}

	@Test
	void aRunWhoseLockIsTakenAwayIsLostAlthoughItsMethodReturns() {
		ConfigurableApplicationContext application = start(List.of(Gated.class));
		Conditions.await("the run").until(application.getBean(Work.class)::isRunning);

		String lease = queue(this.name).at("/holders/0/lease").asString();
		Http.Answer removed = Http.delete(lockService.uri("/api/v1/locks/" + this.name + "/leases/" + lease));
		assertThat(removed.status()).as(removed.body()).isEqualTo(200);
		awaitResults("Gated.run", "LOST");
		application.getBean(Work.class).finish();
		application.close();

		assertThat(results("Gated.run")).containsExactly("LOST");
	}

	@Test
	void aRunThatHangsBeyondItsLongestHoldIsLost() {
		ConfigurableApplicationContext application = start(List.of(Gated.class), "max-hold=3s");

		assertThat(awaitResults("Gated.run", "LOST").path("reason").asString()).isEqualTo("MAX_HOLD");

		assertThat(application.getBean(Work.class).isRunning()).isTrue();
	}

	@Test
	@Tag("variant")
	void theRunOfAKilledProcessIsLost() {
		try (RunningApplication process = RunningApplication.launchClass("billing",
				System.getProperty("java.class.path"), RecordedTasks.class, folder,
				"lock-service=" + lockService.uri(""), "name=" + this.name)) {
			JsonNode running = awaitResults("Gated.run", "RUNNING");

			process.kill();

			assertThat(awaitResults("Gated.run", "LOST").path("id")).isEqualTo(running.path("id"));
		}
	}

	@Test
	void aTaskRunsAndHasItsResultIfItsMetadataIsTooLarge() throws InterruptedException {
		AcquireOptions options = AcquireOptions.defaults().withMetadata(Map.of("note", "x".repeat(1_950)));
		try (LockClient client = LockClient.builder()
			.url(lockService.uri(""))
			.taskScope(TaskScope.ownedBy(this.name))
			.defaults(options)
			.build()) {
			lockWithShedLock(client).unlock();

			awaitResults(this.name, "ENDED");
		}
	}

	@Test
	void shedLockClaimsNoSuccess() {
		try (LockClient client = client()) {
			SimpleLock lock = lockWithShedLock(client);
			JsonNode running = awaitResults(this.name, "RUNNING");

			lock.extend(Duration.ofMinutes(20), Duration.ofMinutes(1)).orElseThrow().unlock();

			JsonNode ended = awaitResults(this.name, "ENDED");
			assertThat(ended.path("id")).isEqualTo(running.path("id"));
			assertThat(ended.path("owner").asString()).isEqualTo("importer");
			assertThat(ended.has("durationMs")).isTrue();
			assertThat(task(this.name).has("lastSuccess")).isFalse();
		}
	}

	private SimpleLock lockWithShedLock(LockClient client) {
		return new RosterLockProvider(client)
			.lock(new LockConfiguration(Instant.now(), this.name, Duration.ofMinutes(10), Duration.ZERO))
			.orElseThrow();
	}

	private LockClient client() {
		return LockClient.builder()
			.url(lockService.uri(""))
			.owner("importer")
			.taskScope(TaskScope.ownedBy(this.name))
			.build();
	}

	private ConfigurableApplicationContext start(List<Class<?>> beans, String... properties) {
		Settings settings = new Settings(this.name, lockService.uri(""), "", folder, new Credentials());
		String[] all = Stream.concat(Stream.of("spring.application.name=" + this.name), Stream.of(properties))
			.toArray(String[]::new);
		ConfigurableApplicationContext application = Application.start(settings, beans, all);
		this.applications.add(application);
		return application;
	}

	/** Waits for the results, newest first, and returns the newest run. */
	private JsonNode awaitResults(String task, String... results) {
		Conditions.await("the runs of " + task).untilAsserted(() -> assertThat(results(task)).containsExactly(results));
		return task(task).path("lastRun");
	}

	private List<String> results(String task) {
		return task(task).path("runs").findValuesAsString("result");
	}

	private JsonNode task(String task) {
		JsonNode tasks = tasks();
		return tasks.valueStream()
			.filter((each) -> each.path("name").asString().equals(task))
			.findFirst()
			.orElse(tasks.path("missing"));
	}

	private JsonNode tasks() {
		return read(lockService.uri("/api/v1/tasks?runs=true&application=" + this.name)).path("tasks");
	}

	private static void awaitFree(String lock) {
		Conditions.await("the release").until(() -> queue(lock).path("holders").isEmpty());
	}

	private static JsonNode queue(String lock) {
		return read(lockService.uri("/api/v1/locks/" + lock));
	}

	private static JsonNode read(URI uri) {
		Http.Answer answer = Http.get(uri);
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return answer.json();
	}

	private static Instant time(JsonNode parent, String field) {
		return Instant.parse(parent.path(field).asString());
	}

}
