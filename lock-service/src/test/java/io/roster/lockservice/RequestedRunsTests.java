package io.roster.lockservice;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskScope;
import io.roster.locks.shedlock.RosterLockProvider;
import io.roster.locks.spring.LockClientAutoConfiguration;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Applications whose tasks an operator runs, pauses and stops. */
@ExtendWith(SharedReplicas.Resolver.class)
@Tag("slow")
class RequestedRunsTests {

	private static final Instant START = Instant.now();

	private static final Duration BOUND = Duration.ofMinutes(1);

	private static final String EACH_MINUTE = "0 * * * * *";

	private final String application = "shop-" + UUID.randomUUID();

	private final Work work = new Work(new CopyOnWriteArrayList<>(), new CompletableFuture<>());

	private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();

	private Replica replica;

	@BeforeEach
	void connect(SharedReplicas shared) {
		this.replica = shared.ofTheTasks();
	}

	@AfterEach
	void stop() {
		this.work.mayEnd().complete(true);
		this.instances.forEach(AnnotationConfigApplicationContext::close);
	}

	/** One test has all kinds of tasks, because a request waits for the next poll. */
	@Test
	void eachKindOfTaskRunsOnceInOneInstance() throws Exception {
		Class<?>[] beans = { Jobs.class, Importer.class, Importer.class, LazyJob.class };
		ApplicationContext first = start(beans);
		first.getBean(LazyJob.class);
		start(beans);
		scheduler(start(beans)).execute(this.work.mayEnd()::join);
		start(beans).getBean(LockClient.class).standBy();
		scheduler(first).fire("kept");
		this.work.runs().clear();
		pause("Jobs.kept");
		List<String> succeeding = List.of("Jobs.kept", "Jobs.async", "Jobs.reactive", "Jobs.twice", "bean2.load",
				"LazyJob.run");

		try (LockClient other = this.replica.client("other"); var threads = Executors.newCachedThreadPool()) {
			other.acquire(this.application + "-busy");
			Stream.concat(succeeding.stream(), Stream.of("Jobs.failing", "Jobs.busy"))
				.map((task) -> CompletableFuture.runAsync(() -> runAndAwaitResult(task), threads))
				.toList()
				.forEach(CompletableFuture::join);
		}

		assertThat(succeeding).allSatisfy((task) -> assertThat(resultOf(task)).isEqualTo("SUCCEEDED"));
		assertThat(resultOf("Jobs.failing")).isEqualTo("FAILED");
		assertThat(resultOf("Jobs.busy")).isEqualTo("SKIPPED BUSY");
		await().untilAsserted(() -> assertThat(this.work.runs()).containsExactlyInAnyOrder("kept", "async", "reactive",
				"twice", "bean2", "lazy", "handled planned"));
	}

	private void runAndAwaitResult(String task) {
		Replica.Answer answer = this.replica.post(pathOf(task) + "/runs", "");
		assertThat(answer.status()).as(answer.text()).isEqualTo(202);
		JsonNode run = await().atMost(BOUND)
			.until(() -> this.replica.get(pathOf(task)).json().path("lastRun"),
					(last) -> last.path("id").equals(answer.json().path("run"))
							&& !last.path("result").asString().equals("RUNNING"));
		assertThat(run.path("requestedBy").asString()).isEqualTo("anonymous");
	}

	@Test
	void aTaskOfACustomClientIsSkippedWhileItIsPaused() {
		ManualScheduler scheduler = scheduler(start(Importer.class, OwnClient.class));
		pause("Importer.load");

		scheduler.fire("load");
		awaitResult("Importer.load", "SKIPPED PAUSED");
		assertThat(this.work.runs()).isEmpty();

		this.replica.send(this.replica.request(pathOf("Importer.load") + "/pause").DELETE());
		scheduler.fire("load");
		assertThat(this.work.runs()).hasSize(1);
	}

	@Test
	void aPausedShedLockTaskGetsNoLock() {
		try (LockClient client = this.replica.client(TaskScope.ownedBy(this.application))) {
			RosterLockProvider provider = new RosterLockProvider(client);
			LockConfiguration lock = new LockConfiguration(Instant.now(), "cleanup", BOUND, Duration.ZERO);
			provider.lock(lock).orElseThrow().unlock();
			awaitResult("cleanup", "ENDED");
			pause("cleanup");

			assertThat(provider.lock(lock)).isEmpty();

			awaitResult("cleanup", "SKIPPED PAUSED");
		}
	}

	@Test
	void afterAStopTheNextOccurrenceRunsInTheSameInstance() throws InterruptedException {
		ManualScheduler scheduler = scheduler(start(Hanging.class));
		CompletableFuture<?> hung = CompletableFuture.runAsync(() -> scheduler.fire("export"),
				(run) -> Thread.ofPlatform().start(run));
		await().atMost(BOUND).until(() -> this.work.runs().size() == 1);
		awaitResult("Hanging.export", "RUNNING");

		assertThat(this.replica.post(pathOf("Hanging.export") + "/stop", "").status()).isEqualTo(200);
		awaitResult("Hanging.export", "LOST REVOKED");
		try (LockClient other = this.replica.client("other")) {
			other.acquire(this.application, other.defaults().withMaxWait(BOUND)).close();
		}
		scheduler.fire("export");

		assertThat(this.work.runs()).hasSize(2);
		assertThat(hung).isNotDone();
	}

