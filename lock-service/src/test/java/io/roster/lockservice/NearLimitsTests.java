package io.roster.lockservice;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import io.roster.ensemble.LocalEnsemble;
import io.roster.http.stream.EventReader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The limits that a replica reports from 80% on.
 */
@Tag("slow")
class NearLimitsTests {

	private static final String USAGE = "/api/v1/locks?usage";

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final ApiKey jobs = ApiKey.of("jobs", "client");

	private static final ApiKey billing = ApiKey.of("billing", "client");

	private static final ApiKey viewer = ApiKey.of("vic", "viewer");

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static LocalEnsemble ensemble;

	private static Replica first;

	private static Replica second;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		List<String> properties = new ArrayList<>(List.of(ApiKey.properties(jobs, billing, viewer)));
		properties.addAll(List.of("roster.locks.max-locks=20", "roster.locks.max-waiters=5",
				"roster.locks.max-waits-per-principal=5", "roster.stream.heartbeat=100ms"));
		first = Replica.start(ensemble.connectString(), properties.toArray(String[]::new)).awaitReady();
		second = Replica.start(ensemble.connectString(), properties.toArray(String[]::new)).awaitReady();
	}

	@AfterAll
	static void stop() {
		first.close();
		second.close();
		ensemble.close();
	}

	@Test
	void everyReplicaNamesTheShareTheTotalAndTheCrowdedLock() throws Exception {
		for (int i = 0; i < 11; i++) {
			acquire(jobs, "mark-" + i);
		}
		assertThat(usage(first)).doesNotContain("\"locks\"", "lock-waiters");
		acquire(jobs, "mark-11");
		awaitText(second, "The principal 'jobs' uses 12 of 15 locks (80%).");
		for (int i = 0; i < 4; i++) {
			acquire(billing, "invoice-" + i);
		}
		awaitText(second, "16 of 20 locks are in use (80%). The limit depends on roster.locks.max-locks.");
		for (int i = 0; i < 4; i++) {
			acquire(billing, "invoice-0");
		}
		awaitText(second, "4 of 5 places for waiters of the lock invoice-0 are in use (80%).");
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(get(second, "/actuator/prometheus"))
				.containsPattern("roster_limits_usage\\{.*limit=\"locks\",principal=\"jobs\"} 0.8"));
	}

	@Test
	void theStreamsOfAPrincipalAreNamedUntilTheyEnd() throws Exception {
		List<EventReader> streams = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			streams.add(EventReader.open(http, request(first, viewer, "/api/v1/stream")));
		}
		awaitText(first, "The principal 'vic' uses 4 of 5 streams and waiting calls at one replica of lock-service "
				+ "(80%). The limit depends on roster.locks.max-waits-per-principal.");
		for (EventReader stream : streams) {
			stream.close();
		}
		await().atMost(BOUND).untilAsserted(() -> assertThat(usage(first)).doesNotContain("'vic'"));
	}

	@Test
	void principalsAreNotNamedWithoutCredentials() throws Exception {
		for (String path : List.of(USAGE, "/actuator/prometheus")) {
			assertThat(http.send(first.request(path).build(), BodyHandlers.discarding()).statusCode()).isEqualTo(401);
		}
	}

	private static void acquire(ApiKey key, String lock) {
		HttpRequest.Builder request = request(first, key, Replica.lease(lock, UUID.randomUUID()));
		assertThat(first.send(request.PUT(BodyPublishers.ofString(Replica.body("1h", "10ms")))).status()).isIn(200,
				202);
	}

	private static void awaitText(Replica replica, String text) {
		await().atMost(BOUND).untilAsserted(() -> assertThat(usage(replica)).contains(text));
	}

	private static String usage(Replica replica) throws Exception {
		return get(replica, USAGE);
	}

	private static String get(Replica replica, String path) throws Exception {
		HttpResponse<String> response = http.send(request(replica, viewer, path).build(), BodyHandlers.ofString());
		assertThat(response.statusCode()).isEqualTo(200);
		return response.body();
	}

	private static HttpRequest.Builder request(Replica replica, ApiKey key, String path) {
		return replica.request(path).header("Authorization", key.header());
	}

}
