package io.roster.lockservice.tasks;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.roster.coordination.Coordination;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.AcquireRequest;
import io.roster.locks.Claim;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.Mode;
import io.roster.locks.OnDeadlock;
import io.roster.locks.api.LockApiResponse;
import io.roster.locks.api.LockProblem;
import io.roster.locks.replica.LockOptions;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.tasks.Run.Result;
import io.roster.lockservice.tasks.Task.Missed.Cause;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The runs of tasks at several replicas of one ensemble. */
class ScheduledTasksTests {

	private static final JsonMapper JSON = JsonMapper.shared();

	private static final String TASK = "Billing.close-1";

	private static final Duration HOUR = Duration.ofHours(1);

	private static final TaskActions.Actor ANN = new TaskActions.Actor("ann", "a reason", (_) -> {
	});

	private static final Duration DAY = Duration.ofDays(1);

	private static final int MAX_TASKS = 3;

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final List<Replica> replicas = new ArrayList<>();

	private final Instant began = Instant.now().minus(HOUR).truncatedTo(ChronoUnit.SECONDS);

	private volatile Duration passed = Duration.ZERO;

	private final Clock clock = ((InstantSource) () -> Instant.now().plus(this.passed)).withZone(ZoneOffset.UTC);

	private final Replica first = startReplica();

	@AfterEach
	void stop() {
		this.replicas.forEach(Replica::close);
		this.ensemble.close();
	}

	@Test
	void keepsTwentyRunsWithTheLastSuccessAndTheFailure() throws Exception {
		this.first.report(run("SUCCEEDED", 0), run("SUCCEEDED", 1), run("FAILED", 2), run("FAILED", 3));
		for (int second = 4; second < 30; second++) {
			this.first.report(run("SKIPPED", second));
		}

		Task task = this.first.task();
		assertThat(task.runs()).hasSize(20).last().isEqualTo(task.failure());
		assertThat(task.lastSuccess()).returns(at(1), Run::start);
		assertThat(task.failure()).returns(at(3), Run::start);
		assertThat(this.first.znodes()).hasSize(22);

		this.first.report(run("SUCCEEDED", 30));
		assertThat(this.first.znodes()).hasSize(20);
	}

	@Test
	void aRunCreatesOneZnodeAndItsRepetitionChangesNothing() throws Exception {
		this.first.report(run("SUCCEEDED", 0));
		long before = this.first.changesOfRuns();
		Map<String, Object> run = run("FAILED", 1);

		this.first.report(run);
		this.first.report(run, run);

		assertThat(this.first.changesOfRuns()).isEqualTo(before + 1);
	}

	@Test
	void reportsThatExceedOneTransactionArePublishedAndWithdrawn() {
		try (ScheduledTasks many = new ScheduledTasks(this.first.coordination, this.first.locks, 250, this.clock)) {
			await().ignoreExceptions().until(() -> many.list(null).isEmpty());
			for (int number = 0; number < 260; number++) {
				TaskPoll.Entry task = new TaskPoll.Entry("job" + number, "job", "hourly", null, null, null,
						HOUR.toMillis(), null, null);
				many.poll(new TaskPoll(new UUID(0, 0).toString(), null, "billing", false, List.of(task)));
			}
			many.publish();
			assertThat(many.list(null)).hasSize(250).allMatch(Task::reported);

			this.passed = HOUR;
			many.publish();
			assertThat(many.list(null)).isEmpty();
		}
	}

	@Test
	void theStoredFormatIsPlainJson() throws Exception {
		String stored = """
				{"name":"Billing.close","result":"SKIPPED","due":"2026-01-31T04:00:00Z",\
				"start":"2026-01-31T04:00:00.021Z","durationMs":5,"application":"billing","owner":"billing-1",\
				"service":"bills","endpoint":"10.0.0.7:8080","exception":"a.B","reason":"BUSY","holder":"billing-2",\
				"nextDue":"9999-02-01T04:00:00Z"}""";
		String id = UUID.randomUUID().toString();
		Map<String, Object> run = new HashMap<>(Map.of("task", TASK, "id", id));
		JSON.readTree(stored).forEachEntry(run::put);

		this.first.report(run);

		assertThat(this.first.coordination.client().getData().forPath("/roster/tasks/" + TASK + "/" + id))
			.asString(StandardCharsets.UTF_8)
			.isEqualTo(stored);
	}

