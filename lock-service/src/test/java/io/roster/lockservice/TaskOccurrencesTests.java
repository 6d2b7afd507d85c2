package io.roster.lockservice;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockTimeoutException;
import io.roster.locks.spring.LockClientAutoConfiguration;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/** A locked task runs once for each time that it is due. */
@ExtendWith(SharedReplicas.Resolver.class)
class TaskOccurrencesTests {

	private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

	private final String name = UUID.randomUUID().toString();

	private final AtomicInteger runs = new AtomicInteger();

	private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();

	private URI url;

	private LockClient locks;

	@BeforeEach
	void connect(SharedReplicas shared) {
		this.url = shared.ofTheTasks().url();
		this.locks = shared.ofTheTasks().client("test");
	}

	@AfterEach
	void stop() {
		this.instances.forEach(AnnotationConfigApplicationContext::close);
		this.locks.close();
	}

	/** Each instance has its own clock, falls behind at random, and may restart. */
	@Tag("slow")
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4 })
	void lateSchedulersSkewedClocksAndRestartsLeaveOneRunForEachOccurrence(int seed) {
		Random random = new Random(seed);
		String task = (seed % 2 == 0) ? "cron" : "rate";
		AnnotationConfigApplicationContext[] fleet = new AnnotationConfigApplicationContext[3];
		int[] nextMinute = new int[fleet.length];
		int occurrences = 0;
		for (int step = 0; step < 12; step++) {
			List<CompletableFuture<?>> fired = new ArrayList<>();
			int before = occurrences;
			for (int i = 0; i < fleet.length; i++) {
				if (fleet[i] == null || random.nextInt(12) == 0) {
					Optional.ofNullable(fleet[i]).ifPresent(AnnotationConfigApplicationContext::close);
					nextMinute[i] = Math.max(0, before - random.nextInt(3));
					fleet[i] = start(START.plusSeconds(60L * nextMinute[i] + random.nextInt(60)));
				}
				if (random.nextInt(4) > 0) {
					AnnotationConfigApplicationContext instance = fleet[i];
					fired.add(CompletableFuture.runAsync(() -> fire(instance, task), (run) -> new Thread(run).start()));
					occurrences = Math.max(occurrences, ++nextMinute[i]);
				}
			}
			fired.forEach(CompletableFuture::join);
			assertThat(this.runs).as("step %d", step).hasValue(occurrences);
		}
	}

	@Test
	@Tag("slow")
	void aFailedAttemptIsRepeatedOnItsInstanceOnly() {
		fire(start(START), "retried");
		assertThat(this.runs).hasValue(2);
		fire(start(START), "retried");
		assertThat(this.runs).hasValue(2);
	}

	@Test
	@Tag("slow")
	void anInterruptDuringTheClaimKeepsTheInterruptFlag() {
		var instance = start(START);
		fire(instance, "cron");
		Thread.currentThread().interrupt();
		Throwable failure = catchThrowable(() -> fire(instance, "cron"));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(failure).hasRootCauseInstanceOf(InterruptedException.class);
		assertThat(this.runs).hasValue(1);
	}

	@Test
	void anAsynchronousTaskRunsOnce() throws Exception {
		for (var instance : List.of(start(START), start(START))) {
			fire(instance, "async");
			assertThat(instance.getBean(ThreadPoolTaskExecutor.class).submit(this.runs::get).get()).isOne();
		}
	}

	@Test
	@Tag("slow")
	void aPublisherRunsOnceForEachOccurrence() {
		for (var instance : List.of(start(START), start(START))) {
			for (int i = 1; i <= 2; i++) {
				int least = i;
				fire(instance, "reactive");
				await().until(() -> this.runs.get() >= least);
			}
		}
		// It queues behind all runs that were begun.
		this.instances.get(1).getBean(Jobs.class).reactive().block();
		assertThat(this.runs).hasValue(3);
	}

	@Test
	@Tag("slow")
	void aChangedCronCountsAtOnce() {
		fire(start(START.minusSeconds(1), "cron=0 0 0 * * *"), "cron");
		fire(start(START, "cron=*/2 * * * * *"), "cron");
		assertThat(this.runs).hasValue(2);
	}

	@Test
	@Tag("slow")
	void aRefreshedBeanRunsByItsNewCronOnARealScheduler() {
		try (var instance = new AnnotationConfigApplicationContext()) {
			TestPropertyValues
				.of("roster.locks.client.urls=" + this.url, "job=" + this.name, "cron=@yearly",
						"spring.application.name=shop")
				.applyTo(instance);
			instance.register(RefreshScope.class, Export.class, LockClientAutoConfiguration.class,
					WithLockAutoConfiguration.class);
			instance.refresh();
			TestPropertyValues.of("cron=* * * * * *").applyTo(instance);
			instance.getBean(RefreshScope.class).refreshAll();
			await().atMost(Duration.ofSeconds(30)).until(() -> instance.getBean(Export.class).runs() >= 2);
		}
	}

	@Test
	void twoTasksWithOneLockBothRun() {
		var instance = start(START);
		fire(instance, "cron");
		fire(instance, "kept");
		assertThat(this.runs).hasValue(2);
	}

	@Test
	void keepAtLeastSkipsTheNextOccurrence() {
		var instance = start(START);
		fire(instance, "kept");
		fire(instance, "kept");
		assertThat(this.runs).hasValue(1);
	}

	@Test
	void aDirectCallRunsOrFailsAndTheSchedulerWaitsForABusyLock() throws InterruptedException {
		var instance = start(START);
		Jobs jobs = instance.getBean(Jobs.class);
		fire(instance, "cron");
		jobs.cron();
		jobs.cron();
		assertThat(this.runs).hasValue(3);
		try (HeldLock unused = this.locks.acquire(this.name)) {
			assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(jobs::cron);
			fire(instance, "cron");
			assertThat(this.runs).hasValue(3);
		}
		await().until(() -> this.runs.get() == 4);
	}

	@Test
	@Tag("slow")
	void aLaneLeavesTheTasksToOthers() {
		var laptop = start(START, "roster.lane=anna");
		fire(laptop, "delegate");
		fire(laptop, "cron");
		assertThat(this.runs).hasValue(0);
		assertThatIllegalStateException().isThrownBy(laptop.getBean(Jobs.class)::cron)
			.withMessageContaining("lead-in-lane");
		laptop.getBean(Jobs.class).skipping();
		fire(start(START), "cron");
		assertThat(this.runs).hasValue(2);
	}

	private static void fire(AnnotationConfigApplicationContext instance, String method) {
		instance.getBean(ManualScheduler.class).fire(method);
	}

	private AnnotationConfigApplicationContext start(Instant clock, String... properties) {
		var instance = new AnnotationConfigApplicationContext();
		this.instances.add(instance);
		TestPropertyValues
			.of("roster.locks.client.urls=" + this.url, "job=" + this.name, "spring.application.name=shop")
			.and(properties)
			.applyTo(instance);
		instance.registerBean(ManualScheduler.class, () -> new ManualScheduler(clock));
		instance.registerBean(SchedulingConfigurer.class,
				() -> (tasks) -> tasks.setScheduler(instance.getBean(ManualScheduler.class)));
		instance.registerBean("taskExecutor", ThreadPoolTaskExecutor.class);
		instance.registerBean(Jobs.class, () -> new Jobs(this.runs));
		instance.register(Caller.class, LockClientAutoConfiguration.class, WithLockAutoConfiguration.class);
		instance.refresh();
		return instance;
	}

	@EnableScheduling
	@EnableAsync
	@EnableResilientMethods
	static class Caller {

		@Autowired
		private Jobs jobs;

		@Scheduled(cron = "@daily")
		void delegate() {
			this.jobs.skipping();
		}

	}

	@EnableScheduling
	@Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
	static class Export {

		private final AtomicInteger runs = new AtomicInteger();

		@Scheduled(cron = "${cron}")
		@WithLock("${job}")
		public void run() {
			this.runs.incrementAndGet();
		}

		public int runs() {
			return this.runs.get();
		}

	}

	static class Jobs {

		private final AtomicInteger runs;

		Jobs(AtomicInteger runs) {
			this.runs = runs;
		}

		@Scheduled(cron = "${cron:0 * * * * *}", zone = "UTC")
		@WithLock("${job}")
		public void cron() {
			this.runs.incrementAndGet();
		}

		@Scheduled(fixedRate = 60_000)
		@WithLock("${job}")
		public void rate() {
			this.runs.incrementAndGet();
		}

		@Async
		@Scheduled(fixedRate = 60_000)
		@WithLock("${job}")
		public void async() {
			this.runs.incrementAndGet();
		}

		@Scheduled(cron = "0 * * * * *")
		@WithLock(value = "${job}", keepAtLeast = "5m")
		public void kept() {
			this.runs.incrementAndGet();
		}

		@WithLock(value = "${job}", ifBusy = WithLock.IfBusy.SKIP)
		public void skipping() {
			this.runs.incrementAndGet();
		}

		@Scheduled(fixedRate = 60_000)
		@WithLock(value = "${job}", maxWait = "30s")
		public Mono<Integer> reactive() {
			return Mono.fromSupplier(this.runs::incrementAndGet);
		}

		@Scheduled(cron = "@daily")
		@Retryable(delay = 1)
		@WithLock("${job}")
		public void retried() {
			if (this.runs.incrementAndGet() == 1) {
				throw new IllegalStateException("the bank is busy");
			}
		}

	}

}
