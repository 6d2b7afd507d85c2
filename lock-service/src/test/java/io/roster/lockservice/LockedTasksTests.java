package io.roster.lockservice;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.roster.ensemble.TcpProxy;
import io.roster.locks.Mode;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LeaseLimit;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockClientBuilder;
import io.roster.locks.client.task.TaskClaims;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.LockClientAutoConfiguration;
import io.roster.locks.spring.LockClientBuilderCustomizer;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.CronTrigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/** Locked tasks beside other tasks, and during an outage of the lock service. */
@ExtendWith(SharedReplicas.Resolver.class)
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
@Tag("slow")
class LockedTasksTests {

	private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

	private static final String EACH_MINUTE = "0 * * * * *";

	private final String name = UUID.randomUUID().toString();

	private final List<String> runs = new CopyOnWriteArrayList<>();

	private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();

	private URI url;

	private LockClient locks;

	private TcpProxy network;

	@BeforeEach
	void connect(SharedReplicas shared) {
		this.url = shared.ofTheTasks().url();
		this.locks = shared.ofTheTasks().client("test");
		this.network = new TcpProxy(this.url.getAuthority());
	}

	@AfterEach
	void stop() {
		this.network.mend();
		this.instances.forEach(AnnotationConfigApplicationContext::close);
		this.locks.close();
		this.network.close();
	}

	@Test
	void anApplicationWithoutLockedTasksKeepsItsScheduler() {
		var instance = start(Unlocked.class);
		assertThat(instance.getBean(Scheduling.class).registrar.getScheduler()).isSameAs(scheduler(instance));
	}

	@Test
	void anUnlockedTaskReachesTheSchedulerUnchanged() {
		var instance = start(Unlocked.class, Importer.class);
		assertThat(instance.getBean(Scheduling.class).registrar.getCronTaskList()).map(Task::getRunnable)
			.filteredOn((task) -> task.toString().endsWith(".unlocked"))
			.singleElement()
			.isIn(scheduler(instance).received);
	}

	@Test
	void beansThatShareAMethodEachRunOnce() {
		for (int i = 0; i < 2; i++) {
			scheduler(start(Importer.class, Importer.class, OrderImporter.class)).fire("load");
		}
		assertThat(this.runs).containsExactlyInAnyOrder("bean0", "bean1", "bean2");
	}