	@Test
	void replicasThatWriteAtOnceLoseNoRun() {
		Replica second = startReplica();

		List<CompletableFuture<List<String>>> writes = IntStream.range(0, 60)
			.mapToObj((i) -> ((i % 2 == 0) ? this.first : second).send(List.of(run("SUCCEEDED", i))))
			.toList();

		writes.forEach(CompletableFuture::join);
		List<Instant> newest = IntStream.range(0, 20).mapToObj((i) -> at(59 - i)).toList();
		for (Replica replica : this.replicas) {
			await().untilAsserted(() -> assertThat(replica.task().runs()).map(Run::start).isEqualTo(newest));
		}
	}

	@Test
	void anExpiredRunIsLostUntilItsResultArrives() {
		UUID id = this.first.announce(List.of("close"), Duration.ofSeconds(1), Map.of());
		await().untilAsserted(() -> assertThat(this.first.task().failure()).isNotNull());
		assertThat(this.first.task().runs()).singleElement()
			.returns(Result.LOST, Run::result)
			.returns("billing-1", Run::owner)
			.returns(null, Run::durationMs);

		this.first.report(with(run("SUCCEEDED", 0), "id", id));
		this.first.report(with(run("LOST", 0), "id", id));

		assertThat(this.first.task().runs()).map(Run::result).containsExactly(Result.SUCCEEDED);
	}

	@Test
	@Tag("slow")
	void onlyALeaseThatOwesAResultIsLost() {
		Duration ttl = Duration.ofSeconds(1);
		this.first.announce(List.of("shedlock"), ttl, Map.of("announced", false));
		this.first.announce(List.of("invalid"), ttl, Map.of("task", "a/b"));
		UUID released = this.first.announce(List.of("released"), HOUR, Map.of());
		this.first.locks.release("released", released).join();
		UUID ending = this.first.announce(List.of("ending", "ending-too"), HOUR, Map.of());
		this.first.locks.renew(new Claim(ending, null), null, ttl).join();
		UUID reported = this.first.announce(List.of("reported"), HOUR, Map.of());
		this.first.report(with(run("SUCCEEDED", 0), "id", reported));
		this.first.locks.force("reported", reported, "test").join();
		await().until(() -> this.first.locks.counts().held() + this.first.locks.counts().waiting() == 0);

		// Losses are stored in their order, so this one comes after all others.
		UUID lost = this.first.announce(List.of("one", "two"), HOUR, Map.of());
		assertThat(this.first.task().lastRun()).returns(Result.RUNNING, Run::result);
		this.first.locks.force("two", lost, "test").join();

		await().until(() -> this.first.task().failure() != null && this.first.task().runningSince() == null);
		assertThat(this.first.task().runs()).map(Run::id).containsExactly(lost.toString(), reported.toString());
	}

	@Test
	@Tag("slow")
	void aHangingRunKeepsItsStartAtANewReplicaAndItsPlaceInTheList() {
		this.first.announce(List.of("close"), HOUR, Map.of("start", at(0), "nextDue", at(1)));
		IntStream.rangeClosed(1, 25).forEach((second) -> this.first.report(run("SKIPPED", second)));
		this.first.close();

		Replica restarted = startReplica();

		await().untilAsserted(() -> assertThat(restarted.task().runningSince()).isNotNull());
		Task task = restarted.task();
		assertThat(task.runningSince()).isBetween(at(0), at(1));
		assertThat(task.lastRun()).returns(Result.SKIPPED, Run::result);
		assertThat(task.runs()).hasSize(20).last().returns(Result.RUNNING, Run::result);
		assertThat(task.overdue()).isFalse();
	}

	@Test
	void aTaskIsOverdueUnlessItsOccurrenceWaitsForTheLock() {
		Instant due = Instant.now().truncatedTo(ChronoUnit.SECONDS);
		this.first.report(with(run("SUCCEEDED", 0), "nextDue", due.plus(Duration.ofDays(30))),
				with(run("SUCCEEDED", 1), "nextDue", due));
		assertThat(this.first.task()).returns(due, Task::nextDue).returns(false, Task::overdue);

		this.passed = Duration.ofMinutes(2);
		this.first.claim("billing:Billing.close", "billing", due);
		assertThat(this.first.task().overdue()).isTrue();
		this.first.occupy("busy");
		this.first.announce(List.of("busy"), HOUR, Map.of());
		assertThat(this.first.task().runningSince()).isNull();
		assertThat(this.first.task().overdue()).isFalse();
	}

