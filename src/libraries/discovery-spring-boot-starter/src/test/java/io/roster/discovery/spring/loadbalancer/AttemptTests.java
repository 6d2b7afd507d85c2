package io.roster.discovery.spring.loadbalancer;

import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.balance.Attempts;
import io.roster.discovery.balance.Candidate;
import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.balance.Routing;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

class AttemptTests {

	/**
	 * {@code spring.cloud.discovery.client.simple} has such, from a URI without a port.
	 */
	@Test
	void anInstanceWithoutAPortIsCalledAtThatOfItsScheme() {
		ServiceInstance instance = new DefaultServiceInstance("1", "bikes", "127.0.0.1", -1, false);
		LeastRequests<ServiceInstance> balancer = new LeastRequests<>(Candidate::of, null, (ejected, ejection) -> {
		});
		try (Attempt attempt = new Failover(1, (service) -> null).firstAttempt(HttpMethod.GET, null)) {
			attempt.begin(instance, balancer.begin(instance, Routing.BALANCED), ObservationRegistry.NOOP);
			assertThat(attempt.targets(URI.create("http://127.0.0.1:80/"))).isTrue();
			assertThat(attempt.targets(URI.create("http://127.0.0.1/"))).isTrue();
			assertThat(attempt.targets(URI.create("http://127.0.0.1:8080/"))).isFalse();
		}
	}

	@Test
	void aReadTimeoutCountsAgainstTheInstance() {
		assertThat(isEjectedFor((attempt) -> attempt.recordFailure(new SocketTimeoutException("Read timed out"))))
			.isTrue();
	}

	@ParameterizedTest
	@MethodSource("connectors")
	void anAnswerThatIsNoHttpCountsAgainstTheInstance(ClientHttpConnector connector) {
		try (Peer peer = new ScriptedPeer((request, answer) -> answer.write("220 mail ready\r\n\r\n"))) {
			Throwable failure = catchThrowable(() -> get(connector, peer, "valid"));
			assertThat(isEjectedFor((attempt) -> attempt.recordFailure(failure))).as("%s", failure).isTrue();
		}
	}

	@ParameterizedTest
	@MethodSource("connectors")
	void anInvalidRequestHeaderDoesNotCountAgainstTheInstance(ClientHttpConnector connector) {
		try (Peer peer = Peer.answering()) {
			Throwable failure = catchThrowable(() -> get(connector, peer, "two\nlines"));
			assertThat(NestedExceptionUtils.getMostSpecificCause(failure)).isInstanceOf(IllegalArgumentException.class);
			assertThat(isEjectedFor((attempt) -> attempt.recordFailure(failure))).isFalse();
		}
	}

	@Test
	void aTimeoutWhileAGatewayAwaitsTheRequestBodyDoesNotCountAgainstTheInstance() {
		assertThat(isEjectedFor((attempt) -> {
			attempt.recordAwaitingBody(true);
			attempt.recordFailure(new SocketTimeoutException("Read timed out"));
		})).isFalse();
	}

	@Test
	void aResponseThatNoExchangeHasReportedDoesNotCountAgainstTheInstance() {
		assertThat(isEjectedFor((attempt) -> attempt.recordCompletion(500, null))).isFalse();
	}

	static Stream<ClientHttpConnector> connectors() {
		return Stream.of(new ReactorClientHttpConnector(), new JdkClientHttpConnector());
	}

	private static void get(ClientHttpConnector connector, Peer peer, String header) {
		WebClient client = WebClient.builder().clientConnector(connector).build();
		client.get()
			.uri("http://127.0.0.1:" + peer.port())
			.header("Note", header)
			.retrieve()
			.toBodilessEntity()
			.block();
	}

	/** All attempts at one of three instances end in the same way. */
	private static boolean isEjectedFor(Consumer<Attempt> end) {
		List<ServiceInstance> instances = Stream.of("1", "2", "3")
			.<ServiceInstance>map((id) -> new DefaultServiceInstance(id, "bikes", "127.0.0.1", 1, false))
			.toList();
		List<ServiceInstance> ejected = new ArrayList<>();
		LeastRequests<ServiceInstance> balancer = new LeastRequests<>(
				(instance) -> Candidate.of(String.valueOf(instance.getInstanceId())), null,
				(instance, ejection) -> ejected.add(instance));
		balancer.choose(instances, instances, new Attempts(1, false), null);
		for (int i = 0; i < 60; i++) {
			ServiceInstance instance = instances.get(i % 3);
			Attempt attempt = new Failover(1, (service) -> null).firstAttempt(HttpMethod.GET, null);
			attempt.begin(instance, balancer.begin(instance, Routing.BALANCED), ObservationRegistry.NOOP);
			if (i % 3 == 0) {
				end.accept(attempt);
			}
			else {
				attempt.recordResponse(200);
			}
		}
		return ejected.contains(instances.get(0));
	}

}
