package io.roster.lockservice;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.locks.AcquireRequest;
import io.roster.locks.RunLease;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockTimeoutException;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.LockClientAutoConfiguration;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;
import io.roster.locks.spring.withlock.task.LockedTasks;
import io.roster.locks.spring.withlock.task.SkippedOccurrences;
import io.roster.locks.spring.withlock.task.SkippedOccurrences.Reason;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** A task whose lock is busy at its due time. Each scheduler has one thread. */
@ExtendWith(SharedReplicas.Resolver.class)
@Tag("slow")
class WaitingTasksTests {

	private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

	private static final String EACH_MINUTE = "0 * * * * *";

	private final String lock = UUID.randomUUID().toString();

	private final String ownLock = "shop:" + this.lock;

	private final List<String> runs = new CopyOnWriteArrayList<>();

	private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();

	private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();

	/**
	 * They end before their instances, because an uncaught exception would fail other
	 * tests.
	 */
	private final List<Thread> longRuns = new ArrayList<>();

	private URI url;

	private LockClient locks;

	private Coordination ensemble;

	@BeforeEach
	void connect(SharedReplicas shared) {
		this.url = shared.ofTheTasks().url();
		this.locks = shared.ofTheTasks().client("test");
		this.ensemble = shared.ofTheTasks().bean(Coordination.class);
	}

	@AfterEach
	void stop() throws InterruptedException {
		this.mayEnd.complete(true);
		for (Thread run : this.longRuns) {
			assertThat(run.join(Duration.ofMinutes(1))).isTrue();
		}
		this.instances.forEach(AnnotationConfigApplicationContext::close);
		this.locks.close();
	}

	@ParameterizedTest
	@CsvSource({ "cron, '', true", "cron, shop:, true", "cron, '', false", "rate, '', true", "reactive, '', true",
			"several, '', true" })
	void anOccurrenceRunsAfterARequest(String task, String prefix, boolean ownTasks) throws InterruptedException {
		var instance = start("shop", "roster.locks.client.own-tasks=" + ownTasks);
		try (HeldLock request = this.locks.acquire(prefix + this.lock)) {
			fire(instance, task);
			awaitWaiter(request.lock());
			assertThat(this.runs).isEmpty();
		}
		awaitRuns(task);
	}

	@Test
	void aWaitNamesItsTaskAndLeavesTheOtherNameFree() throws InterruptedException {
		var instance = start("shop");
		try (HeldLock request = this.locks.acquire(this.lock)) {
			fire(instance, "cron");
			JsonNode waiter = awaitWaiter(request.lock());
			assertThat(waiter.path("owner").asString()).contains("/Jobs.cron#");
			assertThat(waiter.path("metadata").has(RunLease.METADATA_KEY)).isTrue();
			this.locks.acquire(this.ownLock).close();
		}
		awaitRuns("cron");
	}

	@Test
	void aRequestThatTakesBothNamesAtOnceMeetsNoDeadlock() throws InterruptedException {
		var instance = start("shop");
		CompletableFuture<?> both;
		try (HeldLock request = this.locks.acquire(this.ownLock)) {
			fire(instance, "cron");
			awaitWaiter(request.lock());
			both = this.locks.tryAcquireAllAsync(List.of(this.lock, this.ownLock), this.locks.defaults())
				.thenAccept((granted) -> granted.orElseThrow().close());
			await().ignoreExceptions().until(() -> queue(this.ownLock).size() == 3);
		}
		both.join();
		awaitRuns("cron");
	}

	@Test
	void aRunHoldsOnlyItsWrittenLockAndItsCallsReuseIt() throws Exception {
		beginLongRun(start("shop"));
		this.locks.tryAcquire(this.ownLock).orElseThrow().close();
		this.mayEnd.complete(true);
		awaitRuns("slow", "nested", "current " + this.lock);
	}