	@Test
	void aTaskGoesFortyDaysAfterItsLastRunOrItsDueTime() {
		this.first.report(run("SUCCEEDED", 0),
				with(with(run("SUCCEEDED", 0), "task", "yearly"), "nextDue", this.began.plus(Duration.ofDays(365))));

		assertThat(tasksAfterDays(39)).containsExactly(TASK, "yearly");
		assertThat(tasksAfterDays(41)).containsExactly("yearly");
		assertThat(tasksAfterDays(406)).isEmpty();
		assertThat(this.first.tasks.limitUsage().getFirst().used()).isZero();
	}

	private List<String> tasksAfterDays(int days) {
		this.passed = Duration.ofDays(days);
		this.first.tasks.deleteExpired();
		return this.first.tasks.list(null).stream().map(Task::id).toList();
	}

	@Test
	void atTheLimitOnlyNewTasksAreLeftOut() {
		List<Map<String, Object>> runs = IntStream.range(0, MAX_TASKS)
			.mapToObj((i) -> with(run("SUCCEEDED", 0), "task", "task-" + i))
			.toList();
		assertThat(this.first.send(runs).join()).isEmpty();

		assertThat(this.first.send(List.of(run("ENDED", 1), with(run("ENDED", 1), "task", "task-0"))).join())
			.containsExactly(TASK);

		assertThat(this.first.tasks.find("task-0").orElseThrow().runs()).hasSize(2);
		assertThat(this.first.tasks.limitUsage().getFirst().fraction()).isOne();
	}

	@Test
	void namesWithoutResultsGiveTheirPlacesToNewTasks() {
		this.first.report(with(run("ENDED", 0), "task", "nightly"), with(run("ENDED", 1), "task", "nightly"));
		for (int order = 9; order > 0; order--) {
			this.first.report(with(run("ENDED", 2), "task", "order-" + order));
		}
		assertThat(this.first.tasks.limitUsage().getFirst().used()).isZero();

		this.first.report(run("FAILED", 3));

		assertThat(this.first.tasks.list(null)).map(Task::id).containsExactlyInAnyOrder(TASK, "nightly", "order-1");
		assertThat(this.first.tasks.limitUsage().getFirst().used()).isOne();
		assertThat(this.first.tasks.withResults()).map(Task::id).containsExactly(TASK);
	}

	@Test
	void aSuccessFromTheFutureHidesNoFailure() {
		this.first.report(with(run("SUCCEEDED", 0), "start", "2999-01-01T00:00:00Z"));
		this.passed = HOUR;
		this.first.report(with(run("FAILED", 0), "start", this.clock.instant()));

		assertThat(this.first.task().failure()).isNotNull();
	}

