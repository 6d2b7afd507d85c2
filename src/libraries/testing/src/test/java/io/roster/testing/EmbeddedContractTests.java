package io.roster.testing;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Coordination;
import io.roster.locks.Locks;
import io.roster.locks.contract.ContractWithoutPrincipals;
import io.roster.locks.contract.HttpLocks;
import io.roster.locks.replica.LockOptions;
import io.roster.locks.replica.ZooKeeperLocks;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the contract of the lock service against the embedded lock service. A second
 * replica takes the calls that a lock client never makes. The contract of principals does
 * not apply, because the embedded service asks for no credentials.
 */
@Tag("slow")
@Tag("variant")
class EmbeddedContractTests extends ContractWithoutPrincipals {

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static EmbeddedLockService service;

	private static Coordination coordination;

	private static Locks embedded;

	@BeforeAll
	static void start() {
		String connectString = EmbeddedEnsemble.createRoot();
		service = new EmbeddedLockService(connectString);
		coordination = Coordination.connect(connectString, Duration.ofSeconds(30));
		ZooKeeperLocks second = ZooKeeperLocks.create(coordination, LockOptions.defaults());
		second.started().join();
		embedded = new SplitLocks(new HttpLocks((principal, method, path, body) -> send(method, path, body)), second);
	}

	@AfterAll
	static void stop() {
		embedded.close();
		coordination.close();
		service.close();
	}

	private static CompletableFuture<HttpLocks.Response> send(String method, String path, String body) {
		HttpRequest request = HttpRequest.newBuilder(URI.create(service.url() + path))
			.header("Content-Type", "application/json")
			.method(method, BodyPublishers.ofString(body))
			.build();
		return http.sendAsync(request, BodyHandlers.ofString())
			.thenApply((response) -> new HttpLocks.Response(response.statusCode(), response.body()));
	}

	@Override
	protected Locks replica() {
		return embedded;
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			PUT  | locks/a+b%20c/leases/ID | ''                 | 200 | "lock":"a+b c"
			PUT  | locks/b/leases/ID       | {"ttl":"45s"}      | 200 | "ttl":"45s"
			PUT  | locks/c/leases/ID       | {"ttl":"soon"}     | 400 | "field":"ttl"
			PUT  | locks/c/leases/ID       | {                  | 400 | urn:roster:problem:malformed-json
			PUT  | locks/c/others/ID       | {}                 | 404 | urn:roster:problem:not-found
			POST | locks/c/leases/ID/renew | ''                 | 410 | urn:roster:problem:lease-gone
			POST | multi-locks             | {"locks":[".."]}   | 400 | "field":"locks"
			POST | multi-locks             | ''                 | 400 | "field":"body"
			""")
	void readsARequestAsTheServiceDoes(String method, String path, String body, int status, String text) {
		String lease = UUID.randomUUID().toString();
		HttpLocks.Response response = send(method, "/api/v1/" + path.replace("ID", lease), body).join();
		assertThat(response.body()).contains(text);
		assertThat(response.status()).isEqualTo(status);
	}

}
