package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import feign.Client;
import feign.Request;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.Observation.ContextView;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;
import io.roster.discovery.spring.HttpMessage;
import io.roster.discovery.spring.Load;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.PeerProcess;
import io.roster.discovery.spring.ScriptedPeer;
import io.roster.ensemble.LocalEnsemble;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.http.HttpMethod;

import static io.roster.discovery.spring.loadbalancer.ClientKind.uri;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/**
 * Every kind of load-balanced client, against servers that answer, refuse, drop and are
 * killed.
 */
@Tag("slow")
class FailoverTests {

	private static final AtomicInteger SERVICES = new AtomicInteger();

	private static LocalEnsemble ensemble;

	private static Callers callers;

	private final String service = "peers-" + SERVICES.incrementAndGet();

	private final List<Peer> peers = new ArrayList<>();

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		callers = Callers.withGateways(ensemble);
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

	@ParameterizedTest
	@EnumSource(ClientKind.class)
	void aChangeIsSeenByTheNextCall(ClientKind client) throws Exception {
		Peer first = open(Peer.answering());
		assertThat(counts(client, HttpMethod.GET, 4)).isEqualTo(Map.of(first.port(), 4));
		Peer second = open(Peer.answering());
		assertThat(counts(client, HttpMethod.GET, 4)).isEqualTo(Map.of(first.port(), 2, second.port(), 2));
		callers.deregister(this.service, first.port());
		callers.awaitInstances(this.service, 1);
		assertThat(counts(client, HttpMethod.GET, 4)).isEqualTo(Map.of(second.port(), 4));
	}

	@ParameterizedTest
	@EnumSource(ClientKind.class)
	void aRequestThatWasNeverSentGoesToTheNextWhateverItsMethod(ClientKind client) throws Exception {
		Peer alive = open(Peer.answering());
		callers.register(this.service, Peer.refusingPort());
		assertThat(counts(client, HttpMethod.POST, 6)).isEqualTo(Map.of(alive.port(), 6));
		assertThat(counts(client, HttpMethod.GET, 6)).isEqualTo(Map.of(alive.port(), 6));
	}

	@ParameterizedTest
	@EnumSource(ClientKind.class)
	void aRequestWithoutAnAnswerGoesToTheNextIfItIsIdempotent(ClientKind client) throws Exception {
		Peer alive = open(Peer.answering());
		Peer.Dropping dropping = open(Peer.dropping());
		assertThat(counts(client, HttpMethod.GET, 6)).isEqualTo(Map.of(alive.port(), 6));
		assertThat(dropping.dropped()).isPositive();
	}

	/** Feign's {@code Retryer} is the choice of the application. */
	@ParameterizedTest
	@EnumSource(mode = Mode.EXCLUDE, names = "FEIGN_WITH_ITS_RETRIES")
	void aPostWithoutAnAnswerIsSentOnce(ClientKind client) throws Exception {
		Peer.Dropping dropping = open(Peer.dropping());
		assertThat(catchThrowable(() -> client.call(callers, HttpMethod.POST, this.service))).isNotNull();
		assertThat(dropping.dropped()).isOne();
	}

	/** The gateways have no timeouts at all, and the others a read timeout of 5 s. */
	@Test
	void aRequestToASilentHostGoesToTheNextAfterTwoSeconds() throws Exception {
		Peer silent = closing(Peer.unreachable());
		Peer alive = closing(Peer.answering());
		Map<ClientKind, CompletableFuture<Duration>> calls = new EnumMap<>(ClientKind.class);
		for (ClientKind client : ClientKind.values()) {
			if (!client.isOfTutorials()) {
				String own = "peers-" + SERVICES.incrementAndGet();
				callers.replaceInstances(own, alive, alive);
				client.call(callers, HttpMethod.GET, own);
				String node = callers.replaceInstances(own, silent, alive);
				calls.put(client, CompletableFuture.supplyAsync(() -> {
					long start = System.nanoTime();
					assertThat(client.call(callers, HttpMethod.POST, own)).isEqualTo(alive.port());
					assertThat(callers.ejected(own)).containsExactly(node);
					return Duration.ofNanos(System.nanoTime() - start);
				}, (call) -> new Thread(call).start()));
			}
		}
		assertThat(calls).allSatisfy((client, call) -> assertThat(call).succeedsWithin(Duration.ofSeconds(9))
			.satisfies((time) -> assertThat(time).isBetween(Duration.ofMillis(1900), Duration.ofSeconds(9))));
	}