	@Test
	void longTextsAreCutAndLoseTheirControlCharacters() {
		this.first.report(with(run("FAILED", 0), "owner", "a\n" + "界".repeat(3000)));

		assertThat(this.first.task().lastRun()).extracting(Run::owner)
			.asString()
			.hasSize(200)
			.startsWith("a\uFFFD界")
			.endsWith("…");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aZnodeThatIsNoRunIsIgnored(boolean hasChild) throws Exception {
		String path = "/roster/tasks/" + TASK + (hasChild ? "/stray/child" : "/stray");
		this.first.coordination.client().create().creatingParentsIfNeeded().forPath(path, new byte[] { '{' });
		await().until(() -> this.first.tasks.limitUsage().getFirst().used() == 1);
		assertThat(this.first.tasks.list(null)).isEmpty();

		this.first.report(run("SUCCEEDED", 0));
		assertThat(this.first.task().runs()).hasSize(1);

		assertThat(this.first.tasks.actions().forget(TASK, null, ANN).join())
			.isInstanceOf(LockApiResponse.Success.class);
		assertThat(this.first.coordination.client().getChildren().forPath("/roster/tasks")).isEmpty();
	}

	@Test
	@Tag("slow")
	void runsStayReadableDuringAnOutageAndAreStoredAfterIt() {
		this.first.report(run("SUCCEEDED", 0));
		this.ensemble.stop(1);
		Map<String, Object> failed = run("FAILED", 1);

		assertThat(this.first.send(List.of(failed))).failsWithin(Duration.ofSeconds(30))
			.withThrowableThat()
			.withCauseInstanceOf(LocksUnavailableException.class);
		assertThat(this.first.task().runs()).hasSize(1);
		Replica late = new Replica();
		assertThatExceptionOfType(LocksUnavailableException.class).isThrownBy(() -> late.tasks.list(null));

		this.ensemble.start(1, false);

		await().untilAsserted(() -> this.first.report(failed));
		await().untilAsserted(() -> assertThat(late.task().runs()).hasSize(2));
	}

	@Test
	void theExpiredLeaseOfAWaitingOccurrenceIsALostRun() {
		this.first.occupy("busy");
		UUID id = this.first.announce(List.of("a-free", "busy"), Duration.ofSeconds(1), Map.of());
		await().untilAsserted(() -> assertThat(this.first.task().runs()).singleElement()
			.returns(id.toString(), Run::id)
			.returns(Result.LOST, Run::result)
			.returns(null, Run::reason));
	}

	@Test
	void aMissedNightIsSeenByAllReplicasAndSurvivesARestart() {
		this.first.poll("nightly", DAY);
		this.passed = DAY.plus(HOUR);
		this.first.report(with(run("SKIPPED", 0), "start", this.clock.instant()));
		this.first.close();

		Replica restarted = startReplica();
		Replica other = startReplica();
		restarted.poll("nightly", DAY);
		await().untilAsserted(
				() -> assertThat(other.task().missed()).extracting(Task.Missed::cause).isEqualTo(Cause.SKIPPED));
		other.report(with(run("SUCCEEDED", 0), "start", this.clock.instant()));
		assertThat(other.task().missed()).isNull();
	}

	@Test
	void aRepeatedPollWritesNothing() {
		this.first.poll("nightly", DAY);
		List<Long> revision = this.first.tasks.storedRevision();
		this.passed = Duration.ofSeconds(10);
		this.first.poll("nightly", DAY);
		assertThat(this.first.tasks.storedRevision()).isEqualTo(revision);
	}

	@Test
	void aChangedCronRaisesNothingAndARemovedTaskIsOverdue() {
		this.first.poll("hourly", HOUR);
		this.first.report(with(with(run("SUCCEEDED", 0), "start", this.clock.instant()), "nextDue",
				this.clock.instant().plus(HOUR)));
		this.passed = Duration.ofMinutes(1);
		this.first.poll("nightly", DAY);
		this.passed = HOUR.multipliedBy(3);
		this.first.poll("nightly", DAY);
		assertThat(this.first.task()).returns(false, Task::overdue)
			.returns(null, Task::missed)
			.returns(true, Task::reported);

		this.passed = DAY.multipliedBy(3);
		this.first.tasks.publish();
		assertThat(this.first.task()).returns(true, Task::overdue)
			.returns(null, Task::missed)
			.returns(false, Task::reported);
	}

	@Test
	void aPauseOutlastsTheRunsAndTheReplica() {
		this.first.report(run("FAILED", 0));
		this.first.tasks.actions().pause(TASK, ANN).join();
		assertThat(tasksAfterDays(41)).containsExactly(TASK);
		this.first.close();

		Replica restarted = startReplica();
		assertThat(restarted.task()).returns(null, Task::lastRun).extracting(Task::pause).isNotNull();
		restarted.tasks.actions().resume(TASK, ANN).join();
		assertThat(restarted.tasks.list(null)).isEmpty();
	}

	@Test
	void exactlyOneInstanceAtAnyReplicaAcceptsARequest() {
		Replica second = startReplica();
		this.first.poll("nightly", DAY);
		CompletableFuture<LockApiResponse> answer = second.tasks.actions().run(TASK, ANN);
		String run = this.first.awaitOffer();
		assertThat(problemOf(this.first.tasks.actions().run(TASK, ANN))).isEqualTo(LockProblem.TASK_ALREADY_REQUESTED);

		List<CompletableFuture<Boolean>> races = IntStream.range(0, 6)
			.mapToObj((i) -> this.replicas.get(i % 2).accept(run, i))
			.toList();
		List<Boolean> outcomes = races.stream().map(CompletableFuture::join).toList();
		assertThat(outcomes).containsOnlyOnce(true);
		int winner = outcomes.indexOf(true);
		assertThat(answer.join())
			.isEqualTo(new LockApiResponse.Success(202, new RunRequests.Accepted(run, "billing-" + winner)));
		assertThat(this.first.accept(run, winner).join()).isTrue();
		assertThat(this.first.poll("nightly", DAY)).isEmpty();
	}

	@Test
	void aRequestThatNobodyAcceptsNeverRuns() {
		this.first.poll("nightly", DAY);
		CompletableFuture<LockApiResponse> answer = this.first.tasks.actions().run(TASK, ANN);
		String run = this.first.awaitOffer();
		this.passed = RunRequests.PATIENCE;
		assertThat(problemOf(answer)).isEqualTo(LockProblem.TASK_NOT_STARTED);

		// Not even a replica whose clock is behind can accept it.
		this.passed = Duration.ZERO;
		assertThat(this.first.accept(run, 0).join()).isFalse();
	}

	private static LockProblem problemOf(CompletableFuture<LockApiResponse> answer) {
		return ((LockApiResponse.Refusal) answer.orTimeout(1, TimeUnit.MINUTES).join()).problem();
	}

	private Instant at(int second) {
		return this.began.plusSeconds(second);
	}

	private Map<String, Object> run(String result, int second) {
		return Map.of("task", TASK, "name", "Billing.close", "application", "billing", "id", UUID.randomUUID(),
				"result", result, "start", at(second));
	}

	private static Map<String, Object> with(Map<String, Object> fields, String name, Object value) {
		Map<String, Object> changed = new HashMap<>(fields);
		changed.put(name, value);
		return changed;
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(20)).ignoreExceptions();
	}

