package com.example.billing;

import java.util.Optional;

import io.roster.locks.spring.WithLock;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/** ShedLock and {@code @WithLock} must not use the same name for different locks. */
class LockNameTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withUserConfiguration(ApplicationNameTests.Application.class, ApplicationNameTests.Scheduling.class,
				Invoices.class, Corrections.class)
		.withPropertyValues("spring.application.name=billing");

	@Test
	void theStartFailsWithTheSameName() {
		this.runner.run((context) -> assertThat(context).getFailure()
			.hasMessageContainingAll("Invoices.send", "Corrections.correct", "'billing:invoices'", "rename"));
	}

	@Test
	void anotherNameIsAccepted() {
		this.runner.withPropertyValues("lock=corrections").run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void sharedTasksHaveTheSameLock() {
		this.runner.withPropertyValues("roster.locks.client.own-tasks=false")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void anotherLockStoreIsNotChecked() {
		this.runner.withBean(LockProvider.class, () -> (configuration) -> Optional.empty())
			.run((context) -> assertThat(context).hasNotFailed());
	}

	static class Corrections {

		@WithLock("${lock:invoices}")
		void correct() {
		}

	}

}