	@Test
	void otherTasksAndOtherApplicationsWaitForARun() {
		var shop = start("shop");
		var billing = start("billing");
		beginLongRun(start("shop"));
		fire(shop, "cron");
		fire(shop, "rate");
		fire(billing, "slow");
		await().ignoreExceptions().until(() -> queue(this.lock).size() == 4);
		this.mayEnd.complete(true);
		await().untilAsserted(() -> assertThat(this.runs).filteredOn((run) -> !run.matches("nested|current.*"))
			.containsExactlyInAnyOrder("slow", "slow", "cron", "rate"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "impatient", "brief", "failing", "delayed" })
	void everyTaskWaitsForTheSameTaskOfAnotherApplication(String task) {
		var billing = start("billing");
		beginLongRun(start("shop"), task);
		fire(billing, task);
		awaitWaiter(this.lock);
		this.mayEnd.complete(true);
		awaitRuns(task, task);
	}

	@Test
	void aFixedDelayDoesNotWaitForItsOwnApplication() throws Exception {
		var second = start("shop");
		beginLongRun(start("shop"), "delayed");
		fire(second, "delayed");
		this.mayEnd.complete(true);
		this.locks.acquire(this.lock).close();
		assertThat(this.runs).containsExactly("delayed");
	}

	@Test
	void aTaskThatKeepsItsCurrentLockSkipsItsNextOccurrence() throws InterruptedException {
		var instance = start("shop");
		fire(instance, "keeping");
		fire(instance, "keeping");
		awaitSkip(instance, Reason.KEPT);
		this.locks.tryAcquire(this.lock).orElseThrow().close();
	}

	@Test
	void aTaskCanGiveUpItsKeepAtLeast() {
		var instance = start("shop");
		fire(instance, "relenting");
		fire(instance, "relenting");
		awaitRuns("PT30S", "PT30S");
	}

	@Test
	void aTaskThatSharesItsLockKeepsTheLockItself() throws InterruptedException {
		var instance = start("shop", "roster.locks.client.own-tasks=false");
		fire(instance, "kept");
		fire(instance, "kept");
		awaitSkip(instance, Reason.KEPT);
		assertThat(this.locks.tryAcquire(this.lock)).isEmpty();
	}

	@Test
	void aFixedDelayWaitsForAnotherTaskOfAnotherApplication() {
		var billing = start("billing");
		beginLongRun(start("shop"), "impatient");
		fire(billing, "delayed");
		awaitWaiter(this.lock);
		this.mayEnd.complete(true);
		awaitRuns("impatient", "delayed");
	}

	@Test
	void anOccurrenceDoesNotStartAfterAnotherInstanceHasClaimedALaterOne() throws InterruptedException {
		var late = start("shop");
		scheduler(late).execute(this.mayEnd::join);
		try (HeldLock request = this.locks.acquire(this.lock)) {
			fire(late, "cron");
			awaitWaiter(request.lock());
		}
		this.locks.acquire(this.lock).close();
		fire(startAt(START.plusSeconds(60), "shop"), "cron");
		awaitRuns("cron");
		this.mayEnd.complete(true);
		awaitSkip(late, Reason.LATE);
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void aTaskMayReturnAnInt() throws InterruptedException {
		var instance = start("shop");
		try (HeldLock unused = this.locks.acquire(this.lock)) {
			fire(instance, "counting");
			assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(instance.getBean(Jobs.class)::counting);
		}
		awaitRuns("counting");
	}

	@Test
	void anOccurrenceIsSkippedBehindARunOfTheSameTask() throws Exception {
		var second = start("shop");
		beginLongRun(start("shop"));
		fire(second, "slow");
		fire(second, "slow");
		awaitSkip(second, Reason.BUSY);
		assertThat(queue(this.lock)).hasSize(1);
	}

	@Test
	void keepAtLeastSkipsItsOwnTaskAndDelaysAnother() throws InterruptedException {
		var instance = start("shop");
		fire(instance, "kept");
		fire(instance, "kept");
		awaitSkip(instance, Reason.KEPT);
		fire(instance, "cron");
		awaitWaiter(this.ownLock);
		this.locks.tryAcquire(this.lock).orElseThrow().close();
		assertThat(this.runs).containsExactly("kept");
	}

	@Test
	void theWaitEndsWhenTheNextOccurrenceIsDue() throws Exception {
		var instance = start("shop");
		scheduler(instance).setClock(Clock.fixed(START.plusSeconds(60).minusMillis(100), ZoneOffset.UTC));
		try (HeldLock request = this.locks.acquire(this.lock)) {
			fire(instance, "rate");
			awaitSkip(instance, Reason.BUSY);
			assertThat(queue(request.lock())).hasSize(1);
		}
	}

	@Test
	void aFixedRateWaitsBeyondThePeriodInWhichItsInstanceHasStartedLate() throws InterruptedException {
		var instance = startAt(START.plusSeconds(60).minusMillis(1), "shop");
		try (HeldLock request = this.locks.acquire(this.lock)) {
			fire(instance, "rate");
			awaitWaiter(request.lock());
		}
		awaitRuns("rate");
	}

	@Test
	void theNextOccurrenceReplacesAWaitingOne() throws InterruptedException {
		var instance = start("shop");
		try (HeldLock request = this.locks.acquire(this.ownLock)) {
			fire(instance, "cron");
			awaitWaiter(request.lock());
			fire(instance, "cron");
			awaitSkip(instance, Reason.BUSY);
		}
		awaitRuns("cron");
	}

	@Test
	void aBusySchedulerDoesNotKeepTheLockFromOthers() throws InterruptedException {
		var instance = start("shop");
		scheduler(instance).execute(this.mayEnd::join);
		try (HeldLock request = this.locks.acquire(this.lock)) {
			fire(instance, "cron");
			awaitWaiter(request.lock());
		}
		await().until(() -> scheduler(instance).getScheduledThreadPoolExecutor()
			.getQueue()
			.stream()
			.anyMatch((run) -> ((Delayed) run).getDelay(TimeUnit.HOURS) == 0));
		this.locks.acquire(this.lock).close();
		assertThat(this.runs).isEmpty();
		this.mayEnd.complete(true);
		awaitRuns("cron");
	}

	@Test
	void aShutdownEndsTheWait() throws InterruptedException {
		var instance = start("shop");
		SkippedOccurrences skipped = instance.getBean(LockedTasks.class).skipped();
		try (HeldLock request = this.locks.acquire(this.lock)) {
			fire(instance, "cron");
			awaitWaiter(request.lock());
			instance.close();
			await().ignoreExceptions().until(() -> skipped.count(Reason.STOPPED) == 1 && queue(this.lock).size() == 1);
		}
		assertThat(this.runs).isEmpty();
	}

	@Test
	void aTaskThatAsksForAFailureDoesNotWait() throws InterruptedException {
		var instance = start("shop");
		try (HeldLock unused = this.locks.acquire(this.lock)) {
			assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(() -> fire(instance, "failing"));
		}
	}

	private void beginLongRun(ApplicationContext instance) {
		beginLongRun(instance, "slow");
	}

	private void beginLongRun(ApplicationContext instance, String task) {
		this.longRuns.add(Thread.ofPlatform().start(() -> fire(instance, task)));
		awaitRuns(task);
	}

	private void awaitRuns(String... expected) {
		await().untilAsserted(() -> assertThat(this.runs).containsExactly(expected));
	}

	private static void awaitSkip(ApplicationContext instance, Reason reason) {
		await().until(() -> instance.getBean(LockedTasks.class).skipped().count(reason) == 1);
	}

	/** Waits for an occurrence in the queue. As a standby, it raises no alert. */
	private JsonNode awaitWaiter(String name) {
		return await().ignoreExceptions()
			.until(() -> queue(name).get(1), (waiter) -> waiter.path("metadata").has(AcquireRequest.STANDBY));
	}

	/** Returns the data of the holder, and then that of the waiters. */
	private List<JsonNode> queue(String name) throws Exception {
		CuratorFramework curator = this.ensemble.client();
		List<String> nodes = new ArrayList<>(curator.getChildren().forPath("/locks/" + name));
		nodes.sort(Comparator.comparing((node) -> node.substring(node.length() - 10)));
		List<JsonNode> leases = new ArrayList<>();
		for (String node : nodes) {
			leases.add(JsonMapper.shared().readTree(curator.getData().forPath("/locks/" + name + "/" + node)));
		}
		return leases;
	}

	private static void fire(ApplicationContext instance, String method) {
		scheduler(instance).fire(method);
	}

	private static ManualScheduler scheduler(ApplicationContext instance) {
		return instance.getBean(ManualScheduler.class);
	}

	private AnnotationConfigApplicationContext start(String application, String... properties) {
		return startAt(START, application, properties);
	}

	private AnnotationConfigApplicationContext startAt(Instant now, String application, String... properties) {
		var instance = new AnnotationConfigApplicationContext();
		this.instances.add(instance);
		TestPropertyValues
			.of("roster.locks.client.urls=" + this.url, "job=" + this.lock, "spring.application.name=" + application)
			.and(properties)
			.applyTo(instance);
		instance.registerBean(ManualScheduler.class, () -> new ManualScheduler(now));
		instance.registerBean(SchedulingConfigurer.class,
				() -> (tasks) -> tasks.setScheduler(instance.getBean(ManualScheduler.class)));
		instance.registerBean(Jobs.class, () -> new Jobs(this.runs, this.mayEnd, instance.getBean(Service.class)));
		instance.register(LockClientAutoConfiguration.class, WithLockAutoConfiguration.class, Service.class);
		instance.refresh();
		return instance;
	}

	@EnableScheduling
	static class Service {

		@WithLock(value = { "${job}", "${spring.application.name}:${job}" }, maxWait = "0s")
		String work() {
			return "nested";
		}

	}

	static class Jobs {

		private final List<String> runs;

		private final CompletableFuture<Boolean> mayEnd;

		private final Service service;

		Jobs(List<String> runs, CompletableFuture<Boolean> mayEnd, Service service) {
			this.runs = runs;
			this.mayEnd = mayEnd;
			this.service = service;
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}")
		void cron() {
			this.runs.add("cron");
		}

		@Scheduled(fixedRate = 60_000)
		@WithLock("${job}")
		void rate() {
			this.runs.add("rate");
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}")
		Mono<Void> reactive() {
			return Mono.fromRunnable(() -> this.runs.add("reactive"));
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock({ "${job}-other", "${job}" })
		void several() {
			this.runs.add("several");
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock(value = "${job}", keepAtLeast = "5m")
		void kept() {
			this.runs.add("kept");
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock(value = "${job}", ifBusy = WithLock.IfBusy.FAIL)
		void failing() {
			runLong("failing");
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock(value = "${job}", maxWait = "0s")
		void impatient() {
			runLong("impatient");
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock(value = "${job}", maxWait = "50ms")
		void brief() {
			runLong("brief");
		}

		@Scheduled(fixedDelay = 60_000)
		@WithLock("${job}")
		void delayed() {
			runLong("delayed");
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}")
		void keeping() {
			CurrentLock.get().keepAtLeast(Duration.ofMinutes(10));
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock(value = "${job}", keepAtLeast = "5m")
		void relenting() {
			this.runs.add(CurrentLock.get().ttl().toString());
			CurrentLock.get().keepAtLeast(Duration.ZERO);
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}")
		int counting() {
			this.runs.add("counting");
			return this.runs.size();
		}

		private void runLong(String task) {
			this.runs.add(task);
			this.mayEnd.join();
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}")
		void slow() {
			this.runs.add("slow");
			this.mayEnd.join();
			this.runs.add(this.service.work());
			this.runs.add("current " + CurrentLock.get().lock());
		}

	}

}
