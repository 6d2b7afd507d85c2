package io.roster.discovery.spring.loadbalancer;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.balance.AttemptOutcome;
import io.roster.discovery.balance.Attempts;
import io.roster.discovery.balance.Candidate;
import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.balance.Routing;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties.Retry;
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
	@Tag("slow")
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
			attempt.gatewayCaller().recordAwaitingBody(true);
			attempt.recordFailure(new SocketTimeoutException("Read timed out"));
		})).isFalse();
	}

	@Test
	void aResponseThatNoExchangeHasReportedDoesNotCountAgainstTheInstance() {
		assertThat(isEjectedFor((attempt) -> attempt.recordCompletion(500, null))).isFalse();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			GET     | REFUSED NOT_PROCESSED DROPPED UPLOAD_DROPPED
			HEAD    | REFUSED NOT_PROCESSED DROPPED UPLOAD_DROPPED
			OPTIONS | REFUSED NOT_PROCESSED DROPPED UPLOAD_DROPPED
			TRACE   | REFUSED NOT_PROCESSED DROPPED UPLOAD_DROPPED
			PUT     | REFUSED NOT_PROCESSED DROPPED UPLOAD_DROPPED
			DELETE  | REFUSED NOT_PROCESSED DROPPED UPLOAD_DROPPED
			POST    | REFUSED NOT_PROCESSED
			PATCH   | REFUSED NOT_PROCESSED
			CONNECT | REFUSED NOT_PROCESSED
			CUSTOM  | REFUSED NOT_PROCESSED
			""")
	void theMethodAndTheOutcomeDecideWhetherARequestIsRetried(String method, String retriedOutcomes) {
		assertThat(AttemptOutcome.values()).filteredOn((outcome) -> isRetried(HttpMethod.valueOf(method), outcome))
			.extracting(AttemptOutcome::name)
			.containsExactlyInAnyOrder(retriedOutcomes.split(" "));
	}

	/** An interceptor may send the request twice within one attempt. */
	@ParameterizedTest
	@EnumSource
	void aRequestIsRetriedOnlyIfEachExchangeOfTheAttemptAllowsIt(AttemptOutcome first) {
		for (HttpMethod method : HttpMethod.values()) {
			for (AttemptOutcome second : AttemptOutcome.values()) {
				assertThat(isRetried(method, first, second)).as("%s after %s and %s", method, first, second)
					.isEqualTo(isRetried(method, first) && isRetried(method, second));
			}
		}
	}

	private static boolean isRetried(HttpMethod method, AttemptOutcome... exchanges) {
		try (Attempt attempt = new Failover(2, (service) -> null).firstAttempt(method, null)) {
			for (AttemptOutcome outcome : exchanges) {
				exchangeWith(outcome).accept(attempt);
			}
			return attempt.next(new IOException("The call failed"), new Retry()) != null;
		}
	}

	private static Consumer<Attempt> exchangeWith(AttemptOutcome outcome) {
		return switch (outcome) {
			case REFUSED -> failure(new ConnectException(), 0);
			case NOT_PROCESSED -> failure(new IOException("request not processed by peer"), 0);
			case DROPPED -> failure(new EOFException(), 0);
			case UPLOAD_DROPPED -> failure(new EOFException(), 1_000_000);
			case UNKNOWN -> failure(new IllegalStateException(), 0);
			case CANCELLED -> failure(new InterruptedException(), 0);
			case FAILED -> failure(new SocketTimeoutException("Read timed out"), 0);
			case OVERLOADED -> (attempt) -> attempt.recordResponse(429);
			case REJECTED -> (attempt) -> attempt.recordResponse(404);
			case ANSWERED -> (attempt) -> attempt.recordResponse(200);
		};
	}

	private static Consumer<Attempt> failure(Exception cause, long bodyBytes) {
		return (attempt) -> {
			attempt.recordBodyLength(bodyBytes);
			attempt.recordFailure(cause);
		};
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
