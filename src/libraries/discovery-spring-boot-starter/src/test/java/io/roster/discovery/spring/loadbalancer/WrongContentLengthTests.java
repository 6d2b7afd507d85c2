package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import feign.Request;
import io.roster.discovery.balance.AttemptOutcome;
import io.roster.discovery.spring.Peer;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * The JDK's two clients throw a plain {@link IOException} both for a body of the wrong
 * length and for a dropped connection.
 */
class WrongContentLengthTests {

	@ParameterizedTest
	@MethodSource("clients")
	void aBodyOfAnotherLengthSaysNothingAboutTheInstance(Client client) {
		try (Peer peer = Peer.silent()) {
			for (int declared : List.of(2, 40)) {
				Throwable failure = catchThrowable(() -> client.put(peer.port(), declared, 6));
				assertThat(failure).isNotNull();
				assertThat(ConnectionFailure.of(failure)).as("%s", failure).isEqualTo(AttemptOutcome.UNKNOWN);
				assertThat(ConnectionFailure.isMalformedResponse(failure)).isFalse();
			}
		}
	}

	@ParameterizedTest
	@MethodSource("clients")
	void anUploadThatTheInstanceCutsShortCountsAsDropped(Client client) throws Exception {
		int length = 16 * 1024 * 1024;
		try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			server.setSoTimeout(30_000);
			CompletableFuture<Throwable> upload = CompletableFuture.supplyAsync(
					() -> catchThrowable(() -> client.put(server.getLocalPort(), length, length)),
					(task) -> new Thread(task).start());
			try (Socket connection = server.accept(); InputStream request = connection.getInputStream()) {
				connection.setSoTimeout(30_000);
				request.skipNBytes(100_000);
			}
			Throwable failure = upload.get(30, TimeUnit.SECONDS);
			assertThat(ConnectionFailure.of(failure)).as("%s", failure).isEqualTo(AttemptOutcome.DROPPED);
		}
	}

	static Stream<Named<Client>> clients() {
		return Stream.of(Named.of("Feign's default client", WrongContentLengthTests::putWithFeign),
				Named.of("HttpURLConnection", streaming(new SimpleClientHttpRequestFactory())),
				Named.of("JDK HttpClient", streaming(new JdkClientHttpRequestFactory())));
	}

	private static void putWithFeign(int port, int declared, int actual) throws IOException {
		Request request = Request.create(Request.HttpMethod.PUT, "http://127.0.0.1:" + port,
				Map.of("Content-Length", List.of(String.valueOf(declared))), new byte[actual], StandardCharsets.UTF_8,
				null);
		new feign.Client.Default(null, null).execute(request, new Request.Options()).close();
	}

	/** Writes the body in pieces, as the gateway on WebMVC does. */
	private static Client streaming(ClientHttpRequestFactory factory) {
		RestClient client = RestClient.builder().requestFactory(factory).build();
		return (port, declared,
				actual) -> client.put().uri("http://127.0.0.1:" + port).contentLength(declared).body((output) -> {
					for (int left = actual; left > 0; left -= 8192) {
						output.write(new byte[Math.min(left, 8192)]);
					}
				}).retrieve().toBodilessEntity();
	}

	@FunctionalInterface
	interface Client {

		void put(int port, int declared, int actual) throws IOException;

	}

}