	@Test
	void anUnambiguousTaskSharesItsClaimsWithEarlierReleases() throws InterruptedException {
		String stored = "task:shop:Importer.load:%08x".formatted(("[shop:" + this.name + "] PT0S").hashCode());
		assertThat(TaskClaims.claim(this.locks, stored, START.plusSeconds(60))).isTrue();
		ManualScheduler scheduler = scheduler(start(OrderImporter.class));
		scheduler.fire("load");
		assertThat(this.runs).isEmpty();
		scheduler.fire("load");
		assertThat(this.runs).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(classes = { LazyImporter.class, BehindAnInterface.class })
	void lazyBeansAndInterfaceProxiesRunOnce(Class<?> bean) {
		for (var instance : List.of(start(bean), start(bean))) {
			instance.getBean("bean0");
			scheduler(instance).fire("load");
		}
		assertThat(this.runs).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(classes = { Delegating.class, Triggered.class })
	void aTaskThatIsOnlyLockedWarnsOnce(Class<?> task, CapturedOutput output) {
		var instance = start(Service.class, task);
		instance.getBean(Service.class).work();
		assertThat(output).doesNotContain("Service.work is only locked");
		Runnable scheduled = scheduler(instance).received.get(0);
		scheduled.run();
		scheduled.run();
		assertThat(this.runs).hasSize(3);
		assertThat(output.getAll()).containsOnlyOnce("Service.work is only locked");
	}

	@ParameterizedTest
	@ValueSource(classes = { Importer.class, Reactive.class })
	void anOccurrenceRunsWhenTheLockServiceIsBack(Class<?> bean) {
		var fleet = List.of(start(bean), start(bean));
		this.network.cut();
		fleet.forEach((instance) -> scheduler(instance).fire("load"));
		assertThat(this.runs).isEmpty();
		this.network.mend();
		await().until(() -> this.runs.size() == 1);
	}

	@Test
	void aTaskWithoutClaimsRunsWhenTheLockServiceIsBack() {
		var instance = start(Reader.class);
		this.network.cut();
		scheduler(instance).fire("load");
		this.network.mend();
		await().until(() -> this.runs.size() == 1);
	}

	@Test
	void aSilentLockServiceFreesTheSchedulersThread() {
		ManualScheduler scheduler = scheduler(start(Importer.class));
		scheduler.fire("load");
		scheduler.setClock(Clock.systemUTC());
		this.network.keepAnswers();
		scheduler.fire("load");
		assertThat(this.runs).hasSize(1);
		this.network.mend();
		await().until(() -> this.runs.size() == 2);
	}

	@Test
	void theNextOccurrenceReplacesAPostponedOne() {
		var instance = start(Importer.class);
		this.network.cut();
		scheduler(instance).fire("load");
		scheduler(instance).fire("load");
		this.network.mend();
		await().until(() -> this.runs.size() == 1 && skipped(instance, "LATE") == 1);
	}

	@Test
	void keepAtLeastOfOnePeriodSkipsNoPeriod() {
		ManualScheduler scheduler = scheduler(start(Kept.class));
		for (int minute = 0; minute < 3; minute++) {
			scheduler.setClock(Clock.fixed(START.plusSeconds(60L * minute + 59), ZoneOffset.UTC));
			scheduler.fire("load");
		}
		assertThat(this.runs).hasSize(3);
	}

	@Test
	void keepAtLeastKeepsOnlyTheLockOfTheApplication() throws InterruptedException {
		scheduler(start(Kept.class)).fire("load");
		assertThat(this.locks.tryAcquire("shop:" + this.name)).isEmpty();
		this.locks.tryAcquire(this.name).orElseThrow().close();
	}

	@Test
	void onlyTheInstanceWithTheClaimReportsABusyLock(CapturedOutput output) throws InterruptedException {
		var fleet = List.of(start(Impatient.class), start(Impatient.class));
		try (HeldLock unused = this.locks.acquire(this.name)) {
			fleet.forEach((instance) -> scheduler(instance).fire("load"));
		}
		assertThat(fleet).map((instance) -> skipped(instance, "BUSY")).containsExactly(1.0, 0.0);
		assertThat(output.getAll()).containsOnlyOnce("which this instance has claimed: lock " + this.name);
	}

	@Test
	void aWaitForABusyLockOutlastsAnOutage() throws InterruptedException {
		var instance = start(Importer.class);
		try (HeldLock unused = this.locks.acquire(this.name)) {
			scheduler(instance).fire("load");
			this.network.cut();
			await().until(() -> !instance.getBean(LockClient.class).isReachable());
		}
		this.network.mend();
		await().atMost(Duration.ofMinutes(1)).until(() -> this.runs.size() == 1);
	}

	@Test
	void aTaskThatHasSeenItsLossEndsNormally() {
		scheduler(start(Watchful.class, ShortTtl.class)).fire("load");
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void aRateThatOutlastsItsClaimFailsTheStart() {
		assertThatIllegalStateException().isThrownBy(() -> start(Weekly.class))
			.withMessageContainingAll("Weekly.load", "Use a cron");
		scheduler(start(Daily.class)).fire("load");
		scheduler(start(WeeklyReader.class)).fire("load");
		assertThat(this.runs).hasSize(2);
	}

	@Test
	void aKeepAtLeastThatTheLockServiceRejectsIsLoggedAtTheStart(CapturedOutput output) throws InterruptedException {
		assertThat(LeaseLimit.findViolation(this.locks, Duration.ofHours(24))).isEmpty();
		start(KeptForDays.class);
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(output).contains("KeptForDays.work cannot work: keepAtLeast is too long"));
	}

	@Test
	void aForeignHolderOfTheClaimsLockIsIgnoredAndKeepsItsLease() throws InterruptedException {
		try (HeldLock foreign = this.locks.acquire(this.name, this.locks.defaults().withMode(Mode.SHARED))) {
			try (LockClient claimant = LockClient.builder().url(this.url).build()) {
				assertThat(TaskClaims.claim(claimant, this.name, START)).isTrue();
				assertThat(TaskClaims.claim(claimant, this.name, START)).isFalse();
			}
			foreign.extend(Duration.ofMinutes(1));
			assertThat(foreign.isHeld()).isTrue();
		}
	}

	@Test
	void aLongKeepAtLeastOnlyWarnsDuringAnOutage(CapturedOutput output) {
		this.network.cut();
		start(KeptForDays.class);
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(output).contains("KeptForDays.work is above 24 h"));
	}

	@Test
	void aFrequentlyCalledMethodLooksForTasksOnlyOnStandby(CapturedOutput output) {
		var instance = start(SkippingService.class, Delegating.class);
		for (int i = 0; i < 100; i++) {
			instance.getBean(Service.class).work();
		}
		this.runs.clear();
		scheduler(instance).fire("delegate");
		assertThat(output).doesNotContain("Service.work is only locked");
		instance.getBean(LockClient.class).standBy();
		scheduler(instance).fire("delegate");
		assertThat(this.runs).hasSize(1);
	}

	private static double skipped(AnnotationConfigApplicationContext instance, String reason) {
		SimpleMeterRegistry meters = new SimpleMeterRegistry();
		instance.getBean(MeterBinder.class).bindTo(meters);
		return meters.get("roster.locks.client.skipped").tag("reason", reason).functionCounter().count();
	}

	private static ManualScheduler scheduler(AnnotationConfigApplicationContext instance) {
		return instance.getBean(ManualScheduler.class);
	}

	private AnnotationConfigApplicationContext start(Class<?>... beans) {
		var instance = new AnnotationConfigApplicationContext();
		this.instances.add(instance);
		TestPropertyValues
			.of("roster.locks.client.urls=http://" + this.network.connectString(), "job=" + this.name,
					"spring.application.name=shop")
			.applyTo(instance);
		instance.registerBean(ManualScheduler.class, () -> new ManualScheduler(START));
		instance.registerBean(Network.class, () -> new Network(this.network));
		instance.registerBean(Runs.class, () -> new Runs(this.runs));
		for (int i = 0; i < beans.length; i++) {
			instance.registerBean("bean" + i, beans[i]);
		}
		instance.register(LockClientAutoConfiguration.class, WithLockAutoConfiguration.class, Starter.class);
		instance.refresh();
		return instance;
	}

	record Network(TcpProxy proxy) {
	}

	record Runs(List<String> beans) {
	}

	/** Defines its configurer after all beans of Roster. */
	@EnableScheduling
	static class Starter {

		@Bean
		Scheduling scheduling() {
			return new Scheduling();
		}

	}

	static class Scheduling implements SchedulingConfigurer {

		@Autowired
		private ManualScheduler scheduler;

		private ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();

		@Override
		public void configureTasks(ScheduledTaskRegistrar tasks) {
			this.registrar = tasks;
			tasks.setScheduler(this.scheduler);
		}

	}

	abstract static class Job implements BeanNameAware {

		@Autowired
		private Runs runs;

		private String beanName = "";

		@Override
		public void setBeanName(String beanName) {
			this.beanName = beanName;
		}

		void ran() {
			this.runs.beans().add(this.beanName);
		}

	}

	static class Unlocked {

		@Scheduled(cron = EACH_MINUTE)
		void unlocked() {
		}

	}

	static class Importer extends Job {

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}")
		public void load() {
			ran();
		}

	}

