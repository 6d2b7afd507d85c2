package io.roster.lockservice;

import java.io.ByteArrayInputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.roster.lockservice.Replica.Answer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Each call of the contract, by its status codes and fields.
 */
@ExtendWith(SharedReplicas.Resolver.class)
class LeaseCallsTests {

	private static String connectString;

	private static Replica replica;

	private final UUID first = UUID.randomUUID();

	private final UUID second = UUID.randomUUID();

	private String lock;

	@BeforeAll
	static void start(SharedReplicas shared) {
		connectString = shared.connectString();
		replica = shared.replica();
	}

	@BeforeEach
	void nameTheLock(TestInfo test) {
		this.lock = test.getTestMethod().orElseThrow().getName();
	}

	@Test
	void aFreeLockIsHeldAtOnce() {
		long start = System.nanoTime();
		Answer answer = replica.put(Replica.lease(this.lock, this.first),
				"{\"owner\":\"ann\",\"mode\":\"EXCLUSIVE\",\"ttl\":\"PT30S\",\"wait\":\"10s\","
						+ "\"onDeadlock\":\"WAIT\",\"metadata\":{\"bike\":\"7\"}}");
		assertThat(answer.status()).as(answer.text()).isEqualTo(200);
		assertThat(answer.header("Content-Type")).startsWith("application/json");
		assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
		JsonNode lease = answer.json();
		assertThat(lease.propertyNames()).containsExactlyInAnyOrder("lock", "lease", "owner", "mode", "state",
				"position", "fencingToken", "ttl", "expiresInMs");
		assertThat(answer.field("lock")).isEqualTo(this.lock);
		assertThat(answer.field("lease")).isEqualTo(this.first.toString());
		assertThat(answer.field("owner")).isEqualTo("ann");
		assertThat(answer.field("mode")).isEqualTo("EXCLUSIVE");
		assertThat(answer.field("state")).isEqualTo("HELD");
		assertThat(lease.path("position").intValue()).isZero();
		assertThat(answer.field("fencingToken")).matches("[1-9]\\d*");
		assertThat(answer.field("ttl")).isEqualTo("30s");
		Duration leastRemaining = Duration.ofSeconds(30).minusNanos(System.nanoTime() - start);
		assertThat(lease.path("expiresInMs").longValue()).isBetween(leastRemaining.toMillis(), 30_000L);
	}

	/**
	 * Only Spring MVC takes the second header Accept. It gets a lock of its own, because
	 * both calls change something.
	 */
	@Test
	@Tag("slow")
	void springMvcAnswersTheSame() {
		assertThat(answers("own-way", "*/*")).hasSize(12).isEqualTo(answers("mvc-way", "application/*"));
	}

	private List<String> answers(String name, String accept) {
		String held = Replica.lease(name, this.first);
		String waits = Replica.lease(name, this.second);
		return Stream
			.of("PUT " + held + " {\"owner\":\"ann\"}", "PUT " + waits + " {}",
					"PUT " + waits + " {\"mode\":\"SHARED\"}", "PUT " + waits + " {\"ttl\":\"soon\"}",
					"PUT " + waits + " {", "PUT " + held + "x {}", "PUT " + waits + " {\"wait\":\"1s\"}",
					"POST " + held + "/renew ", "POST " + held + "/renew {\"a\":1}", "DELETE " + waits + " ",
					"POST " + waits + "/renew {}", "DELETE " + held + " ")
			.map((call) -> call.split(" ", 3))
			.map((call) -> replica.send(replica.request(call[1])
				.header("Accept", accept)
				.method(call[0], call[2].isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(call[2]))))
			.map((answer) -> (answer.status() + " " + headers(answer) + answer.text()).replace(name, "")
				.replaceAll("(Ms\"|fencingToken\"|-lock-)[:\"]*\\d+", "$1"))
			.toList();
	}

