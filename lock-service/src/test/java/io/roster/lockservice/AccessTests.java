package io.roster.lockservice;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.http.access.EndpointCalls;
import io.roster.http.access.EndpointDeeds;
import io.roster.http.access.TestKey;
import io.roster.http.access.TokenIssuer;
import io.roster.lockservice.Replica.Answer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Who may call what.
 */
@ExtendWith(SharedReplicas.Resolver.class)
@Tag("slow")
class AccessTests {

	private static final TestKey client = SharedReplicas.SHIPPING;

	private static final TestKey operator = SharedReplicas.OPERATOR;

	private static TokenIssuer issuer;

	private static Replica replica;

	@BeforeAll
	static void start(SharedReplicas shared) {
		issuer = shared.issuer();
		replica = shared.withCredentials();
	}

	@Test
	void everyEndpointAndMethodAsksForTheRoleThatTheDocumentationSays() throws Exception {
		new EndpointCalls(replica.context(), issuer).verify(EndpointDeeds.ofLockService());
	}

	@ParameterizedTest
	@CsvSource({ "force=true&reason=hangs, 403", "force=TRUE, 403", "force=, 403", "force=true&force=false, 403",
			"force=false&force=true, 400", "force=false, 200", "reason=none, 400" })
	void forcedReleaseRequiresTheOperatorRole(String query, int status) {
		String path = Replica.lease("forced", UUID.randomUUID()) + "?" + query;
		assertThat(send(client, path, "DELETE", "").status()).isEqualTo(status);
		assertThat(send(operator, path, "DELETE", "").status()).isNotIn(401, 403);
	}

	@Test
	void waitingCallOfAnAuthenticatedClientIsGranted() {
		UUID first = UUID.randomUUID();
		String body = "{\"wait\":\"60s\"}";
		assertThat(send(client, Replica.lease("waits", first), "PUT", body).status()).isEqualTo(200);
		String second = Replica.lease("waits", UUID.randomUUID());
		CompletableFuture<Answer> waiting = CompletableFuture.supplyAsync(() -> send(client, second, "PUT", body));
		Awaitility.await("the second in the queue")
			.atMost(Duration.ofSeconds(30))
			.until(() -> send(client, "/api/v1/locks/waits", "GET", "").json().path("waiters").size() == 1);
		assertThat(send(client, Replica.lease("waits", first), "DELETE", "").status()).isEqualTo(200);
		assertThat(waiting.join().status()).isEqualTo(200);
	}

	private static Answer send(TestKey key, String path, String method, String body) {
		HttpRequest.Builder request = replica.request(path).header("Authorization", "Bearer " + key.value());
		return replica.send(body.isEmpty() ? request.method(method, BodyPublishers.noBody())
				: request.method(method, BodyPublishers.ofString(body)));
	}

}
