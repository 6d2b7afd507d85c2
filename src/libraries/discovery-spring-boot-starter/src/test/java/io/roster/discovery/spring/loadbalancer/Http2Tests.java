package io.roster.discovery.spring.loadbalancer;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Instances that speak HTTP/2 refuse single requests, and not only connections.
 */
@Tag("slow")
@Tag("other-versions")
class Http2Tests {

	private static final int REQUESTS = 100;

	private static final AtomicInteger SERVICES = new AtomicInteger();

	private static final Map<HttpLibrary, Callers> CALLERS = new EnumMap<>(HttpLibrary.class);

	private static final ExecutorService THREADS = Executors.newCachedThreadPool();

	private static LocalEnsemble ensemble;

	private final String service = "peers-" + SERVICES.incrementAndGet();

	private final Http2Peer instance = new Http2Peer();

	private final Http2Peer spare = new Http2Peer();

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
	}

	@AfterAll
	static void stop() {
		THREADS.shutdown();
		CALLERS.values().forEach(Callers::close);
		ensemble.close();
	}

	@AfterEach
	void close() {
		this.instance.close();
		this.spare.close();
	}

	@ParameterizedTest
	@MethodSource("clients")
	void moreRequestsThanStreamsAreNoFaultOfTheInstance(HttpLibrary library, ClientKind client) throws Exception {
		Callers callers = connect(library, client);
		CompletableFuture<Void> answers = this.instance.holdAnswers();
		List<CompletableFuture<Integer>> requests = IntStream.range(0, REQUESTS)
			.mapToObj((number) -> CompletableFuture.supplyAsync(
					() -> client.send(callers, HttpMethod.POST, ClientKind.uri(this.service, "" + number), "a bike"),
					THREADS))
			.toList();
		await().until(() -> callers.inFlight(this.service)
				+ requests.stream().filter(CompletableFuture::isDone).count() >= REQUESTS);
		answers.complete(null);
		await().until(() -> requests.stream().allMatch(CompletableFuture::isDone));
		assertThat(callers.ejected(this.service)).isEmpty();
		assertThat(this.instance.requests()).doesNotHaveDuplicates();
	}

	/**
	 * A client with the application's own settings may have got the refusal from a server
	 * behind a redirect.
	 */
	@ParameterizedTest
	@MethodSource("clients")
	void aRequestOnARefusedStreamGoesToTheNext(HttpLibrary library, ClientKind client) throws Exception {
		goesToTheNext(library, client, HttpMethod.GET, Http2Peer.Refusal.STREAM);
	}

	@ParameterizedTest
	@MethodSource("clients")
	void aRequestAfterTheLastStreamOfAConnectionGoesToTheNext(HttpLibrary library, ClientKind client) throws Exception {
		goesToTheNext(library, client, HttpMethod.GET, Http2Peer.Refusal.CONNECTION);
	}

	private void goesToTheNext(HttpLibrary library, ClientKind client, HttpMethod method, Http2Peer.Refusal refusal)
			throws Exception {
		Callers callers = connect(library, client);
		this.instance.refuse(refusal);
		assertThat(client.call(callers, method, this.service)).isEqualTo(this.spare.port());
	}

	/** The clients that speak HTTP/2, with the libraries that this build tests. */
	static Stream<Arguments> clients() {
		return HttpLibrary.tested().stream().flatMap((library) -> {
			List<ClientKind> clients = switch (library) {
				case JDK -> List.of(ClientKind.REST_CLIENT, ClientKind.WEB_CLIENT, ClientKind.FEIGN);
				case JETTY, REACTOR_NETTY -> List.of(ClientKind.REST_CLIENT, ClientKind.WEB_CLIENT);
				case APACHE -> List.of(ClientKind.WEB_CLIENT);
				case SIMPLE -> List.of();
			};
			return clients.stream().map((client) -> Arguments.of(library, client));
		});
	}

	private static Callers callers(HttpLibrary library) {
		List<String> properties = new ArrayList<>(library.properties());
		properties.add(Http2Clients.PROPERTY + "=" + (library != HttpLibrary.JDK));
		properties.add("spring.http.clients.read-timeout=5s");
		properties.add("spring.cloud.openfeign.client.config.default.read-timeout=5000");
		return Callers.withoutGateways(ensemble, properties);
	}

	/** All further requests go over the connection of the first. */
	private Callers connect(HttpLibrary library, ClientKind client) throws Exception {
		Callers callers = CALLERS.computeIfAbsent(library, Http2Tests::callers);
		callers.replaceInstances(this.service, this.instance, this.spare);
		assertThat(client.call(callers, HttpMethod.GET, this.service)).isEqualTo(this.instance.port());
		return callers;
	}

}
