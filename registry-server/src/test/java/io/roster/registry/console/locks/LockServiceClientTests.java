package io.roster.registry.console.locks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** When the lock service counts as gone. The test's server acts as its load balancer. */
class LockServiceClientTests {

	/** The next answers. All further ones are 200. */
	private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();

	private final HttpServer balancer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
			0);

	LockServiceClientTests() throws IOException {
		this.balancer.createContext("/", this::serve);
		this.balancer.start();
	}

	@AfterEach
	void stop() {
		this.balancer.stop(0);
	}

	@Test
	void aConfiguredLockServiceThatNeverAnsweredIsGone() {
		LockServiceClient client = client(true);
		this.balancer.stop(0);
		assertThat(failureOf(client).isGone()).isTrue();
	}

	@Test
	void aDefaultAddressThatNeverAnsweredIsNoEvidence() {
		LockServiceClient client = client(false);
		this.answers.add(new Answer(404, "text/html"));
		assertThat(failureOf(client).isGone()).isFalse();
		this.balancer.stop(0);
		assertThat(failureOf(client).isGone()).isFalse();
	}

	@Test
	void aLockServiceAtTheDefaultAddressIsGoneAfterItHasAnswered() {
		LockServiceClient client = client(false);
		client.read("/locks", null);
		this.balancer.stop(0);
		assertThat(failureOf(client).isGone()).isTrue();
	}

	@Test
	void aReadSurvivesTheRestartOfAReplica() {
		this.answers.addAll(List.of(new Answer(502, "text/html"), new Answer(504, "text/html")));
		assertThat(client(true).read("/locks", null).isObject()).isTrue();
	}

	@Test
	void theLockServiceIsGoneIfTheBalancerHasNoReplica() {
		Answer none = new Answer(503, "text/html");
		this.answers.addAll(List.of(none, none, none));
		assertThat(failureOf(client(true)).isGone()).isTrue();
	}

	@Test
	void aLockServiceThatAnswersWithAnErrorIsNotGone() {
		this.answers.add(new Answer(503, "application/problem+json"));
		assertThat(failureOf(client(true)).isGone()).isFalse();
	}

	@Test
	void aChangeIsSentOnlyOnce() {
		this.answers.add(new Answer(502, "text/html"));
		assertThatExceptionOfType(LockServiceException.class)
			.isThrownBy(() -> client(true).call("DELETE", "/locks/a/leases/b", null, null));
	}

	private static LockServiceException failureOf(LockServiceClient client) {
		return assertThatExceptionOfType(LockServiceException.class).isThrownBy(() -> client.read("/locks", null))
			.actual();
	}

	/** Without the property, the balancer's address acts as the default one. */
	private LockServiceClient client(boolean isConfigured) {
		String url = "http://127.0.0.1:" + this.balancer.getAddress().getPort();
		MockEnvironment environment = new MockEnvironment();
		if (isConfigured) {
			environment.setProperty("roster.console.lock-service", url);
		}
		return new LockServiceClient(new ConsoleProperties(url, null, Duration.ofSeconds(30), DataSize.ofMegabytes(1)),
				JsonMapper.shared(), new DefaultSslBundleRegistry(), environment);
	}

	private void serve(HttpExchange exchange) throws IOException {
		try (exchange) {
			Answer next = this.answers.poll();
			Answer answer = (next != null) ? next : new Answer(200, "application/json");
			exchange.getResponseHeaders().add("Content-Type", answer.type());
			exchange.sendResponseHeaders(answer.status(), 2);
			exchange.getResponseBody().write(new byte[] { '{', '}' });
		}
	}

	private record Answer(int status, String type) {
	}

}
