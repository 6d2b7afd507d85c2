package com.example.billing;

import java.util.Optional;

import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/** The task belongs to the application, so the application needs a name. */
class ApplicationNameTests {

	private final ApplicationContextRunner withoutName = new ApplicationContextRunner()
		.withUserConfiguration(Application.class, Invoices.class);

	@Test
	void theStartFailsWithoutIt() {
		this.withoutName.run((context) -> assertThat(context).getFailure()
			.hasMessageContainingAll("Invoices.send", "Set spring.application.name"));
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

	@EnableAutoConfiguration
	@EnableSchedulerLock(defaultLockAtMostFor = "10m")
	static class Application {

	}

}
