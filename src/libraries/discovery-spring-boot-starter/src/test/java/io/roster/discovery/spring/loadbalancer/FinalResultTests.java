package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

/**
 * What a caller finally gets with retryable statuses, and what counts for the service.
 */
@Tag("slow")
class FinalResultTests {

	/** The service {@code peers-0} has its own retry settings. */
	private static final AtomicInteger SERVICES = new AtomicInteger();

	private static LocalEnsemble ensemble;

	private static Callers callers;

	private final String service = "peers-" + SERVICES.incrementAndGet();

	private final List<Peer> peers = new ArrayList<>();

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		callers = Callers.with(HttpLibrary.REACTOR_NETTY, ensemble, 35,
				List.of(FinalResults.RECORDED + "," + LimitedRoute.class.getName(), "roster.discovery.suspect-grace=0",
						"spring.cloud.loadbalancer.retry.retryable-status-codes=503",
						"spring.cloud.loadbalancer.clients.peers-0.retry.retryable-status-codes=429",
						"spring.cloud.loadbalancer.clients.peers-0.retry.max-retries-on-next-service-instance=2"));
	}

	@AfterAll
	static void stop() {
		callers.close();
		ensemble.close();
	}

	@AfterEach
	void closePeers() {
		this.peers.forEach(Peer::close);
	}

	static Stream<ClientKind> clients() {
		return Stream.of(ClientKind.REST_CLIENT, ClientKind.WEB_CLIENT, ClientKind.FEIGN, ClientKind.WEBMVC_GATEWAY,
				ClientKind.WEBFLUX_GATEWAY);
	}

	@ParameterizedTest
	@MethodSource("clients")
	void aRetryableAnswerIsReleasedAndTheRequestGoesToTheNext(ClientKind client) throws Exception {
		ScriptedPeer sick = closing(new ScriptedPeer((request, answer) -> {
			answer.send("503 Unavailable", "x".repeat(1_000_000));
			answer.awaitEnd();
		}));
		Peer well = closing(new ScriptedPeer((request, answer) -> answer.ok()));
		callers.replaceInstances(this.service, sick, well);
		assertThat(client.call(callers, HttpMethod.GET, this.service)).isEqualTo(well.port());
		assertThat(sick.requests()).hasSize(1);
		assertThat(FinalResults.of(callers, this.service)).containsExactly("ok 200");
		await().until(sick::isIdle);
	}

	@ParameterizedTest
	@MethodSource("clients")
	void theLastAnswerReachesTheCallerAndAPostIsSentOnce(ClientKind client) throws Exception {
		ScriptedPeer first = answering(503);
		ScriptedPeer second = answering(503);
		callers.replaceInstances(this.service, first, second);
		for (HttpMethod method : List.of(HttpMethod.GET, HttpMethod.POST)) {
			assertThatRuntimeException().isThrownBy(() -> client.call(callers, method, this.service))
				.withMessageContaining("503");
		}
		assertThat(first.requests()).hasSize(2);
		assertThat(second.requests()).hasSize(1);
		assertThat(FinalResults.of(callers, this.service)).containsExactly("failed 503", "failed 503");
	}

	@ParameterizedTest
	@MethodSource("clients")
	void aServiceHasItsOwnSettings(ClientKind client) throws Exception {
		ScriptedPeer first = answering(429);
		ScriptedPeer second = answering(429);
		callers.replaceInstances("peers-0", first, second);
		assertThatRuntimeException().isThrownBy(() -> client.call(callers, HttpMethod.GET, "peers-0"));
		assertThat(first.requests().size() + second.requests().size()).isEqualTo(3);
	}

	@ParameterizedTest
	@MethodSource("clients")
	void aRequestThatAllRefuseCountsOnce(ClientKind client) throws Exception {
		callers.replaceInstances(this.service, closing(Peer.refusing()), closing(Peer.refusing()));
		assertThatRuntimeException().isThrownBy(() -> client.call(callers, HttpMethod.GET, this.service));
		assertThat(FinalResults.of(callers, this.service)).containsExactly("failed 0");
	}

	@Test
	void aWebSocketCountsWhenItOpens() throws Exception {
		callers.replaceInstances(this.service, answering(503), closing(new WebSocketPeer()));
		URI uri = URI.create(atGateway(this.service).toString().replace("http:", "ws:"));
		try (WebSocketPeer.Client client = new WebSocketPeer.Client(uri)) {
			assertThat(client.ask("bikes")).startsWith("bikes at");
			assertThat(FinalResults.of(callers, this.service)).containsExactly("ok 101");
		}
	}

	@Test
	void aTimeLimiterTimeoutCountsAsAFailureButAClientDisconnectDoesNot() throws Exception {
		ScriptedPeer waiting = closing(new ScriptedPeer((request, answer) -> answer.awaitEnd()));
		callers.replaceInstances(this.service, waiting, "1", List.of());
		callers.replaceInstances("limited", waiting, "1", List.of());
		try (Browser browser = new Browser(atGateway(this.service))) {
			browser.send(HttpMethod.GET, atGateway(this.service), 0, "");
			await().until(() -> !waiting.requests().isEmpty());
			// The first request also creates the load balancer, which uses up its time.
			await().untilAsserted(() -> {
				assertThatRuntimeException()
					.isThrownBy(() -> Browser.exchange(HttpMethod.GET, atGateway("limited"), ""));
				assertThat(FinalResults.of(callers, "limited")).containsOnly("failed 0");
			});
		}
		await().until(() -> waiting.isIdle() && callers.hasRecordedAll(this.service));
		assertThat(FinalResults.of(callers, this.service)).isEmpty();
	}

	private static URI atGateway(String service) {
		return URI.create(ClientKind.WEBFLUX_GATEWAY.gateway(callers) + '/' + service + "/events");
	}

	private ScriptedPeer answering(int status) {
		return closing(new ScriptedPeer((request, answer) -> answer.send(status + " Busy", "busy")));
	}

	private <T extends Peer> T closing(T peer) {
		this.peers.add(peer);
		return peer;
	}

	static class LimitedRoute {

		@Bean
		@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
		RouteLocator limited(RouteLocatorBuilder builder) {
			return builder.routes()
				.route((route) -> route.path("/limited/**")
					.filters((filters) -> filters
						.filter((exchange, chain) -> chain.filter(exchange).timeout(Duration.ofMillis(800))))
					.uri("lb://limited"))
				.build();
		}

	}

}