	@Test
	void aBodyOfUnknownLengthIsReadAndOneOfAnotherTypeIsRefused() {
		String lease = Replica.lease("unusual-bodies", this.first);
		assertThat(replica
			.send(replica.request(lease).setHeader("Content-Type", "text/plain").PUT(BodyPublishers.ofString("{}")))
			.status()).isEqualTo(415);
		byte[] body = "{\"ttl\":\"77s\"}".getBytes(StandardCharsets.UTF_8);
		assertThat(replica
			.send(replica.request(lease).PUT(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body))))
			.text()).contains("\"ttl\":\"77s\"");
	}

	/** HTTP/2 needs no header to say that there is a body. */
	@Test
	@Tag("slow")
	@Tag("variant")
	void aBodyOfUnknownLengthIsReadOverHttp2() throws Exception {
		byte[] body = "{\"ttl\":\"77s\"}".getBytes(StandardCharsets.UTF_8);
		try (Replica server = Replica.start(connectString, "server.http2.enabled=true").awaitReady()) {
			HttpClient http = HttpClient.newHttpClient();
			String lease = Replica.lease("over-http2", this.first);
			http.send(server.request(lease).build(), BodyHandlers.discarding());
			HttpResponse<String> granted = http.send(server.request(lease)
				.PUT(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)))
				.build(), BodyHandlers.ofString());
			assertThat(granted.version()).isEqualTo(HttpClient.Version.HTTP_2);
			assertThat(granted.body()).contains("\"ttl\":\"77s\"");
		}
	}

	private static Map<String, List<String>> headers(Answer answer) {
		Map<String, List<String>> headers = new TreeMap<>(answer.headers().map());
		headers.keySet().removeAll(Set.of("date", "content-length"));
		return headers;
	}

	@Test
	void aSearchFindsEachWordInTheNameOrTheQueue() {
		for (String owner : List.of("Zoe Ox", "Zoe Miller")) {
			replica.put(Replica.lease("words-42", UUID.randomUUID()), "{\"owner\":\"" + owner + "\",\"wait\":\"1ms\"}");
		}
		assertThat(replica.get("/api/v1/locks?search=MILLER%20%20words-%20zoe%20").text())
			.contains("\"name\":\"words-42\"", "\"match\":{\"owner\":\"Zoe Miller\",\"position\":1}");
		assertThat(replica.get("/api/v1/locks?search=42%20words").json().path("locks")).hasSize(1);
		assertThat(replica.get("/api/v1/locks?search=words-42%20nobody").json().path("locks")).isEmpty();
		assertThat(replica.get("/api/v1/locks?owner=miller%20zoe").json().path("locks")).isEmpty();
	}

	@Test
	void limitedListOfLocksStartsWithTheLongestWait() {
		String name = "long-list-";
		for (int i = 0; i < 3; i++) {
			replica.acquire(name + i, UUID.randomUUID(), "30s", "0s");
		}
		replica.acquire(name + 1, UUID.randomUUID(), "30s", "1ms");
		assertThat(replica.get("/api/v1/locks?search=LIST-").json().path("locks")).hasSize(3);
		assertThat(replica.get("/api/v1/locks?limit=1&search=" + name).text())
			.contains("\"locks\":[{\"name\":\"long-list-1\"")
			.endsWith("\"all\":{\"locks\":3,\"held\":3,\"waiting\":1,\"tasks\":0}}");
	}

	@Test
	void aBodyMayBeLeftOut() {
		Answer answer = replica
			.send(replica.request(Replica.lease(this.lock, this.first)).PUT(BodyPublishers.noBody()));
		assertThat(answer.status()).as(answer.text()).isEqualTo(200);
		assertThat(answer.field("ttl")).isEqualTo("30s");
		assertThat(answer.json().has("owner")).isFalse();
	}

	@Test
	void repeatedAcquireReturnsTheSameLease() {
		String token = replica.acquire(this.lock, this.first, "30s", "0s").field("fencingToken");
		Answer again = replica.acquire(this.lock, this.first, "30s", "0s");
		assertThat(again.status()).isEqualTo(200);
		assertThat(again.field("fencingToken")).isEqualTo(token);
		assertThat(replica.queue(this.lock).json().path("holders")).hasSize(1);
	}

	@Test
	void queueViewIsTruncatedToTheLimit() {
		replica.acquire(this.lock, this.first, "30s", "0s");
		replica.acquire(this.lock, this.second, "30s", "1ms");
		replica.acquire(this.lock, UUID.randomUUID(), "30s", "1ms");
		JsonNode queue = replica.get("/api/v1/locks/" + this.lock + "?limit=1").json();
		assertThat(queue.path("holders")).hasSize(1);
		assertThat(queue.path("waiters")).hasSize(1);
		assertThat(queue.path("waiters").path(0).path("lease").asString()).isEqualTo(this.second.toString());
		Answer refused = replica.get("/api/v1/locks/" + this.lock + "?limit=0");
		assertThat(refused.status()).isEqualTo(400);
		assertThat(refused.field("field")).isEqualTo("limit");
	}

	@Test
	void withoutAWaitALockThatIsHeldIsRefusedWithItsHoldersAndNothingIsLeft() {
		replica.acquire(this.lock, this.first, "30s", "0s");
		Answer refused = replica.acquire(this.lock, this.second, "30s", "0s");
		assertThat(refused.status()).isEqualTo(409);
		assertThat(refused.header("Content-Type")).isEqualTo("application/problem+json");
		assertThat(refused.field("type")).isEqualTo("urn:roster:problem:lock-held");
		JsonNode holder = refused.json().path("holders").path(0);
		assertThat(holder.path("lease").asString()).isEqualTo(this.first.toString());
		assertThat(holder.path("owner").asString()).isEqualTo("test");
		assertThat(holder.path("client").asString()).isEqualTo("rest");
		assertThat(holder.path("node").asString()).matches("_c_" + this.first + "-lock-\\d{10}");
		assertThat(holder.has("sinceMs")).isTrue();
		JsonNode queue = replica.queue(this.lock).json();
		assertThat(queue.path("holders")).hasSize(1);
		assertThat(queue.path("waiters")).isEmpty();
		assertThat(replica.find(this.lock, this.second).status()).isEqualTo(410);
	}

	/** Another call of the client may hold the lock by now, at another replica. */
	@Test
	void aDeadlockLeavesThePlaceOfAnEarlierCallAndSaysSo() {
		replica.acquire(this.lock, this.first, "30s", "0s");
		assertThat(replica.acquire(this.lock, this.second, "30s", "1ms").status()).isEqualTo(202);
		Answer refused = replica.put(Replica.lease(this.lock, this.second),
				"{\"owner\":\"test\",\"wait\":\"10s\",\"onDeadlock\":\"REFUSE\"}");
		assertThat(refused.status()).isEqualTo(409);
		assertThat(refused.field("type")).isEqualTo("urn:roster:problem:deadlock");
		assertThat(refused.field("detail")).contains("this lease", "it is still queued");
		assertThat(replica.release(this.lock, this.second).field("state")).isEqualTo("RELEASED");
	}

	@Test
	void aWaitThatHasPassedKeepsThePlaceAndTheSameCallGoesOnWaiting() {
		replica.acquire(this.lock, this.first, "30s", "0s");
		Answer waiting = replica.acquire(this.lock, this.second, "30s", "200ms");
		assertThat(waiting.status()).isEqualTo(202);
		assertThat(waiting.field("state")).isEqualTo("WAITING");
		assertThat(waiting.json().path("position").intValue()).isEqualTo(1);
		assertThat(waiting.json().path("holder").propertyNames()).containsExactlyInAnyOrder("lock", "owner", "sinceMs");
		assertThat(waiting.json().has("fencingToken")).isFalse();
		JsonNode queue = replica.queue(this.lock).json();
		assertThat(queue.path("waiters")).hasSize(1);
		String place = queue.path("waiters").path(0).path("node").asString();
		CompletableFuture<Answer> goesOn = replica.acquireLater(this.lock, this.second, "30s", "20s");
		assertThat(replica.release(this.lock, this.first).field("state")).isEqualTo("RELEASED");
		assertThat(goesOn).succeedsWithin(Duration.ofSeconds(30));
		assertThat(goesOn.join().field("state")).isEqualTo("HELD");
		assertThat(replica.queue(this.lock).json().path("holders").path(0).path("node").asString()).isEqualTo(place);
	}

	@Test
	void tokensGrowFromHolderToHolder() {
		long last = 0;
		for (int i = 0; i < 5; i++) {
			UUID lease = UUID.randomUUID();
			long token = Long.parseLong(replica.acquire(this.lock, lease, "30s", "0s").field("fencingToken"));
			assertThat(token).isGreaterThan(last);
			last = token;
			replica.release(this.lock, lease);
		}
	}

	@Test
	void aRenewalKeepsTheLeaseAndItsToken() {
		String token = replica.acquire(this.lock, this.first, "30s", "0s").field("fencingToken");
		Answer renewed = replica.renew(this.lock, this.first);
		assertThat(renewed.status()).as(renewed.text()).isEqualTo(200);
		assertThat(renewed.field("state")).isEqualTo("HELD");
		assertThat(renewed.field("fencingToken")).isEqualTo(token);
		Answer withToken = replica.post(Replica.lease(this.lock, this.first) + "/renew",
				"{\"fencingToken\":\"%s\"}".formatted(token));
		assertThat(withToken.status()).as(withToken.text()).isEqualTo(200);
		assertThat(withToken.field("fencingToken")).isEqualTo(token);
	}

	@Test
	void releasedLeaseReturns410ForRenewAndFindAndGoneForRelease() {
		replica.acquire(this.lock, this.first, "30s", "0s");
		assertThat(replica.find(this.lock, this.first).field("state")).isEqualTo("HELD");
		assertThat(replica.release(this.lock, this.first).field("state")).isEqualTo("RELEASED");
		Answer renewed = replica.renew(this.lock, this.first);
		assertThat(renewed.status()).isEqualTo(410);
		assertThat(renewed.field("type")).isEqualTo("urn:roster:problem:lease-gone");
		assertThat(replica.find(this.lock, this.first).status()).isEqualTo(410);
		Answer again = replica.release(this.lock, this.first);
		assertThat(again.status()).isEqualTo(200);
		assertThat(again.field("state")).isEqualTo("GONE");
	}

	@Test
	void aPlaceInTheQueueIsGivenUpByARelease() {
		replica.acquire(this.lock, this.first, "30s", "0s");
		replica.acquire(this.lock, this.second, "30s", "100ms");
		assertThat(replica.release(this.lock, this.second).field("state")).isEqualTo("RELEASED");
		assertThat(replica.queue(this.lock).json().path("waiters")).isEmpty();
	}

	@Test
	void theServerMakesALeaseIdWhereTheClientDoesNot() {
		Answer created = replica.post("/api/v1/locks/" + this.lock + "/leases", "{\"wait\":\"0s\"}");
		assertThat(created.status()).as(created.text()).isEqualTo(201);
		String location = created.header("Location");
		assertThat(location).isEqualTo("/api/v1/locks/" + this.lock + "/leases/" + created.field("lease"));
		assertThat(replica.get(location).field("fencingToken")).isEqualTo(created.field("fencingToken"));
		Answer waiting = replica.post("/api/v1/locks/" + this.lock + "/leases", "{\"wait\":\"100ms\"}");
		assertThat(waiting.status()).isEqualTo(202);
		assertThat(waiting.header("Location")).endsWith(waiting.field("lease"));
		assertThat(replica.post("/api/v1/locks/" + this.lock + "/leases", "{}").status()).isEqualTo(409);
	}

	@Test
	void queueViewListsHoldersAndWaiters() {
		replica.acquire(this.lock, this.first, "30s", "0s");
		replica.acquire(this.lock, this.second, "30s", "100ms");
		JsonNode queue = replica.queue(this.lock).json();
		assertThat(queue.path("name").asString()).isEqualTo(this.lock);
		assertThat(queue.path("kind").asString()).isEqualTo("MUTEX");
		assertThat(queue.path("permits").intValue()).isEqualTo(1);
		assertThat(queue.path("revision").asString()).matches("\\d+");
		assertThat(queue.path("holders").path(0).path("state").asString()).isEqualTo("HELD");
		assertThat(queue.path("waiters").path(0).path("state").asString()).isEqualTo("WAITING");
		assertThat(queue.path("waiters").path(0).path("position").intValue()).isEqualTo(1);
		JsonNode all = replica.get("/api/v1/locks").json().path("locks");
		assertThat(all).anySatisfy((summary) -> {
			assertThat(summary.path("name").asString()).isEqualTo(this.lock);
			assertThat(summary.path("holders").intValue()).isEqualTo(1);
			assertThat(summary.path("waiters").intValue()).isEqualTo(1);
		});
	}

	@Test
	void aLockThatNobodyUsesHasAnEmptyQueue() {
		Answer queue = replica.queue("nobody");
		assertThat(queue.status()).isEqualTo(200);
		assertThat(queue.json().path("holders")).isEmpty();
		assertThat(queue.json().path("waiters")).isEmpty();
	}

	@Test
	void aMutexHasNoSharedMode() {
		replica.acquire(this.lock, this.first, "30s", "0s");
		Answer refused = replica.put(Replica.lease(this.lock, this.second), "{\"mode\":\"SHARED\",\"wait\":\"1s\"}");
		assertThat(refused.status()).isEqualTo(409);
		assertThat(refused.field("type")).isEqualTo("urn:roster:problem:mode-not-available");
		assertThat(replica.queue(this.lock).json().path("waiters")).isEmpty();
	}

	@Test
	@Tag("slow")
	void aLeaseEndsAfterTheTimeInItsLastRenewal() {
		replica.acquire(this.lock, this.first, "10m", "0s");
		String renew = Replica.lease(this.lock, this.first) + "/renew";
		assertThat(replica.post(renew, "{\"endAfter\":\"soon\"}").field("field")).isEqualTo("endAfter");
		assertThat(replica.post(renew, "{\"endAfter\":\"2s\"}").field("state")).isEqualTo("HELD");
		assertThat(replica.renew(this.lock, this.first).status()).isEqualTo(410);
		assertThat(replica.acquire(this.lock, this.second, "30s", "30s").status()).isEqualTo(200);
	}

	@Test
	void anAbandonedLeasePassesToTheWaiterAfterItsTtl() {
		long start = System.nanoTime();
		replica.acquire(this.lock, this.first, "1s", "0s");
		Answer next = replica.acquire(this.lock, this.second, "30s", "30s");
		assertThat(next.status()).as(next.text()).isEqualTo(200);
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
		assertThat(replica.renew(this.lock, this.first).status()).isEqualTo(410);
	}

	@Test
	@Tag("slow")
	void aClientThatGoesAwayLeavesTheQueueWhenItsWaitAndItsTtlHavePassed() {
		replica.acquire(this.lock, this.first, "30s", "0s");
		CompletableFuture<Answer> left = replica.acquireLater(this.lock, this.second, "4s", "1s");
		await().atMost(Duration.ofSeconds(30)).until(() -> replica.queue(this.lock).json().path("waiters").size() == 1);
		left.cancel(true);
		await().atMost(Duration.ofSeconds(30)).until(() -> replica.queue(this.lock).json().path("waiters").isEmpty());
	}

}
