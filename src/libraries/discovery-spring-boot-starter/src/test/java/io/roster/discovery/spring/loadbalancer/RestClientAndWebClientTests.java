package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.WebClient;

import static io.roster.discovery.spring.loadbalancer.ClientKind.uri;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/**
 * What the users of {@code RestClient} and {@code WebClient} may do beside plain calls.
 */
@Tag("slow")
class RestClientAndWebClientTests {

	private static final AtomicInteger SERVICES = new AtomicInteger();

	private static LocalEnsemble ensemble;

	private static Callers callers;

	private final String service = "peers-" + SERVICES.incrementAndGet();

	private final List<Peer> peers = new ArrayList<>();

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		callers = Callers.withoutGateways(ensemble);
	}

	@AfterAll
	static void stop() {
		callers.close();
		ensemble.close();
	}

	@AfterEach
	void closePeers() {
		assertThat(callers.inFlight(this.service)).isZero();
		this.peers.forEach(Peer::close);
	}

	@Test
	void aStreamThatHasBeenReadIsNotSentAgain() throws Exception {
		Peer.Dropping dropping = open(Peer.dropping());
		assertThat(catchThrowable(() -> put(Flux.just("a", "bike")))).isNotNull();
		assertThat(dropping.dropped()).isOne();
	}

	@Test
	void anUnreadStreamGoesToTheNextInstance() throws Exception {
		Peer alive = open(Peer.answering());
		callers.register(this.service, Peer.refusingPort());
		for (int i = 0; i < 4; i++) {
			assertThat(put(Flux.just("a", "bike"))).isEqualTo(String.valueOf(alive.port()));
		}
	}

	@Test
	void aBodyValueIsSentAgainAfterADroppedConnection() throws Exception {
		Peer alive = open(Peer.answering());
		open(Peer.dropping());
		for (int i = 0; i < 4; i++) {
			assertThat(webClient().put()
				.uri(uri(this.service))
				.bodyValue("bike")
				.retrieve()
				.bodyToMono(String.class)
				.block()).isEqualTo(String.valueOf(alive.port()));
		}
	}

	@Test
	void aBodyThatTheApplicationCannotMakeIsNoFailureOfTheInstance() throws Exception {
		open(Peer.answering());
		AtomicInteger tries = new AtomicInteger();
		Mono<String> body = Mono.defer(() -> {
			tries.incrementAndGet();
			return Mono.error(new ConnectException("the database"));
		});
		assertThatThrownBy(() -> webClient().post()
			.uri(uri(this.service))
			.body(body, String.class)
			.retrieve()
			.toBodilessEntity()
			.block()).hasMessageContaining("the database");
		assertThat(tries).hasValue(1);
		assertThat(callers.passedOver(this.service)).isEmpty();
	}

	@Test
	void aCancelledRequestIsInFlightNoLonger() throws Exception {
		open(Peer.silent());
		Disposable request = webClient().get().uri(uri(this.service)).retrieve().toBodilessEntity().subscribe();
		await().until(() -> callers.inFlight(this.service) == 1);
		request.dispose();
		await().until(() -> callers.inFlight(this.service) == 0);
	}

	@Test
	void aRequestThatTookTooLongIsInFlightNoLongerAndIsNotSentAgain() throws Exception {
		open(Peer.silent());
		open(Peer.silent());
		assertThatThrownBy(() -> webClient().get()
			.uri(uri(this.service))
			.retrieve()
			.toBodilessEntity()
			.timeout(Duration.ofMillis(300))
			.block()).isNotNull();
		await().until(() -> callers.inFlight(this.service) == 0);
	}

	@Test
	@Tag("variant")
	void theReadTimeoutOfSpringBootHolds() throws Exception {
		open(Peer.silent());
		assertThatThrownBy(() -> restClient().get().uri(uri(this.service)).retrieve().toBodilessEntity())
			.hasRootCauseInstanceOf(SocketTimeoutException.class);
	}

	@Test
	void anAnswerThatIsNotReadIsNotInFlight() throws Exception {
		open(Peer.answering());
		restClient().get().uri(uri(this.service)).exchange((request, response) -> {
			assertThat(callers.inFlight(this.service)).isZero();
			return response.getStatusCode();
		});
	}

	@Test
	void anErrorEndsTheRequest() throws Exception {
		open(Peer.answering());
		RestClient failing = callers.consumer()
			.getBean(RestClient.Builder.class)
			.clone()
			.requestInterceptor((request, body, execution) -> {
				throw new StackOverflowError("on purpose");
			})
			.build();
		assertThatThrownBy(() -> failing.get().uri(uri(this.service)).retrieve().toBodilessEntity())
			.isInstanceOf(StackOverflowError.class);
	}

	@Test
	void theInterceptorsBehindTheLoadBalancerRunForEachInstance() throws Exception {
		Peer alive = open(Peer.answering());
		callers.register(this.service, Peer.refusingPort());
		List<Integer> ports = new ArrayList<>();
		RestClient observed = callers.consumer()
			.getBean(RestClient.Builder.class)
			.clone()
			.requestInterceptor((request, body, execution) -> {
				ports.add(request.getURI().getPort());
				return execution.execute(request, body);
			})
			.build();
		observed.get().uri(uri(this.service)).retrieve().toBodilessEntity();
		observed.get().uri(uri(this.service)).retrieve().toBodilessEntity();
		assertThat(ports).hasSize(3).contains(alive.port());
	}

	@Test
	void anInterceptorMayGoOnWithAnotherThread() throws Exception {
		Peer alive = open(Peer.answering());
		callers.register(this.service, Peer.refusingPort());
		RestClient threaded = callers.consumer()
			.getBean(RestClient.Builder.class)
			.clone()
			.requestInterceptor((request, body, execution) -> {
				FutureTask<ClientHttpResponse> rest = new FutureTask<>(() -> execution.execute(request, body));
				new Thread(rest).start();
				try {
					return rest.get();
				}
				catch (InterruptedException | ExecutionException ex) {
					throw new IOException(ex);
				}
			})
			.build();
		for (int i = 0; i < 4; i++) {
			assertThat(threaded.get().uri(uri(this.service)).retrieve().body(String.class))
				.isEqualTo(String.valueOf(alive.port()));
		}
	}

	@Test
	void anInterceptorMayMapTheFailureOfAnInstance() throws Exception {
		Peer alive = open(Peer.answering());
		String node = callers.register(this.service, Peer.refusingPort());
		RestClient mapping = callers.consumer()
			.getBean(RestClient.Builder.class)
			.clone()
			.requestInterceptor((request, body, execution) -> {
				try {
					return execution.execute(request, body);
				}
				catch (IOException ex) {
					throw new IllegalStateException("mapped", ex);
				}
			})
			.build();
		for (int i = 0; i < 4; i++) {
			assertThat(mapping.post().uri(uri(this.service)).retrieve().body(String.class))
				.isEqualTo(String.valueOf(alive.port()));
		}
		assertThat(callers.ejected(this.service)).containsExactly(node.substring("/servers/".length()));
	}

	@Test
	void aFilterMayMapTheFailureOfAnInstance() throws Exception {
		Peer alive = open(Peer.answering());
		String node = callers.register(this.service, Peer.refusingPort());
		WebClient mapping = callers.consumer()
			.getBean(WebClient.Builder.class)
			.clone()
			.filter((request, next) -> next.exchange(request)
				.onErrorMap((failure) -> new IllegalStateException("mapped", failure)))
			.build();
		for (int i = 0; i < 4; i++) {
			assertThat(mapping.post().uri(uri(this.service)).retrieve().bodyToMono(String.class).block())
				.isEqualTo(String.valueOf(alive.port()));
		}
		assertThat(callers.ejected(this.service)).containsExactly(node.substring("/servers/".length()));
	}

	@Test
	void anInstanceIsEjectedAlsoIfAFilterAnswersInItsPlace() throws Exception {
		open(Peer.answering());
		String node = callers.register(this.service, Peer.refusingPort());
		WebClient replacing = callers.consumer()
			.getBean(WebClient.Builder.class)
			.clone()
			.filter((request, next) -> next.exchange(request)
				.onErrorReturn(ClientResponse.create(HttpStatus.NO_CONTENT).build()))
			.build();
		for (int i = 0; i < 4; i++) {
			replacing.get().uri(uri(this.service)).retrieve().toBodilessEntity().block();
		}
		assertThat(callers.ejected(this.service)).containsExactly(node.substring("/servers/".length()));
	}

	@Test
	void aFilterMayCallAServerThatRedirects() throws Exception {
		Peer alive = open(Peer.answering());
		callers.register(this.service, Peer.refusingPort());
		try (ScriptedPeer tokens = new ScriptedPeer((request, answer) -> {
			if (request.path().equals("/")) {
				answer.redirect(request.method(), "/token");
			}
			else {
				answer.ok();
			}
		})) {
			URI address = URI.create("http://127.0.0.1:" + tokens.port() + "/");
			WebClient client = callers.consumer()
				.getBean(WebClient.Builder.class)
				.clone()
				.filter((request, next) -> callers.webClient("webClientBuilder", address)
					.get()
					.uri(address)
					.retrieve()
					.toBodilessEntity()
					.then(next.exchange(request)))
				.build();
			for (int i = 0; i < 4; i++) {
				assertThat(client.get().uri(uri(this.service)).retrieve().bodyToMono(String.class).block())
					.isEqualTo(String.valueOf(alive.port()));
			}
		}
	}

	@Test
	void aFailureOfTheApplicationIsNotTriedAgain() throws Exception {
		open(Peer.answering());
		AtomicInteger calls = new AtomicInteger();
		RestClient failing = callers.consumer()
			.getBean(RestClient.Builder.class)
			.clone()
			.requestInterceptor((request, body, execution) -> {
				calls.incrementAndGet();
				throw new IllegalStateException("on purpose");
			})
			.build();
		assertThatThrownBy(() -> failing.get().uri(uri(this.service)).retrieve().toBodilessEntity())
			.isInstanceOf(IllegalStateException.class);
		assertThat(calls).hasValue(1);
	}

	@Test
	void bothDiscoveryClientsShowTheList() throws Exception {
		int port = Peer.refusingPort();
		callers.register(this.service, port);
		assertThat(Callers.discovered(callers.consumer(), this.service)).extracting(ServiceInstance::getPort)
			.containsExactly(port);
		assertThat(callers.consumer()
			.getBean(ReactiveDiscoveryClient.class)
			.getInstances(this.service)
			.collectList()
			.block()).extracting(ServiceInstance::getPort).containsExactly(port);
	}

	@Test
	void anEjectedInstanceIsCountedAndShown() throws Exception {
		String node = callers.register(this.service, Peer.refusingPort());
		assertThat(catchThrowable(() -> restClient().get().uri(uri(this.service)).retrieve().toBodilessEntity()))
			.isNotNull();
		assertThat(callers.consumer()
			.getBean(MeterRegistry.class)
			.get("roster.discovery.ejections")
			.tag("service", this.service)
			.counter()
			.count()).isPositive();
		await().until(() -> catchThrowable(
				() -> restClient().get().uri(uri(this.service)).retrieve().toBodilessEntity()) != null
				&& callers.passedOver(this.service).contains(node));
	}

	private String put(Flux<String> body) {
		return String.valueOf(webClient().put()
			.uri(uri(this.service))
			.body(body, String.class)
			.retrieve()
			.bodyToMono(String.class)
			.block());
	}

	/** A peer that is registered, and closed after the test. */
	private <P extends Peer> P open(P peer) throws Exception {
		this.peers.add(peer);
		callers.register(this.service, peer.port());
		return peer;
	}

	private static RestClient restClient() {
		return callers.consumer().getBean(RestClient.Builder.class).clone().build();
	}

	private static WebClient webClient() {
		return callers.consumer().getBean(WebClient.Builder.class).clone().build();
	}

}
