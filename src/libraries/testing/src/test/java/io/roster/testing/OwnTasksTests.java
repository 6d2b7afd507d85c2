package io.roster.testing;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockTimeoutException;
import io.roster.locks.spring.LockClientAutoConfiguration;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Several applications with the same scheduled task. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE,
		properties = "spring.cloud.zookeeper.enabled=false")
@EmbeddedRoster
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class OwnTasksTests {

	private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

	private static final String OWN = "roster.locks.client.own-tasks=true";

	private static final String WARNING = "skips a run of a scheduled task";

	private final String lock = UUID.randomUUID().toString();

	private final List<String> runs = new CopyOnWriteArrayList<>();

	private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();

	@Value("${roster.locks.client.urls}")
	private URI url;

	@Autowired
	private LockClient locks;

	@AfterEach
	void stop() {
		this.instances.forEach(AnnotationConfigApplicationContext::close);
	}

	@Test
	void eachApplicationRunsItsOwnTaskOnce(CapturedOutput output) {
		fire("relay", start("orders", OWN), start("orders", OWN), start("billing", OWN), start("billing", OWN));

		assertThat(this.runs).containsExactly("orders", "billing");
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void anApplicationThatLosesASharedTaskWarnsOnce(CapturedOutput output) {
		ApplicationContext orders = start("orders");
		ApplicationContext billing = start("billing");

		fire("relay", orders, billing, orders, billing);

		assertThat(this.runs).containsExactly("orders", "orders");
		assertThat(output.getAll()).containsOnlyOnce(WARNING)
			.contains("The application billing skips", "the application orders has taken 'task:Outbox.relay:", OWN);
	}

	@Test
	void instancesAndLanesOfOneApplicationDoNotWarn(CapturedOutput output) {
		fire("relay", start("orders"), start("orders"), start("orders", "roster.lane=blue"),
				start("orders", "roster.lane=green", "roster.locks.client.lead-in-lane=true"));

		assertThat(this.runs).hasSize(1);
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void claimsWithoutAnApplicationAreSharedWithoutAWarning(CapturedOutput output) {
		ApplicationContext unnamed = start("");
		ApplicationContext orders = start("orders");

		fire("relay", unnamed, orders, orders, unnamed);

		assertThat(this.runs).containsExactly("", "orders");
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void anApplicationWarnsIfAnotherTaskHoldsItsLock(CapturedOutput output) {
		ApplicationContext billing = start("billing");

		start("orders").getBean(Outbox.class).keep();
		fire("relay", billing);

		assertThat(this.runs).isEmpty();
		assertThat(output).contains("the application orders has taken '" + this.lock + "'");
	}

	@Test
	void aNameThatExceedsTheLimitOfMetadataDoesNotPreventTheRun() {
		String application = "x".repeat(3000);
		String owner = "roster.locks.client.owner=ann";

		fire("relay", start(application, owner), start(application, owner), start(application, owner, OWN));

		assertThat(this.runs).hasSize(2);
	}

	@Test
	void aDirectCallTakesTheLockOfTheTaskButAnOrdinaryMethodDoesNot(CapturedOutput output) throws InterruptedException {
		Outbox outbox = start("orders", OWN).getBean(Outbox.class);

		try (HeldLock unused = this.locks.acquire("orders:" + this.lock)) {
			assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(outbox::relay);
			outbox.clear();
		}

		assertThat(this.runs).containsExactly("cleared");
		assertThat(output.getAll()).containsOnlyOnce("Outbox.clear does not exclude the scheduled task");
	}

	@Test
	void theWarningGivesTheRealNameOfTheTasksLock(CapturedOutput output) throws InterruptedException {
		Outbox outbox = start("Billing Service", OWN).getBean(Outbox.class);

		assertThat(output.getAll()).contains("use 'Billing+Service:${job}'");
		try (HeldLock unused = this.locks.acquire("Billing+Service:" + this.lock)) {
			assertThatExceptionOfType(LockTimeoutException.class).isThrownBy(outbox::relay);
		}
	}

	@Test
	void theSettingNeedsTheNameOfTheApplication() {
		assertThatException().isThrownBy(() -> start("", OWN)).withMessageContaining("Set spring.application.name");
	}

	@Test
	void instancesWithAndWithoutTheSettingBothRunAnOccurrence() {
		fire("relay", start("orders"), start("orders", OWN));

		assertThat(this.runs).hasSize(2);
	}

	@Test
	void aSwitchBetweenTwoOccurrencesOfACronRepeatsNoRun() {
		try (AnnotationConfigApplicationContext old = start("orders")) {
			fire("relay", old);
		}
		ApplicationContext switched = startAt(START.plusSeconds(70), "orders", OWN);

		// The first run is the next occurrence, which a later instance finds claimed.
		fire("relay", switched, startAt(START.plusSeconds(110), "orders", OWN));

		assertThat(this.runs).hasSize(2);
	}

	@Test
	void aSwitchWithinAPeriodOfAFixedRateRepeatsItsRun() {
		fire("retry", start("orders"), startAt(START.plus(Duration.ofMinutes(10)), "orders", OWN));

		assertThat(this.runs).hasSize(2);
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

		@Scheduled(cron = "0 * * * * *")
		@WithLock("${job}")
		void relay() {
			this.runs.add(this.application);
		}

		@Scheduled(fixedRateString = "1h")
		@WithLock("${job}")
		void retry() {
			this.runs.add(this.application);
		}

		@Scheduled(cron = "0 * * * * *")
		@WithLock(value = "${job}", keepAtLeast = "10m")
		void keep() {
		}

		@WithLock("${job}")
		void clear() {
			this.runs.add("cleared");
		}

	}

}