	@Test
	@Tag("variant")
	void feignKeepsTheConnectTimeoutOfTheApplication() throws Exception {
		callers.replaceInstances(this.service, closing(Peer.unreachable()), closing(Peer.answering()));
		Request request = Request.create(Request.HttpMethod.GET, uri(this.service).toString(), Map.of(), null, null,
				null);
		long start = System.nanoTime();
		callers.consumer()
			.getBean(Client.class)
			.execute(request, new Request.Options(Duration.ofMillis(2500), Duration.ofSeconds(30), true))
			.close();
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(2400));
	}

	/** The filter has left the answer of the first instance in the exchange. */
	@Test
	void aGatewayFailsOverWithinItsOwnRetries() throws Exception {
		Peer alive = closing(Peer.answering());
		Peer sick = closing(new ScriptedPeer((request, answer) -> {
			answer.peer().stopListening();
			answer.send("500 Internal Server Error", "");
		}));
		callers.replaceInstances(this.service, sick, alive);
		assertThat(ClientKind.WEBFLUX_GATEWAY_WITH_ITS_RETRIES.call(callers, HttpMethod.GET, this.service))
			.isEqualTo(alive.port());
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aWebSocketGoesToTheNextAndIsNotInFlightWhileItIsOpen(boolean schemeInRoute) throws Exception {
		String name = schemeInRoute ? Callers.SOCKETS : this.service;
		Peer alive = closing(new WebSocketPeer());
		for (Peer dead : List.of(closing(Peer.refusing()), closing(Peer.dropping()))) {
			String node = callers.replaceInstances(name, dead, alive);
			try (WebSocketPeer.Client client = webSocket(name)) {
				assertThat(client.ask("bikes")).isEqualTo("bikes at " + alive.port() + "/" + name + "/a%20b?c=d");
				assertThat(callers.inFlight(name)).isZero();
			}
			boolean hasRefused = !(dead instanceof Peer.Dropping);
			assertThat(callers.ejected(name).contains(node)).as("ejected").isEqualTo(hasRefused);
		}
	}

	@Test
	@Tag("variant")
	void aWebSocketToASilentHostGoesToTheNext() throws Exception {
		Peer alive = closing(new WebSocketPeer());
		callers.replaceInstances(this.service, closing(Peer.unreachable()), alive);
		try (WebSocketPeer.Client client = webSocket(this.service)) {
			assertThat(client.ask("bikes")).startsWith("bikes at " + alive.port());
		}
	}

	@Test
	void aWebSocketIsClosedIfAllInstancesRefuse() throws Exception {
		callers.replaceInstances(this.service, closing(Peer.refusing()), closing(Peer.refusing()));
		try (WebSocketPeer.Client client = webSocket(this.service)) {
			assertThat(client.ask("bikes")).isEqualTo("closed");
		}
		assertThat(callers.ejected(this.service)).hasSize(2);
	}

	@Test
	void aWebSocketThatTheInstanceRejectsIsNotRepeated() throws Exception {
		ScriptedPeer sick = closing(new ScriptedPeer((request, answer) -> answer.send("503 Service Unavailable", "")));
		callers.replaceInstances(this.service, sick, closing(new WebSocketPeer()));
		try (WebSocketPeer.Client client = webSocket(this.service)) {
			assertThat(client.ask("bikes")).isEqualTo("closed");
		}
		assertThat(sick.requests()).hasSize(1);
		assertThat(callers.observedAttempts(this.service)).singleElement()
			.satisfies((attempt) -> assertThat(attempt.getAllKeyValues()).contains(KeyValue.of("outcome", "answered")));
	}

	private static WebSocketPeer.Client webSocket(String service) throws Exception {
		String gateway = ClientKind.WEBFLUX_GATEWAY.gateway(callers).replace("http:", "ws:");
		return new WebSocketPeer.Client(URI.create(gateway + '/' + service + "/a%20b?c=d"));
	}

	@ParameterizedTest
	@EnumSource(ClientKind.class)
	void whenAllRefuseTheRequestFailsAfterAllHaveBeenTried(ClientKind client) throws Exception {
		callers.register(this.service, Peer.refusingPort());
		callers.register(this.service, Peer.refusingPort());
		assertThat(catchThrowable(() -> client.call(callers, HttpMethod.GET, this.service))).isNotNull();
		assertThat(callers.ejected(this.service)).hasSize(2);
	}

	@ParameterizedTest
	@EnumSource(mode = Mode.MATCH_NONE, names = ".*TUTORIALS")
	void aTraceShowsEachAttemptWithItsInstanceAndItsError(ClientKind client) throws Exception {
		open(Peer.answering());
		String dead = callers.register(this.service, Peer.refusingPort());
		counts(client, HttpMethod.GET, 2);
		List<Observation.Context> attempts = callers.observedAttempts(this.service);
		assertThat(attempts).hasSize(3).allSatisfy((attempt) -> {
			ContextView parent = (attempt.getParentObservation() != null)
					? attempt.getParentObservation().getContextView() : attempt;
			assertThat(parent.getName()).isEqualTo(client.observation());
		});
		assertThat(attempts).filteredOn((attempt) -> attempt.getError() != null)
			.singleElement()
			.satisfies((attempt) -> assertThat(attempt.getAllKeyValues()).contains(
					KeyValue.of("instance", dead.substring("/servers/".length())), KeyValue.of("outcome", "refused")));
	}

	@ParameterizedTest
	@EnumSource(ClientKind.class)
	void theOwnZoneComesFirstUntilItRefuses(ClientKind client) throws Exception {
		Peer far = closing(Peer.answering());
		Peer near = closing(Peer.answering());
		try (Registration there = register(far, "south"); Registration here = register(near, "north")) {
			callers.awaitInstances(this.service, 2);
			assertThat(counts(client, HttpMethod.GET, 4)).isEqualTo(Map.of(near.port(), 4));
			near.close();
			assertThat(counts(client, HttpMethod.GET, 4)).isEqualTo(Map.of(far.port(), 4));
		}
		callers.awaitInstances(this.service, 0);
	}

	private Registration register(Peer peer, String zone) {
		return callers.consumer()
			.getBean(Registrar.class)
			.register(this.service,
					new InstanceData("127.0.0.1", peer.port(), false, InstanceStatus.UP, Map.of("zone", zone)));
	}

	@ParameterizedTest
	@EnumSource(names = { "WEBMVC_GATEWAY", "WEBFLUX_GATEWAY" })
	void aGatewaySendsAnUnreadBodyToTheNextInstance(ClientKind gateway) throws Exception {
		Peer alive = open(Peer.answering());
		callers.register(this.service, Peer.refusingPort());
		for (int i = 0; i < 4; i++) {
			assertThat(putThrough(gateway)).isEqualTo(alive.port());
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "WEBMVC_GATEWAY", "WEBFLUX_GATEWAY" })
	void aGatewayDoesNotSendABodyAgainThatHasBeenRead(ClientKind gateway) throws Exception {
		Peer.Dropping dropping = open(Peer.dropping());
		assertThat(catchThrowable(() -> putThrough(gateway))).isNotNull();
		assertThat(dropping.dropped()).isOne();
	}

	/** The request has the attributes of the first route. */
	@Test
	void aFallbackToAnotherRouteIsNotSentToTheInstances() throws Exception {
		try (ScriptedPeer instance = new ScriptedPeer((request, answer) -> {
		})) {
			callers.register(this.service, instance.port());
			String path = "/guarded/" + this.service;
			URI address = URI.create(ClientKind.WEBMVC_GATEWAY.gateway(callers) + path);
			assertThat(catchThrowable(() -> Browser.exchange(HttpMethod.GET, address, ""))).isNotNull();
			assertThat(instance.requests()).extracting(HttpMessage::path).isNotEmpty().containsOnly(path);
		}
	}

	private @Nullable Integer putThrough(ClientKind gateway) {
		return gateway.send(callers, HttpMethod.PUT, uri(this.service), "a bike ".repeat(10_000));
	}

	/** It stays in the lists until its session has ended. */
	@Test
	void noClientFailsAGetWhenAnInstanceIsKilled() throws Exception {
		Peer stays = open(Peer.answeringAtOnce());
		Peer killed = open(PeerProcess.start());
		try (Load load = new Load()) {
			for (ClientKind client : ClientKind.values()) {
				// a service of its own, so that no client learns of the end from another
				String own = "peers-" + SERVICES.incrementAndGet();
				callers.register(own, stays.port());
				callers.register(own, killed.port());
				load.start(client.name(), 2, () -> String.valueOf(client.call(callers, HttpMethod.GET, own)));
			}
			await().until(() -> allAnswered(load, killed, 20));
			killed.close();
			load.forgetAnswers();
			await().until(() -> allAnswered(load, stays, 100));
			assertThat(load.stop()).isEmpty();
		}
	}

	private static boolean allAnswered(Load load, Peer peer, int times) {
		return Arrays.stream(ClientKind.values())
			.allMatch((client) -> load.answers(client.name(), String.valueOf(peer.port())) >= times);
	}

	private Map<Integer, Integer> counts(ClientKind client, HttpMethod method, int requests) {
		Map<Integer, Integer> counts = new TreeMap<>();
		for (int i = 0; i < requests; i++) {
			counts.merge(client.call(callers, method, this.service), 1, Integer::sum);
		}
		return counts;
	}

	private <P extends Peer> P open(P peer) throws Exception {
		callers.register(this.service, peer.port());
		return closing(peer);
	}

	/** Closes a peer after the test. */
	private <P extends Peer> P closing(P peer) {
		this.peers.add(peer);
		return peer;
	}

}
