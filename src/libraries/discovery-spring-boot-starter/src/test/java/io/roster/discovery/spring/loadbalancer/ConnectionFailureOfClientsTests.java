package io.roster.discovery.spring.loadbalancer;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.netty.handler.timeout.ReadTimeoutException;
import io.roster.discovery.balance.AttemptOutcome;
import io.roster.discovery.spring.HttpMessage;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.netty.channel.AbortedException;

import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.JettyClientHttpRequestFactory;
import org.springframework.http.client.ReactorClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.HttpComponentsClientHttpConnector;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.http.client.reactive.JettyClientHttpConnector;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * What each of the HTTP clients throws.
 */
@Tag("slow")
class ConnectionFailureOfClientsTests {

	/**
	 * The server answers only its first request, so a client's own retry fails, too.
	 */
	@ParameterizedTest
	@MethodSource("clients")
	void aPooledConnectionThatTheServerClosesCountsAsDropped(Client client) {
		AtomicBoolean isFirst = new AtomicBoolean(true);
		ScriptedPeer.Script answerOnce = (request, answer) -> {
			if (isFirst.getAndSet(false)) {
				answer.write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
				HttpMessage.read(answer.connection().getInputStream());
			}
		};
		try (Peer peer = new ScriptedPeer(answerOnce)) {
			client.post(peer.port());
			Throwable failure = catchThrowable(() -> client.post(peer.port()));
			assertThat(ConnectionFailure.of(failure)).as("%s", failure).isEqualTo(AttemptOutcome.DROPPED);
		}
	}

	@Test
	void theUncheckedExceptionsOfReactorNettyAreRecognizedByName() {
		assertThat(ConnectionFailure.of(AbortedException.beforeSend())).isEqualTo(AttemptOutcome.DROPPED);
		assertThat(ConnectionFailure.of(ReadTimeoutException.INSTANCE)).isEqualTo(AttemptOutcome.FAILED);
	}

	@Test
	void anInterruptedReadIsCancelled() throws Exception {
		// A plain socket reacts to an interrupt only on a virtual thread.
		SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor();
		executor.setVirtualThreads(true);
		try (Peer peer = Peer.silent(); Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress("127.0.0.1", peer.port()));
			Future<Throwable> failure = executor.submit(() -> {
				Thread.currentThread().interrupt();
				return catchThrowable(() -> socket.getInputStream().read());
			});
			assertThat(ConnectionFailure.of(failure.get(30, TimeUnit.SECONDS))).isEqualTo(AttemptOutcome.CANCELLED);
		}
	}

	static Stream<Named<Client>> clients() {
		return Stream.of(blocking("JDK HttpClient", new JdkClientHttpRequestFactory()),
				blocking("HttpURLConnection", new SimpleClientHttpRequestFactory()),
				blocking("Apache HttpClient", new HttpComponentsClientHttpRequestFactory()),
				blocking("Jetty", new JettyClientHttpRequestFactory()),
				blocking("Reactor Netty, blocking", new ReactorClientHttpRequestFactory()),
				reactive("JDK HttpClient, reactive", new JdkClientHttpConnector()),
				reactive("Apache HttpClient, reactive", new HttpComponentsClientHttpConnector()),
				reactive("Jetty, reactive", new JettyClientHttpConnector()),
				reactive("Reactor Netty", new ReactorClientHttpConnector()));
	}

	private static Named<Client> blocking(String name, ClientHttpRequestFactory factory) {
		RestClient client = RestClient.builder().requestFactory(factory).build();
		return Named.of(name,
				(port) -> client.post().uri("http://127.0.0.1:" + port).body("bike").retrieve().toBodilessEntity());
	}

	private static Named<Client> reactive(String name, ClientHttpConnector connector) {
		WebClient client = WebClient.builder().clientConnector(connector).build();
		return Named.of(name,
				(port) -> client.post()
					.uri("http://127.0.0.1:" + port)
					.bodyValue("bike")
					.retrieve()
					.toBodilessEntity()
					.block());
	}

	@FunctionalInterface
	interface Client {

		void post(int port);

	}

}
