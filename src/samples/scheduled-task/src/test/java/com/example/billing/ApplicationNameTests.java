package com.example.billing;

import java.util.Optional;

import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.EnableScheduling;

import static org.assertj.core.api.Assertions.assertThat;

/** The task belongs to the application, so the application needs a name. */
class ApplicationNameTests {

	private final ApplicationContextRunner withoutScheduling = new ApplicationContextRunner()
		.withUserConfiguration(Application.class, Invoices.class);

	private final ApplicationContextRunner withoutName = this.withoutScheduling.withUserConfiguration(Scheduling.class);

	@Test
	void theStartFailsWithoutIt() {
		this.withoutName.run((context) -> assertThat(context).getFailure()
			.hasMessageContainingAll("Invoices.send", "Set spring.application.name"));
	}

	@Test
	void anApplicationWithoutSchedulingNeedsNone() {
		this.withoutScheduling.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void aSharedTaskNeedsNone() {
		this.withoutName.withPropertyValues("roster.locks.client.own-tasks=false")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void anotherLockStoreNeedsNone() {
		this.withoutName.withBean(LockProvider.class, () -> (configuration) -> Optional.empty())
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@EnableScheduling
	static class Scheduling {

	}

	@EnableAutoConfiguration
	@EnableSchedulerLock(defaultLockAtMostFor = "10m")
	static class Application {

	}

}
