package io.roster.lockservice;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import io.roster.locks.client.AcquireOptions;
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

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Several applications with the same scheduled task. */
@ExtendWith(SharedReplicas.Resolver.class)
@Tag("slow")
class OwnTasksTests {

	private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

	private static final String SHARED = "roster.locks.client.own-tasks=false";

	private final String lock = UUID.randomUUID().toString();

	private final List<String> runs = new CopyOnWriteArrayList<>();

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

	@Test
	void eachApplicationRunsItsOwnTaskOnce() {
		fire("relay", start("orders"), start("orders"), start("billing"), start("billing"));

		assertThat(this.runs).containsExactly("orders", "billing");
	}

	@Test
	void keepAtLeastDoesNotHoldUpAnotherApplication() {
		fire("keep", start("orders"), start("billing"));

		assertThat(this.runs).containsExactly("orders", "billing");
	}

	@Test
	void applicationsShareATaskOnPurposeEvenWithoutAName() {
		ApplicationContext unnamed = start("", SHARED);
		ApplicationContext orders = start("orders", SHARED);

		fire("relay", unnamed, orders, orders, unnamed);

		assertThat(this.runs).containsExactly("", "orders");
	}

	@Test
	void aNameThatExceedsTheLimitOfMetadataDoesNotPreventTheRun() {
		String application = "x".repeat(3000);
		String owner = "roster.locks.client.owner=ann";

		fire("relay", start(application, owner), start(application, owner), start(application, owner, SHARED));

		assertThat(this.runs).hasSize(2);
	}

	@Test
	void aDirectCallRespectsKeepAtLeastAndAnOrdinaryMethodDoesNot() throws InterruptedException {
		Outbox outbox = start("Billing Service").getBean(Outbox.class);

		try (HeldLock unused = this.locks.acquire(this.lock)) {
			assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(outbox::relay);
		}
		try (HeldLock unused = this.locks.acquire("Billing+Service:" + this.lock, noWait())) {
			assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(outbox::relay)
				.withMessageContaining("ifBusy = SKIP");
			outbox.clear();
		}

		assertThat(this.runs).containsExactly("cleared");
	}

	@Test
	void aScheduledTaskNeedsTheNameOfTheApplication() {
		assertThatIllegalStateException().isThrownBy(() -> start(""))
			.withMessageContainingAll("Outbox.", "Set spring.application.name", SHARED);
	}

	@Test
	void anApplicationThatSchedulesNoLockedTaskNeedsNoName() {
		Outbox outbox = start("", "relay=-", "retry=", "never=-").getBean(Outbox.class);

		outbox.clear();
		outbox.relay();

		assertThat(this.runs).containsExactly("cleared", "");
	}

	@Test
	void instancesWithAndWithoutTheSettingBothRunAnOccurrence() {
		fire("relay", start("orders", SHARED), start("orders"));

		assertThat(this.runs).hasSize(2);
	}

	@Test
	void aSwitchBetweenTwoOccurrencesOfACronRepeatsNoRun() {
		try (AnnotationConfigApplicationContext old = start("orders", SHARED)) {
			fire("relay", old);
		}
		ApplicationContext switched = startAt(START.plusSeconds(70), "orders");

		// The first run is the next occurrence, which a later instance finds claimed.
		fire("relay", switched, startAt(START.plusSeconds(110), "orders"));

		assertThat(this.runs).hasSize(2);
	}

	@Test
	void aSwitchWithinAPeriodOfAFixedRateRepeatsItsRun() {
		fire("retry", start("orders", SHARED), startAt(START.plus(Duration.ofMinutes(10)), "orders"));

		assertThat(this.runs).hasSize(2);
	}

	private AcquireOptions noWait() {
		return this.locks.defaults().withMaxWait(Duration.ZERO);
	}

	private static void fire(String method, ApplicationContext... instances) {
		for (ApplicationContext instance : instances) {
			instance.getBean(ManualScheduler.class).fire(method);
		}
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
		instance.registerBean(Outbox.class, () -> new Outbox(application, this.runs));
		instance.register(LockClientAutoConfiguration.class, WithLockAutoConfiguration.class, Scheduling.class);
		instance.refresh();
		return instance;
	}

	@EnableScheduling
	static class Scheduling {

	}

	static class Outbox {

		private final String application;

		private final List<String> runs;

		Outbox(String application, List<String> runs) {
			this.application = application;
			this.runs = runs;
		}

		@Scheduled(cron = "${relay:0 * * * * *}")
		@WithLock("${job}")
		void relay() {
			this.runs.add(this.application);
		}

		@Scheduled(fixedRateString = "${retry:1h}", cron = "${never:}")
		@WithLock("${job}")
		void retry() {
			this.runs.add(this.application);
		}

		@Scheduled(cron = "${relay:0 * * * * *}")
		@WithLock(value = "${job}", keepAtLeast = "10m")
		void keep() {
			this.runs.add(this.application);
		}

		@WithLock("${job}")
		void clear() {
			this.runs.add("cleared");
		}

	}

}
