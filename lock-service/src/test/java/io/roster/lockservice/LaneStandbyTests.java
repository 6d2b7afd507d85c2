package io.roster.lockservice;

import java.net.URI;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.locks.spring.LeaderElectionAutoConfiguration;
import io.roster.locks.spring.LeaderElections;
import io.roster.locks.spring.LockClientAutoConfiguration;
import io.roster.locks.spring.WithLock;
import io.roster.locks.spring.WithLockAutoConfiguration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** An instance in a lane leaves leadership and locked tasks to the normal instances. */
@ExtendWith(SharedReplicas.Resolver.class)
@Tag("slow")
class LaneStandbyTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private final String boss = UUID.randomUUID().toString();

	private URI url;

	@BeforeEach
	void connect(SharedReplicas shared) {
		this.url = shared.ofTheTasks().url();
	}

	@Test
	void instanceInALaneTakesLocksButNeitherLeadsNorRunsTasks() {
		try (ConfigurableApplicationContext laptop = start("--roster.lane=anna")) {
			Jobs jobs = laptop.getBean(Jobs.class);
			await().atMost(BOUND).until(() -> jobs.ticks().get() > 3);
			assertThat(jobs.rent()).isEqualTo("rented");
			try (ConfigurableApplicationContext normal = start("--roster.lane=")) {
				// The laptop would be first in the queue.
				awaitWork(normal);
			}
			assertThat(jobs.nights()).hasValue(0);
			assertThat(laptop.getBean(LeaderElections.class).isLeader(this.boss)).isFalse();
		}
	}

	@Test
	void leadInLaneLetsAnInstanceInALaneLeadAndRunTasks() {
		try (ConfigurableApplicationContext canary = start("--roster.lane=canary",
				"--roster.locks.client.lead-in-lane=true")) {
			awaitWork(canary);
		}
	}

	private void awaitWork(ConfigurableApplicationContext application) {
		await().atMost(BOUND).until(() -> application.getBean(LeaderElections.class).isLeader(this.boss));
		await().atMost(BOUND).until(() -> application.getBean(Jobs.class).nights().get() > 0);
	}

	private ConfigurableApplicationContext start(String... arguments) {
		// Another name for the configuration files leaves out those of the lock service.
		return new SpringApplicationBuilder(Jobs.class).web(WebApplicationType.NONE)
			.properties("spring.config.name=bikes", "spring.application.name=bikes",
					"roster.locks.client.urls=" + this.url, "roster.locks.leader-election.locks=" + this.boss)
			.run(arguments);
	}

	@EnableScheduling
	@ImportAutoConfiguration({ LockClientAutoConfiguration.class, WithLockAutoConfiguration.class,
			LeaderElectionAutoConfiguration.class })
	static class Jobs {

		private final AtomicInteger ticks = new AtomicInteger();

		private final AtomicInteger nights = new AtomicInteger();

		@Scheduled(fixedDelay = 50)
		void tick() {
			this.ticks.incrementAndGet();
		}

		@Scheduled(fixedDelay = 50)
		@WithLock("night")
		void night() {
			this.nights.incrementAndGet();
		}

		@WithLock("bike")
		String rent() {
			return "rented";
		}

		AtomicInteger ticks() {
			return this.ticks;
		}

		AtomicInteger nights() {
			return this.nights;
		}

	}

}