	private void pause(String task) {
		Replica.Answer answer = this.replica.put(pathOf(task) + "/pause", "{\"reason\":\"migration\"}");
		assertThat(answer.status()).as(answer.text()).isEqualTo(200);
	}

	private void awaitResult(String task, String result) {
		await().atMost(BOUND).untilAsserted(() -> assertThat(resultOf(task)).isEqualTo(result));
	}

	private String resultOf(String task) {
		JsonNode run = this.replica.get(pathOf(task)).json().path("lastRun");
		return (run.path("result").asString("") + " " + run.path("reason").asString("")).strip();
	}

	private String pathOf(String task) {
		List<String> ids = await().atMost(BOUND).until(() -> findIds(task), (found) -> !found.isEmpty());
		assertThat(ids).hasSize(1);
		return "/api/v1/tasks/" + ids.getFirst();
	}

	private List<String> findIds(String name) {
		return this.replica.get("/api/v1/tasks?reported=true&application=" + this.application)
			.json()
			.path("tasks")
			.valueStream()
			.filter((task) -> task.path("name").asString().equals(name))
			.map((task) -> task.path("id").asString())
			.toList();
	}

	private static ManualScheduler scheduler(ApplicationContext instance) {
		return instance.getBean(ManualScheduler.class);
	}

	private AnnotationConfigApplicationContext start(Class<?>... beans) {
		var instance = new AnnotationConfigApplicationContext();
		this.instances.add(instance);
		TestPropertyValues
			.of("roster.locks.client.urls=" + this.replica.url(), "job=" + this.application,
					"roster.locks.client.ttl=6s", "spring.application.name=" + this.application)
			.applyTo(instance);
		instance.registerBean(ManualScheduler.class, () -> {
			ManualScheduler scheduler = new ManualScheduler(START);
			scheduler.setErrorHandler((failure) -> this.work.runs().add("handled " + failure.getMessage()));
			return scheduler;
		});
		instance.registerBean(SchedulingConfigurer.class, () -> (tasks) -> tasks.setScheduler(scheduler(instance)));
		instance.registerBean("taskExecutor", ThreadPoolTaskExecutor.class);
		instance.registerBean(Work.class, () -> this.work);
		for (int i = 0; i < beans.length; i++) {
			instance.registerBean("bean" + i, beans[i]);
		}
		instance.register(LockClientAutoConfiguration.class, WithLockAutoConfiguration.class, Scheduling.class);
		instance.refresh();
		return instance;
	}

	record Work(List<String> runs, CompletableFuture<Boolean> mayEnd) {
	}

	@EnableScheduling
	@EnableAsync
	static class Scheduling {

	}

	static class OwnClient {

		@Bean
		LockClient client(@Value("${roster.locks.client.urls}") URI url, @Value("${job}") String application) {
			return LockClient.builder().url(url).taskScope(TaskScope.ownedBy(application)).build();
		}

	}

	static class Jobs {

		@Autowired
		private Work work;

		@Scheduled(cron = EACH_MINUTE)
		@WithLock(value = "${job}-kept", keepAtLeast = "10m")
		void kept() {
			this.work.runs().add("kept");
		}

		@Async
		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}-async")
		void async() {
			this.work.runs().add("async");
		}

		@Scheduled(fixedRateString = "1h")
		@WithLock("${job}-reactive")
		Mono<Void> reactive() {
			return Mono.fromRunnable(() -> this.work.runs().add("reactive"));
		}

		@Scheduled(cron = EACH_MINUTE)
		@Scheduled(cron = "@monthly", zone = "UTC")
		@WithLock(value = "${job}-twice", maxHold = "1h")
		void twice() {
			this.work.runs().add("twice");
		}

		@Scheduled(fixedDelayString = "1h")
		@WithLock("${job}-failing")
		void failing() {
			throw new IllegalStateException("planned");
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}-busy")
		void busy() {
			this.work.runs().add("busy");
		}

	}

	static class Importer implements BeanNameAware {

		@Autowired
		private Work work;

		private String name = "";

		@Override
		public void setBeanName(String name) {
			this.name = name;
		}

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}")
		void load() {
			this.work.runs().add(this.name);
		}

	}

	@Lazy
	static class LazyJob {

		@Autowired
		private Work work;

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}-lazy")
		void run() {
			this.work.runs().add("lazy");
		}

	}

	static class Hanging {

		@Autowired
		private Work work;

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}")
		void export() {
			this.work.runs().add("export");
			if (this.work.runs().size() == 1) {
				this.work.mayEnd().join();
			}
		}

	}

}