	static class OrderImporter extends Importer {

	}

	@Lazy
	static class LazyImporter extends Importer {

	}

	interface Loader {

		void load();

	}

	static class BehindAnInterface extends Importer implements Loader {

	}

	interface ReactiveLoader {

		Mono<Void> load();

	}

	static class Reactive extends Job implements ReactiveLoader {

		@Override
		@Scheduled(cron = EACH_MINUTE)
		@WithLock(value = "${job}", maxWait = "10s")
		public Mono<Void> load() {
			return Mono.fromRunnable(this::ran);
		}

	}

	static class Reader extends Job {

		@Scheduled(cron = EACH_MINUTE)
		@WithLock(value = "${job}", mode = Mode.SHARED)
		public void load() {
			ran();
		}

	}

	static class Impatient extends Job {

		@Scheduled(cron = EACH_MINUTE)
		@WithLock(value = "${job}", maxWait = "0s")
		public void load() {
			ran();
		}

	}

	static class Watchful extends Job {

		@Autowired
		private LockClient client;

		@Autowired
		private Network network;

		@Scheduled(cron = EACH_MINUTE)
		@WithLock("${job}")
		public void load() {
			HeldLock lock = CurrentLock.get();
			this.network.proxy().cut();
			await().until(() -> this.client.heldLocks().isEmpty() && !lock.isHeld());
			this.network.proxy().mend();
			ran();
		}

	}

	static class ShortTtl implements LockClientBuilderCustomizer {

		@Override
		public void customize(LockClientBuilder builder) {
			builder.defaults(AcquireOptions.defaults().withTtl(Duration.ofSeconds(3)));
		}

	}

	static class Daily extends Job {

		@Scheduled(fixedRateString = "24h")
		@WithLock("${job}")
		public void load() {
			ran();
		}

	}

	static class Weekly extends Job {

		@Scheduled(fixedRateString = "7d")
		@WithLock("${job}")
		public void load() {
			ran();
		}

	}

	static class WeeklyReader extends Job {

		@Scheduled(fixedRateString = "7d")
		@WithLock(value = "${job}", mode = Mode.SHARED)
		public void load() {
			ran();
		}

	}

	static class Kept extends Job {

		@Scheduled(fixedRate = 60_000)
		@WithLock(value = "${job}", keepAtLeast = "1m")
		public void load() {
			ran();
		}

	}

	static class Service extends Job {

		@WithLock("${job}")
		public void work() {
			ran();
		}

	}

	static class SkippingService extends Service {

		@Override
		@WithLock(value = "${job}", ifBusy = WithLock.IfBusy.SKIP)
		public void work() {
			ran();
		}

	}

	static class KeptForDays {

		@WithLock(value = "${job}", keepAtLeast = "2d")
		void work() {
		}

	}

	record Delegating(Service service) {

		@Scheduled(cron = EACH_MINUTE)
		void delegate() {
			this.service.work();
		}

	}

	record Triggered(Service service) implements SchedulingConfigurer {

		@Override
		public void configureTasks(ScheduledTaskRegistrar tasks) {
			tasks.addTriggerTask(this.service::work, new CronTrigger(EACH_MINUTE));
		}

	}

}
