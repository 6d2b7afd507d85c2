package io.roster.testing;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.roster.locks.spring.LeaderElections;
import io.roster.locks.spring.WithLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** An instance in a lane leaves leadership and locked tasks to the normal instances. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@EmbeddedRoster
@Tag("slow")
class LaneStandbyTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@Autowired
	private Environment environment;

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
			assertThat(laptop.getBean(LeaderElections.class).isLeader("boss")).isFalse();
		}
	}

	@Test
	void leadInLaneLetsAnInstanceInALaneLeadAndRunTasks() {
		try (ConfigurableApplicationContext canary = start("--roster.lane=canary",
				"--roster.locks.client.lead-in-lane=true")) {
			awaitWork(canary);
		}
	}

	private static void awaitWork(ConfigurableApplicationContext application) {
		await().atMost(BOUND).until(() -> application.getBean(LeaderElections.class).isLeader("boss"));
		await().atMost(BOUND).until(() -> application.getBean(Jobs.class).nights().get() > 0);
	}

	private ConfigurableApplicationContext start(String... arguments) {
		Stream<String> inherited = Stream.of("spring.cloud.zookeeper.connect-string", "roster.locks.client.urls")
			.map((property) -> "--" + property + "=" + this.environment.getRequiredProperty(property));
		return new SpringApplicationBuilder(BikesApplication.class, Jobs.class).web(WebApplicationType.NONE)
			.properties("roster.locks.leader-election.locks=boss", "spring.application.name=bikes")
			.run(Stream.concat(inherited, Stream.of(arguments)).toArray(String[]::new));
	}

	@EnableScheduling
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