	private Replica startReplica() {
		Replica replica = new Replica();
		await().until(() -> replica.locks.isAvailable() && replica.tasks.list(null) != null);
		return replica;
	}

	/** The parts of one replica. */
	private final class Replica {

		private final Coordination coordination = Coordination
			.connect(ScheduledTasksTests.this.ensemble.connectString(), Clients.SESSION);

		private final ZooKeeperLocks locks = ZooKeeperLocks.create(this.coordination, LockOptions.defaults());

		private final ScheduledTasks tasks = new ScheduledTasks(this.coordination, this.locks, MAX_TASKS,
				ScheduledTasksTests.this.clock);

		Replica() {
			ScheduledTasksTests.this.replicas.add(this);
		}

		@SafeVarargs
		private void report(Map<String, Object>... runs) {
			for (Map<String, Object> run : runs) {
				assertThat(send(List.of(run)).join()).isEmpty();
			}
		}

		CompletableFuture<List<String>> send(List<Map<String, Object>> runs) {
			return this.tasks.report(runs.stream().map((run) -> JSON.convertValue(run, RunReport.class)).toList());
		}

		/** Returns the id of both the lease and the run. */
		UUID announce(List<String> locks, Duration ttl, Map<String, Object> changes) {
			UUID id = UUID.randomUUID();
			Map<String, Object> fields = new HashMap<>(
					Map.of("task", TASK, "name", "Billing.close", "run", id, "announced", true));
			fields.putAll(changes);
			this.locks
				.acquire(new AcquireRequest(locks, id, "billing-1", Mode.EXCLUSIVE, ttl, Duration.ofMillis(100),
						Map.of("roster.run", JSON.writeValueAsString(fields)), null, OnDeadlock.WAIT, null, null))
				.join();
			return id;
		}

		List<RunRequests.Offer> poll(String schedule, Duration period) {
			String nextDue = ScheduledTasksTests.this.clock.instant().plus(period).toString();
			TaskPoll.Entry task = new TaskPoll.Entry(TASK, "Billing.close", schedule, null, null, nextDue,
					period.toMillis(), null, null);
			List<RunRequests.Offer> offers = this.tasks
				.poll(new TaskPoll(new UUID(0, 0).toString(), null, "billing", false, List.of(task)));
			this.tasks.publish();
			return offers;
		}

		String awaitOffer() {
			return await().until(() -> poll("nightly", DAY), (offers) -> !offers.isEmpty()).getFirst().run();
		}

		CompletableFuture<Boolean> accept(String run, int instance) {
			return this.tasks.requests()
				.accept(run, new RunRequests.Acceptance(new UUID(0, instance).toString(), "billing-" + instance, TASK),
						(_) -> {
						});
		}

		void occupy(String lock) {
			this.locks.acquire(AcquireRequest.exclusive(lock, UUID.randomUUID(), "other", HOUR, Duration.ZERO)).join();
		}

		void claim(String task, String application, Instant due) {
			this.locks
				.acquire(new AcquireRequest("task:%s:%08x".formatted(task, application.hashCode()), UUID.randomUUID(),
						due.toString(), Mode.SHARED, HOUR, Duration.ZERO,
						Map.of(AcquireRequest.APPLICATION, application), null))
				.join();
		}

		Task task() {
			return this.tasks.find(TASK).orElseThrow();
		}

		List<String> znodes() throws Exception {
			return this.coordination.client().getChildren().forPath("/roster/tasks/" + TASK);
		}

		long changesOfRuns() throws Exception {
			return this.coordination.client().checkExists().forPath("/roster/tasks/" + TASK).getCversion();
		}

		void close() {
			this.tasks.close();
			this.locks.close();
			this.coordination.close();
		}

	}

}
