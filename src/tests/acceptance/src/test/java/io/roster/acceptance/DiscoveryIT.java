package io.roster.acceptance;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An instance is killed or sick, and the ensemble stops, each a process of its own: the
 * consumer's clients do not notice.
 */
@Tag("faults")
@TestInstance(Lifecycle.PER_CLASS)
class DiscoveryIT {

	private final List<AutoCloseable> running = new ArrayList<>();

	private LocalEnsemble ensemble;

	private RunningApplication consumer;

	private Path folder;

	@BeforeAll
	void start(@TempDir Path temporary) {
		this.folder = temporary;
		this.ensemble = LocalEnsemble.start(1);
		RunningApplication first = launchBikesvc(RunningApplication.LONG_SESSION);
		RunningApplication second = launchBikesvc(RunningApplication.LONG_SESSION);
		// On a busy machine, an instance may need more than the demo's five seconds.
		this.consumer = track(RunningApplication.launch("demo-consumer", FreePorts.next(), this.folder, connectString(),
				RunningApplication.LONG_SESSION, "spring.http.clients.read-timeout=50s"));
		first.awaitReady();
		second.awaitReady();
		this.consumer.awaitReady();
		awaitInstances(2);
	}

	@AfterAll
	void stop() throws Exception {
		for (AutoCloseable each : this.running) {
			each.close();
		}
		this.ensemble.close();
	}

	@Test
	void noRequestFailsAfterAnInstanceIsKilled() {
		RunningApplication third = launchBikesvc("spring.cloud.zookeeper.session-timeout=10s").awaitReady();
		awaitInstances(3);
		third.kill();
		try (Load load = Load.on(this.consumer.uri("/rides"), 4)) {
			load.awaitAnswers(200);
			awaitInstances(2);
			load.awaitAnswers(100);
			assertThat(load.failures()).isEmpty();
		}
	}

	@Test
	void aFailingInstanceIsEjectedUntilItRecovers() {
		String id = servers().path("instances").get(0).path("id").asString();
		URI sickness = this.consumer.uri("/servers/" + id + "/sickness");
		try {
			assertThat(Http.put(sickness, "{\"sick\":true}").json().path("sick").asBoolean()).isTrue();
			assertThat(rides()).anyMatch((ride) -> ride.status() == 503 && ride.body().contains(id));
			Awaitility.await("the fall of its share")
				.atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThat(rides().filter((ride) -> ride.status() != 200).count()).isLessThan(3));
			assertThat(servers().path("instances").findValuesAsString("status")).containsExactly("UP", "UP");
		}
		finally {
			Http.put(sickness, "{\"sick\":false}");
		}
		Awaitility.await("the return of its share")
			.atMost(Duration.ofSeconds(60))
			.untilAsserted(
					() -> assertThat(rides().filter((ride) -> ride.status() == 200 && ride.body().contains(id)).count())
						.isBetween(40L, 60L));
	}

	@Test
	void instancesStayListedDuringAnOutageOfTheEnsemble() {
		this.ensemble.stop(1);
		Awaitility.await("staleness").atMost(Duration.ofSeconds(30)).until(() -> servers().path("stale").asBoolean());
		try (Load load = Load.on(this.consumer.uri("/rides"), 4)) {
			load.awaitAnswers(100);
			assertThat(load.failures()).isEmpty();
		}
		assertThat(servers().path("instances")).hasSize(2);
		this.ensemble.start(1, false);
		Awaitility.await("freshness").atMost(Duration.ofSeconds(60)).until(() -> !servers().path("stale").asBoolean());
		awaitInstances(2);
	}

	private RunningApplication launchBikesvc(String session) {
		return track(
				RunningApplication.launch("demo-bikesvc", FreePorts.next(), this.folder, connectString(), session));
	}

	private void awaitInstances(int expected) {
		Awaitility.await(expected + " instances")
			.atMost(Duration.ofSeconds(30))
			.until(() -> servers().path("instances").size() == expected);
	}

	private Stream<Http.Answer> rides() {
		return Stream.generate(() -> Http.get(this.consumer.uri("/rides"))).limit(100);
	}

	private JsonNode servers() {
		return Http.get(this.consumer.uri("/servers")).json();
	}

	private String connectString() {
		return "spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString();
	}

	private RunningApplication track(RunningApplication application) {
		this.running.add(application);
		return application;
	}

}
