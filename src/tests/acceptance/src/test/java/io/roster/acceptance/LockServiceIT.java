package io.roster.acceptance;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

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
 * The lock service as a process that is killed: a lease is not the process that gave it.
 */
@Tag("faults")
@TestInstance(Lifecycle.PER_CLASS)
class LockServiceIT {

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final List<RunningApplication> running = new ArrayList<>();

	private Path folder;

	private RunningApplication first;

	private RunningApplication second;

	@BeforeAll
	void start(@TempDir Path temporary) {
		this.folder = temporary;
		this.first = launch(FreePorts.next());
		this.second = launch(FreePorts.next());
		this.first.awaitReady();
		this.second.awaitReady();
	}

	@AfterAll
	void stop() {
		this.running.forEach(RunningApplication::close);
		this.ensemble.close();
	}

	@Test
	void leasesOfAKilledReplicaExpireAtTheOtherReplicaOrSurviveTheRestart() {
		URI held = lease(this.first, "bike-7");
		URI waiting = lease(this.first, "bike-7");
		JsonNode lease = Http.put(held, acquire("ann", "10m", "0s")).json();
		assertThat(lease.path("state").asString()).isEqualTo("HELD");
		Http.Answer place = Http.put(waiting, acquire("ben", "10m", "100ms"));
		assertThat(place.status()).isEqualTo(202);
		assertThat(Http.put(lease(this.first, "bike-8"), acquire("ann", "2s", "0s")).status()).isEqualTo(200);
		this.first.kill();
		Http.Answer next = Http.put(lease(this.second, "bike-8"), acquire("ben", "2s", "40s"));
		assertThat(next.status()).as(next.body()).isEqualTo(200);
		launch(this.first.port()).awaitReady();
		Http.Answer renewed = Http.post(URI.create(held + "/renew"), "{}");
		assertThat(renewed.status()).as(renewed.body()).isEqualTo(200);
		assertThat(renewed.json().path("state").asString()).isEqualTo("HELD");
		assertThat(renewed.json().path("fencingToken").asString()).isEqualTo(lease.path("fencingToken").asString());
		JsonNode queue = Http.get(this.first.uri("/api/v1/locks/bike-7")).json();
		assertThat(queue.path("holders")).hasSize(1);
		assertThat(queue.path("waiters")).hasSize(1);
		CompletableFuture<Http.Answer> goesOnWaiting = CompletableFuture
			.supplyAsync(() -> Http.put(waiting, acquire("ben", "10m", "40s")));
		assertThat(Http.delete(held).json().path("state").asString()).isEqualTo("RELEASED");
		Http.Answer granted = goesOnWaiting.join();
		assertThat(granted.status()).as(granted.body()).isEqualTo(200);
		assertThat(Long.parseLong(granted.json().path("fencingToken").asString()))
			.isGreaterThan(Long.parseLong(lease.path("fencingToken").asString()));
	}

	@Test
	void replicasReturn503WithoutAnEnsembleAndRecoverWhenItReturns() {
		List<URI> leases = List.of(lease(this.first, "bike-9"), lease(this.second, "bike-10"));
		this.ensemble.stop(1);
		leases.forEach((lease) -> awaitStatus(lease, 503, 30));
		assertThat(Http.get(this.second.uri("/actuator/health/liveness")).status()).isEqualTo(200);
		this.ensemble.start(1, false);
		leases.forEach((lease) -> awaitStatus(lease, 200, 60));
	}

	@Test
	void aMemberWhoseNameIsUnknownIsNotLoggedAtEachTry() {
		// No name server is asked for this name.
		RunningApplication service = RunningApplication.launch("lock-service", FreePorts.next(), this.folder,
				"spring.cloud.zookeeper.connect-string=[::unknown]:2181");
		this.running.add(service);
		Awaitility.await()
			.atMost(Duration.ofSeconds(90))
			.until(() -> service.output().contains("No ensemble answers at"));
		assertThat(service.output()).doesNotContain("Unable to resolve address");
	}

	private static void awaitStatus(URI lease, int status, long seconds) {
		Awaitility.await(lease + " answers " + status)
			.atMost(Duration.ofSeconds(seconds))
			.until(() -> Http.put(lease, acquire("ann", "5s", "0s")).is(status));
	}

	private static URI lease(RunningApplication service, String lock) {
		return service.uri("/api/v1/locks/" + lock + "/leases/" + UUID.randomUUID());
	}

	private RunningApplication launch(int port) {
		RunningApplication service = RunningApplication.launch("lock-service", port, this.folder,
				"spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString(),
				RunningApplication.LONG_SESSION);
		this.running.add(service);
		return service;
	}

	private static String acquire(String owner, String ttl, String wait) {
		return "{\"owner\":\"%s\",\"ttl\":\"%s\",\"wait\":\"%s\"}".formatted(owner, ttl, wait);
	}

}
